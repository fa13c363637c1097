"""The kernels of a robot's cost terms. Each kernel measures one quantity of c rollouts, and the caller weights it.

``tracks`` is (c, STEPS + 1, 5), as :func:`planning.steering.rollouts.roll_out` returns it. Positions are metres in the
map frame. Later moments count less, since forecasts and intentions will have changed by then.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.extremes import find_least
from planning.guard.body import Dynamics
from planning.kernel import borrowing, callee, kernel
from planning.links.link_kernels import LinkTables, linked_from, locate
from planning.paths.polyline import find_nearest_point
from planning.segments import distance_to_capsules
from planning.steering.rollouts import MOMENTS, STEP_S, STEPS, STEPS_PER_MOMENT
from planning.steering.routes import Room, measure_room
from planning.steering.window import Grid, look_up_way

FADING: Final = 0.92
"""Weight of each moment, relative to the moment before."""

IN_MARGIN: Final = 10.0
"""Factor on the clearance that a robot lacks within its margin. There the guard slows the robot more than its rollout
shows, because the guard judges stopping tracks."""


@kernel
def measure_way_left(tracks: Floats, ways: Grid, moments: Ints, enough_m: Floats) -> Floats:
    """The mean distance to go (c,) at some moments (k,), metres, minus the tolerance ``enough_m`` (k,) of each."""
    values, x0, y0, cell_m = ways
    left_m = np.zeros(len(tracks))
    for c in range(len(tracks)):
        for k in range(len(moments)):
            step = STEPS_PER_MOMENT * (moments[k] + 1)
            way_m = look_up_way(values, x0, y0, cell_m, tracks[c, step, 0], tracks[c, step, 1])
            left_m[c] += max(way_m - enough_m[k], 0.0) / len(moments)
    return left_m


@kernel
def measure_facing(tracks: Floats, ways: Grid, moment: int) -> Floats:
    """How much each rollout (c,) faces away from its goal at a moment: from 0 (towards the goal) to about 2."""
    values, x0, y0, cell_m = ways
    away = np.empty(len(tracks))
    step = STEPS_PER_MOMENT * (moment + 1)
    for c in range(len(tracks)):
        x, y = tracks[c, step, 0], tracks[c, step, 1]
        heading = tracks[c, step, 2]
        ahead_m = look_up_way(values, x0, y0, cell_m, x + 0.3 * math.cos(heading), y + 0.3 * math.sin(heading))
        away[c] = min(max((ahead_m - look_up_way(values, x0, y0, cell_m, x, y)) / 0.3 + 1.0, 0.0), 2.0)
    return away


@kernel
def measure_driving(tracks: Floats, metre: float, radian: float) -> Floats:
    """The cost (c,) of the distance that each rollout drives and the angle that it turns, per metre and radian."""
    costs = np.empty(len(tracks))
    for c in range(len(tracks)):
        speeds = 0.0
        rates = 0.0
        for step in range(1, STEPS + 1):
            speeds = speeds + abs(tracks[c, step, 3])
            rates = rates + abs(tracks[c, step, 4])
        costs[c] = speeds * (STEP_S * metre) + rates * (STEP_S * radian)
    return costs


@kernel
def measure_swerving(tracks: Floats, steps: int, before_rad_s: float) -> tuple[Floats, Floats]:
    """Return two measures (c,) of how much each rollout swerves within ``steps`` steps, in rad/s.

    The first is the lesser of the rollout's greatest turning rates to the left and to the right, including the rate
    ``before_rad_s``. The second is the sum of all increases of its turning rate. Ending a turn adds to neither measure,
    because otherwise a robot would prefer to spin for ever.
    """
    both_ways = np.empty(len(tracks))
    gained = np.zeros(len(tracks))
    for c in range(len(tracks)):
        left, right = max(before_rad_s, 0.0), max(-before_rad_s, 0.0)
        for step in range(1, steps + 1):
            left = max(left, tracks[c, step, 4])
            right = max(right, -tracks[c, step, 4])
            gained[c] += max(abs(tracks[c, step, 4]) - abs(tracks[c, step - 1, 4]), 0.0)
        both_ways[c] = min(left, right)
    return both_ways, gained


@kernel
def find_entries(tracks: Floats, steps: int, discs: Floats) -> Bools:
    """Which rollouts (c,) enter any of some discs within ``steps`` steps. A disc is x, y and radius, metres."""
    enters = np.zeros(len(tracks), np.bool_)
    for c in range(len(tracks)):
        for d in range(len(discs)):
            for step in range(steps):
                off = (tracks[c, step, 0] - discs[d, 0]) ** 2 + (tracks[c, step, 1] - discs[d, 1]) ** 2
                enters[c] |= discs[d, 2] > 0.0 and off < discs[d, 2] ** 2
    return enters


@kernel
def measure_depths(tracks: Floats, capsules: Floats, first: int) -> Floats:
    """The depth (c,) of each rollout within some capsules (n, 5), metres, summed from the moment ``first`` on.

    At each moment, only the greatest depth in any capsule counts.
    """
    depths = np.zeros(len(tracks))
    for c in range(len(tracks)):
        for k in range(first, MOMENTS):
            step = STEPS_PER_MOMENT * (k + 1)
            depths[c] += max(-distance_to_capsules(tracks[c, step, 0], tracks[c, step, 1], capsules), 0.0)
    return depths


@kernel
def measure_wall_nearness(tracks: Floats, clearances: Grid, wanted: Room, spare_m: float) -> Floats:
    """The clearance that each rollout lacks, integrated over time: (c,), metre-seconds.

    A lack beyond ``spare_m`` counts :data:`IN_MARGIN` times.
    """
    lacks = np.zeros(len(tracks))
    for c in range(len(tracks)):
        for step in range(2, STEPS + 1, 2):
            room_m = measure_room(clearances, tracks[c, step, 0], tracks[c, step, 1], tracks[c, step, 2], wanted)
            lacks_m = wanted.margin.full_m - room_m
            lacks[c] += 2.0 * STEP_S * max(lacks_m, spare_m + IN_MARGIN * (lacks_m - spare_m), 0.0)
    return lacks


@kernel
def measure_crashes(crashes: Floats, steps: int, soon: float, late: float) -> Floats:
    """The cost (c,) of crashes (c, 2): their speed, times ``soon`` within ``steps`` steps, and times ``late`` later."""
    costs = np.empty(len(crashes))
    for c in range(len(crashes)):
        costs[c] = crashes[c, 0] * (soon if crashes[c, 1] < steps else late)
    return costs


@kernel
def measure_stops(tracks: Floats, x: float, y: float, u: float, v: float, dynamics: Dynamics) -> Floats:
    """Where a robot stops if it brakes one period after each step: (c, STEPS).

    The result is in metres from (x, y), along the unit vector (u, v).
    """
    stops_m = np.empty((len(tracks), STEPS))
    axis_rad = math.atan2(v, u)
    for c in range(len(tracks)):
        for step in range(STEPS):
            speed_m_s = tracks[c, step, 3]
            brakes_m = speed_m_s * (dynamics.period_s + 0.5 * abs(speed_m_s) / dynamics.brake_m_s2)
            along_m = (tracks[c, step, 0] - x) * u + (tracks[c, step, 1] - y) * v
            stops_m[c, step] = along_m + brakes_m * math.cos(tracks[c, step, 2] - axis_rad)
    return stops_m


@kernel
def measure_off_lane(tracks: Floats, route: Floats, inwards: Floats) -> Floats:
    """The mean distance (c,) of each rollout from a route (r, 2), in the direction ``inwards`` (r, 2) of each point."""
    off_m = np.zeros(len(tracks))
    for c in range(len(tracks)):
        for k in range(MOMENTS):
            x, y = tracks[c, STEPS_PER_MOMENT * (k + 1), 0], tracks[c, STEPS_PER_MOMENT * (k + 1), 1]
            nearest, _ = find_nearest_point(route, x, y)
            aside_m = (x - route[nearest, 0]) * inwards[nearest, 0] + (y - route[nearest, 1]) * inwards[nearest, 1]
            off_m[c] += max(aside_m, 0.0) / MOMENTS
    return off_m


@kernel
def measure_nearness(tracks: Floats, others: Floats, wanted_m: Floats, weights: Floats) -> Floats:
    """By how much each rollout (c,) is too near to some bodies (n, MOMENTS, 2), summed over moments and bodies.

    ``wanted_m`` (n,) is the distance to keep from each body, and ``weights`` (n, MOMENTS) its weight at each moment.
    """
    lacks = np.zeros(len(tracks))
    for c in range(len(tracks)):
        fades = 1.0
        for k in range(MOMENTS):
            x, y = tracks[c, STEPS_PER_MOMENT * (k + 1), 0], tracks[c, STEPS_PER_MOMENT * (k + 1), 1]
            for o in range(len(others)):
                square = (others[o, k, 0] - x) ** 2 + (others[o, k, 1] - y) ** 2
                if square < wanted_m[o] ** 2:
                    lacks[c] += fades * weights[o, k] * (wanted_m[o] - math.sqrt(square))
            fades *= FADING
    return lacks


@borrowing
@callee
def _find_groups(members: Floats, k: int, links: LinkTables, groups: Ints) -> None:
    """Write into ``groups`` (n,), for each member, the first member that it is joined to at a moment."""
    groups[0] = 0
    for i in range(1, len(members)):
        groups[i] = i
        located = locate(members[i, k, 0], members[i, k, 1], links)
        for j in range(i - 1, -1, -1):
            if groups[j] != groups[i] and linked_from(
                located, members[i, k, 0], members[i, k, 1], members[j, k, 0], members[j, k, 1], links
            ):
                low, high = min(groups[i], groups[j]), max(groups[i], groups[j])
                for other in range(i + 1):
                    groups[other] = low if groups[other] == high else groups[other]


@borrowing
@callee
def _stays(places: Floats, row: int, k: int) -> bool:
    """Whether one of some bodies (n, MOMENTS, 2) is at a moment where it was at the moment before."""
    return k > 0 and places[row, k, 0] == places[row, k - 1, 0] and places[row, k, 1] == places[row, k - 1, 1]


@kernel
def measure_breaks(
    tracks: Floats,
    so_far: Floats,
    members: Floats,
    paths: Floats,
    chances: Floats,
    weights: Floats,
    mate_links: LinkTables,
    team_links: LinkTables,
    person_links: LinkTables,
    wanted: int,
    trusted: int,
) -> Floats:
    """The costs (c, 3) of broken links: persons out of contact, persons out of sight, and robots that are cut off.

    Only the cheapest rollouts get exact costs. The others are added up until they cost more, and then get infinity.

    Args:
        tracks: the rollouts.
        so_far: (c,): their other costs; minus infinity for a rollout whose cost has to be exact.
        members: (n, MOMENTS, 2), n ≤ 62: the base station, then the intentions of the teammates.
        paths: (p, MOMENTS, 2): where persons may walk.
        chances: (p,): the probabilities of these paths.
        weights: (n + 3,): costs per moment. The first n apply while each member is cut off, and the next while this
            robot is. The last two apply while a person is out of contact, and out of everybody's sight.
        mate_links: the links between the members.
        team_links: the links between this robot and a member.
        person_links: the links between a member and a person.
        wanted: how many rollouts count as the cheapest.
        trusted: from this moment on, the robot is assumed to stay joined to the base station if it is joined then.

    Complexity: O(n² + n p + c (n + p)) lines of sight for each moment.
    """
    # Without this robot: the groups of connected members, and which of them see each person.
    n = len(members)
    groups = np.empty((MOMENTS, n), np.int64)
    watching = np.zeros((MOMENTS, len(paths)), np.int64)
    seen_from = np.empty((MOMENTS, len(paths), 2), np.int64)
    for k in range(MOMENTS):
        all_stay = True
        for o in range(n):
            all_stay &= _stays(members, o, k)
        found = groups[k]
        if all_stay:
            for o in range(n):
                found[o] = groups[k - 1, o]
        else:
            _find_groups(members, k, mate_links, found)

        for p in range(len(paths)):
            if all_stay and _stays(paths, p, k):
                seen_from[k, p, 0], seen_from[k, p, 1] = seen_from[k - 1, p, 0], seen_from[k - 1, p, 1]
                watching[k, p] = watching[k - 1, p]
                continue

            located = locate(paths[p, k, 0], paths[p, k, 1], person_links)
            seen_from[k, p, 0], seen_from[k, p, 1] = located
            for o in range(n):  # bit g of `watching`: group g sees the person
                if not watching[k, p] & (1 | 1 << found[o]) and linked_from(
                    located, paths[p, k, 0], paths[p, k, 1], members[o, k, 0], members[o, k, 1], person_links
                ):
                    watching[k, p] |= 1 << found[o]

    # Add up the rollouts in the order of their other costs.
    costs = np.zeros((len(tracks), 3))
    for c in range(len(tracks)):
        costs[c, 0] = math.inf
    cheapest = np.full(wanted, math.inf)
    waiting = so_far.copy()
    first = np.zeros(MOMENTS, np.int64)  # the member that was linked last is tried first
    for _ in range(len(tracks)):
        c = find_least(waiting)
        total = waiting[c]
        if total >= cheapest[wanted - 1]:
            break

        waiting[c] = math.inf
        costs[c, 0] = 0.0
        fades = 1.0
        joined = 0
        for k in range(MOMENTS):
            if total >= cheapest[wanted - 1]:
                costs[c, 0] = math.inf
                break

            x, y = tracks[c, STEPS_PER_MOMENT * (k + 1), 0], tracks[c, STEPS_PER_MOMENT * (k + 1), 1]
            located = locate(x, y, team_links)
            joined = joined & 1 if k >= trusted else 0
            start = first[k]
            for turn in range(n):
                o = (start + turn) % n
                if not joined >> groups[k, o] & 1 and linked_from(
                    located, x, y, members[o, k, 0], members[o, k, 1], team_links
                ):
                    joined |= 1 << groups[k, o]
                    first[k] = o if groups[k, o] == 0 else first[k]

            reached = joined if joined & 1 else 1
            out = 0.0
            unseen = 0.0
            cut_off = 0.0 if joined & 1 else weights[n]
            for o in range(n):
                cut_off += 0.0 if reached >> groups[k, o] & 1 else weights[o]
            for p in range(len(paths)):
                if watching[k, p] & reached:
                    continue
                sees = (joined & 1 or not watching[k, p]) and linked_from(
                    (seen_from[k, p, 0], seen_from[k, p, 1]), paths[p, k, 0], paths[p, k, 1], x, y, person_links
                )
                out += 0.0 if sees and joined & 1 else chances[p] * weights[n + 1]
                unseen += 0.0 if sees or watching[k, p] else chances[p] * weights[n + 2]

            costs[c, 0] += fades * out
            costs[c, 1] += fades * unseen
            costs[c, 2] += fades * cut_off
            total = total + fades * (out + unseen + cut_off)
            fades = fades * FADING

        if costs[c, 0] < math.inf and so_far[c] > -math.inf:
            for rank in range(wanted):
                if total < cheapest[rank]:
                    cheapest[rank], total = total, cheapest[rank]
    return costs
