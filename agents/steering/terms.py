"""The cost terms by which a robot chooses among its rollouts. A new concern is a new function in :data:`TERMS`.

Costs have no unit; only their ratios count. They are preferences: :mod:`planning.guard` keeps the robot safe.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final, NamedTuple

import numpy as np

from agents.scene.body import SteeredBody
from agents.steering.course import Course
from agents.steering.door_yielding import STOPS_M
from agents.steering.snapshot import PersonForecast, Snapshot, standing_at
from agents.tracking.expectation import is_expected_at
from planning.arrays import Floats, Ints
from planning.guard.limits import BACKS_M, CRAWL_M_S
from planning.guard.outlines import Margin
from planning.guard.stopping import STANDS_M_S
from planning.guard.tracks import AWAY
from planning.paths.polyline import length
from planning.steering.costs import (
    find_entries,
    measure_breaks,
    measure_depths,
    measure_driving,
    measure_facing,
    measure_nearness,
    measure_swerving,
    measure_wall_nearness,
    measure_way_left,
)
from planning.steering.rollouts import MOMENT_S, MOMENTS, STEP_S
from planning.steering.routes import Room
from planning.steering.window import interpolate
from planning.world.doorways import PASSES_M, is_in_door

PROGRESS_S: Final = 2.25
"""The cost of each second that the robot still has to drive."""

PROGRESS_MOMENTS: Final[Ints] = np.array([2, 5, 7])
"""The moments of a rollout at which the way left counts."""

TO_TURN_M = 1.0
FACES_AWAY = 1.3
"""A robot drives about so far to where it can turn round, and back. It has to if it faces away by so much, of 2."""

METRE = 0.1
RADIAN = 0.04
"""The costs of driving and of turning."""

SWERVE = 2.5
SHARP = 1.0
SWERVE_STEPS = 13
"""The costs of each second of full angular acceleration within so many steps: against an earlier turn, and into any."""

MOST_SWERVE: Final = 0.4
"""The first counts up to this share of the greatest turning rate, or a robot would rather turn the long way round."""

FACING = 0.25
FACING_MOMENT = 3
"""The cost of facing at right angles to the way at this moment."""

WALL_M = 0.1
WALL = 3.0
"""A robot that has less than this room beyond its limit pays so much for each metre and second."""

CRASH = 12.0
LATE_CRASH = 0.3
SOON_STEPS = 6
"""The cost of each m/s at which a rollout meets a wall: within so many steps, and later, when it can still turn."""

TEAMMATE_M: Final = 0.25
TEAMMATE: Final[Floats] = np.full(MOMENTS, 6.0)
"""The room wanted between the grounds of two robots, and the cost of each metre that it lacks at each moment."""

OUTRANKED: Final[Floats] = TEAMMATE * np.array([1.0, 0.6, 0.3, 0.1, 0.05, 0.05, 0.05, 0.05])
"""These costs, reduced for the robot that has the right of way: the other one will have made way by the later
moments."""

DETOUR = 1.2
STAYS_STEPS = 15
"""The cost of meeting a teammate that stays, within so many steps. It is below that of standing for want of a way."""

PERSON: Final = ((0.45, 8.0), (0.95, 0.6))
"""Room wanted between the discs of robot and person, metres, and the cost of each metre that it lacks at a moment."""

DOORWAY = 4.0
STAYS_MOMENT = 3
LANE_ROOM_M = 0.15
"""The cost of each metre inside the lane through a door, from this moment on; and the room wanted beside the lane."""

IN_DOOR_M = 1.3
THROUGH_M = 0.5
"""A robot whose path ends the second distance beyond a door drives through, unless somebody comes towards it or is
within the first."""

AT_DOOR_M: Final = 2.5
LEAVES = 0.3
LEAVES_STEPS = 10
"""A person who is so near to a door may want to pass, unless they leave the robot at this share of their speed during
so many steps."""

CAUGHT = 20.0
LEAVES_DOOR_S = 1.4
"""The cost of each metre that a robot could not back out of a door. It needs this time to notice that the person has
turned round, and to get from the door's middle out of its mouth."""

VERY_NEAR_M = 0.7
SETS_OFF_STEPS = 2
REFUSED = 1.0
"""The cost of not driving away, within so many steps, from a place so near where somebody may be."""

PASSER_BY: Final = ((0.35, 4.0),)
"""As :data:`PERSON`, for a passer-by."""

BLIND_M = 0.6
BLIND = 1.0
"""Room and cost for a blind corner that a lost person may come round. It is low, because each door has two such
corners."""

WIDEST_M: Final = 0.3
"""That room is measured from a person of at most this radius."""

PASSED_M: Final = 0.1
"""That room for a corner at which the person is not expected. The guard lets a robot pass it without a crawl."""

OUT_OF_CONTACT = 3.0
OUT_OF_SIGHT = 1.5
"""The cost of a moment at which a person is not joined to the base station, and at which nobody sees the person."""

CUT_OFF: Final = 0.5
"""The cost of a moment at which this robot is not joined to the base station."""

MATE_CUT_OFF = 1.2
MATE_LEFT = 0.3
"""The cost of a moment for each teammate that is not joined, and so could not follow this robot. That outweighs
progress, except for a first escort."""

TRUSTED_MOMENT = 4
WALKS_M = 0.3
"""From this moment on an escort counts on the robots behind it, if its place moves on by so much during a rollout.
They see its intention, and have time to follow."""

LAGS_M: Final = 6.0
"""An escort lags if its path to where the person is about to be is longer."""

LINK_TERMS: Final = ("chain", "in_sight", "joined")
"""The names of the terms that :func:`price_links` adds."""


class Rollouts(NamedTuple):
    """The c motions that a robot considers, and all that they are judged by."""

    snapshot: Snapshot
    body: SteeredBody
    course: Course
    tracks: Floats
    """(c, STEPS + 1, 5), as :func:`planning.steering.rollouts.roll_out` returns them."""
    crashes: Floats
    """(c, 2), likewise."""
    enough_m: Floats
    """The way to the goal that may be left at no cost, at each of :data:`PROGRESS_MOMENTS`."""
    haste: float
    """The factor of the cost of progress; above 1 for a robot that insists, or has long been held back."""
    turned_rad_s: float
    """The greatest rate of the robot's last turn, which fades with time; above 0 to the left."""
    is_settled: bool = False
    """Whether the robot escorts somebody who has stayed at one place for some seconds."""


def progress(rollouts: Rollouts) -> Floats:
    """The time that the robot still has to drive to its goal, or to its place behind the person."""
    left_m = measure_way_left(rollouts.tracks, rollouts.course.ways, PROGRESS_MOMENTS, rollouts.enough_m)
    left_m[_find_wedged(rollouts, left_m)] += TO_TURN_M
    return np.asarray(rollouts.haste * PROGRESS_S / _pace_m_s(rollouts) * (left_m - left_m.min()))


def _find_wedged(rollouts: Rollouts, left_m: Floats) -> list[int]:
    """The rollouts that leave a robot without room to turn round, if it needs and lacks that now and cannot reverse."""
    body = rollouts.body
    course = rollouts.course
    snapshot = rollouts.snapshot
    if body.outline is None or body.dynamics.reverse_m_s or left_m.min() < TO_TURN_M:
        return []
    # Driving on would take a robot that yields deeper into the door.
    if snapshot.yielding is not None or interpolate(*course.clearances, *snapshot.position) >= body.wall_m:
        return []
    if measure_facing(rollouts.tracks, course.ways, 0)[0] <= FACES_AWAY:
        return []
    rows = np.flatnonzero(measure_facing(rollouts.tracks, course.ways, MOMENTS - 1) > FACES_AWAY).tolist()
    return [row for row in rows if interpolate(*course.clearances, *rollouts.tracks[row, -1, :2]) < body.wall_m]


def _pace_m_s(rollouts: Rollouts) -> float:
    """The speed that a robot can have on its way. Judged by its top speed, a crawl would not seem worth the trouble."""
    body = rollouts.body
    course = rollouts.course
    if body.takes != "velocities":
        return body.top_m_s
    stops_m_s = math.sqrt(body.dynamics.brake_m_s2 * length(course.path))
    return min(max(min(stops_m_s, course.paces_m_s.item(0)), CRAWL_M_S), body.top_m_s)


def driving(rollouts: Rollouts) -> Floats:
    """Metres and turns, so that a robot without a reason to move stands."""
    return measure_driving(rollouts.tracks, METRE, RADIAN)


def swerving(rollouts: Rollouts) -> Floats | None:
    """Turning sharply, or to one side and soon to the other. The noise of forecasts would else make a robot twitch.

    Nav2's MPPI controller stays smooth by averaging and filtering its rollouts. One that is taken as it is has to be
    smooth itself. A robot with a goal pays less for a sharp turn the slower it drives, or it would put that turn off.
    """
    body = rollouts.body
    if body.takes != "velocities":
        return None
    both_ways_rad_s, gained_rad_s = measure_swerving(rollouts.tracks, SWERVE_STEPS, rollouts.turned_rad_s)
    share = 1.0 if rollouts.snapshot.task.escorts else abs(rollouts.snapshot.state.speed_m_s) / body.top_m_s
    both_ways_rad_s = np.minimum(both_ways_rad_s, MOST_SWERVE * body.dynamics.turning_rad_s)
    return np.asarray((SWERVE * both_ways_rad_s + share * SHARP * gained_rad_s) / body.dynamics.turn_gain_rad_s2)


def facing(rollouts: Rollouts) -> Floats | None:
    """For an escort on wheels: facing away from its way. So it turns while it waits, and not when it should go.

    A robot that only crawls, or whose wheels limit it in curves, hardly gets on in a rollout that turns round. It pays
    for the turn that is left at the end of a rollout, or it would rather reverse all the way.
    """
    body = rollouts.body
    if body.takes != "velocities":
        return None
    if rollouts.snapshot.task.escorts is None:
        is_brisk = body.top_m_s > CRAWL_M_S and body.dynamics.wheel_m_s == math.inf
        if is_brisk or length(rollouts.course.path) < body.top_m_s * MOMENTS * MOMENT_S:
            return None
        quarter_s = 0.5 * math.pi / body.dynamics.turning_rad_s
        turns = measure_facing(rollouts.tracks, rollouts.course.ways, MOMENTS - 1)
        return rollouts.haste * PROGRESS_S * quarter_s * turns
    return FACING * measure_facing(rollouts.tracks, rollouts.course.ways, FACING_MOMENT)


def near_wall(rollouts: Rollouts) -> Floats:
    """Passing close to walls and things, and running into them.

    A robot asks for only a little more room than its route has. That centres it in a door, and does not keep it out.
    """
    speeds_m_s, steps = rollouts.crashes.T
    body = rollouts.body
    course = rollouts.course
    wanted_m = min(body.wall_m + WALL_M, course.narrowest_m + 0.5 * WALL_M)
    lacks = measure_wall_nearness(rollouts.tracks, course.clearances, Room(body.box, Margin(wanted_m)), WALL_M)
    lacks *= body.top_m_s / course.paces_m_s.item(0)  # progress counts more on a slow route
    return np.asarray(WALL * lacks + speeds_m_s * np.where(steps < SOON_STEPS, CRASH, LATE_CRASH))


def near_teammate(rollouts: Rollouts) -> Floats | None:
    """Coming near to the intention of a teammate. So a robot makes way for another that wants to pass."""
    mates = rollouts.snapshot.teammates
    if not mates:
        return None
    wanted_m = np.array([rollouts.body.ground_m + one.ground_m + TEAMMATE_M for one in mates])
    weights = np.array([TEAMMATE if one.goes_first or one.stands else OUTRANKED for one in mates])
    return measure_nearness(rollouts.tracks, np.array([one.intention for one in mates]), wanted_m, weights)


def detour(rollouts: Rollouts) -> Floats | None:
    """Driving through a teammate that is not about to move. So a robot goes round where it can, however it hastens."""
    position = rollouts.snapshot.position
    ground_m = rollouts.body.ground_m
    discs = []
    for mate in rollouts.snapshot.teammates:
        here, _, soon = mate.intention[:3].tolist()
        if (apart_m := math.dist(position, here)) < 2.5 and math.dist(here, soon) < 0.1:
            discs.append((*here, min(ground_m + mate.ground_m + 0.02, apart_m - 0.02)))
    if not discs:
        return None
    return np.where(find_entries(rollouts.tracks, STAYS_STEPS, np.array(discs)), rollouts.haste * DETOUR, 0.0)


def near_person(rollouts: Rollouts) -> Floats | None:
    """Coming near to a path on which a person may walk. So a person who turns round sweeps the robots aside.

    A robot that clears a flight keeps to its middle. Beside the person, it could no longer drive away from them.
    """
    snapshot = rollouts.snapshot
    return None if _is_leaving_flight(snapshot) else _price_nearness(rollouts, snapshot.forecasts.values(), PERSON)


def _is_leaving_flight(snapshot: Snapshot) -> bool:
    return snapshot.clearing is not None and snapshot.floor.possible.space.is_on_stairs(snapshot.position)


def in_doorway(rollouts: Rollouts) -> Floats | None:
    """Staying in the lane through a door at which a person stands, or comes nearer.

    A person who is held up stands, and so no forecast shows that they want to pass.
    """
    snapshot = rollouts.snapshot
    doors = rollouts.snapshot.floor.doors
    if not snapshot.forecasts:
        return None
    is_wanted = np.zeros(len(doors.middles), np.bool_)
    for person in snapshot.forecasts.values():
        now, soon = person.likely[[0, LEAVES_STEPS], :2].tolist()
        gains_m = math.dist(soon, snapshot.position) - math.dist(now, snapshot.position)
        if gains_m < (walks_m := LEAVES * person.likely.item(0, 6) * LEAVES_STEPS * STEP_S):
            away_m = np.hypot(*(doors.middles - now).T)
            for row in np.flatnonzero(away_m < AT_DOOR_M):
                may_pass = gains_m > -walks_m and away_m[row] > IN_DOOR_M
                is_wanted[row] |= not (may_pass and _leads_through(rollouts, doors.middles[row], doors.widths_m[row]))
    if not is_wanted.any():
        return None
    lanes = doors.lanes(rollouts.body.radius_m + LANE_ROOM_M)[is_wanted]
    return DOORWAY * measure_depths(rollouts.tracks, lanes, STAYS_MOMENT)


def parked_in_door(rollouts: Rollouts) -> Floats | None:
    """For an escort behind somebody who stays: ending in a door or at its mouth. The leader places all other robots."""
    snapshot = rollouts.snapshot
    doors = rollouts.snapshot.floor.doors
    if not snapshot.task.escorts or np.ptp(rollouts.enough_m) > 0.0:
        return None
    near = np.flatnonzero(np.hypot(*(doors.middles - snapshot.position).T) < AT_DOOR_M)
    rows = [row for row in near if not _leads_through(rollouts, doors.middles[row], doors.widths_m[row])]
    if not rows:
        return None
    return DOORWAY * measure_depths(rollouts.tracks, doors.mouths(rollouts.body.radius_m)[rows], STAYS_MOMENT)


def caught_in_door(rollouts: Rollouts) -> Floats | None:
    """For an escort that is blind behind: driving too far into a door to back out, while the person can stop it.

    So it follows through only when they are so far ahead that it gets out, even if they turn round at once. It does not
    wait for a person who turns aside behind the door, because it would lose sight of them.
    """
    snapshot = rollouts.snapshot
    body = rollouts.body
    doors = rollouts.snapshot.floor.doors
    forecast = snapshot.forecasts.get(snapshot.task.escorts or "")
    if not body.backs_m_s or forecast is None or forecast.is_lost or rollouts.is_settled or snapshot.yielding:
        return None
    away_m = np.hypot(*(doors.middles - snapshot.position).T)
    if (
        away_m.min(initial=math.inf) > AT_DOOR_M
        or doors.widths_m[row := away_m.argmin()] > 2.0 * body.radius_m + PASSES_M
    ):
        return None
    middle = complex(*doors.middles[row])
    axis = 1.0j * complex(*doors.across[row])
    axis *= math.copysign(1.0, ((complex(*forecast.likely[0, :2]) - middle) / axis).real)
    person = (forecast.likely[:, :2] @ (1.0, 1.0j) - middle) / axis
    mouth_m = doors.mouths(body.radius_m).item(row, 4)
    x, y, headings_rad, speeds_m_s, _ = np.moveaxis(rollouts.tracks[:, :-1], 2, 0)
    brakes_m = speeds_m_s * (body.period_s + 0.5 * np.abs(speeds_m_s) / body.dynamics.brake_m_s2)
    stops_m = ((x + 1.0j * y + brakes_m * np.exp(1.0j * headings_rad) - middle) / axis).real
    if stops_m[0, 0] > 0.5 * mouth_m or abs(person[0].imag) > person[0].real:
        return None
    may_return = np.abs(person) < mouth_m + STOPS_M + LEAVES_DOOR_S * forecast.likely.item(0, 6)
    return np.asarray(
        rollouts.haste * CAUGHT * (np.maximum(stops_m - (BACKS_M - mouth_m), 0.0) * may_return).max(axis=1)
    )


def behind_door(rollouts: Rollouts) -> Floats | None:
    """Closing up to a teammate that is slow in a door near a person. That teammate may have to back out."""
    snapshot = rollouts.snapshot
    body = rollouts.body
    if body.outline is None or not snapshot.forecasts:
        return None
    discs = []
    for mate in snapshot.teammates:
        x, y = mate.intention[0].tolist()
        end = mate.intention[-1]
        if mate.goes_first and math.dist((x, y), end) < BACKS_M and is_in_door(snapshot.floor.possible, (x, y)):
            discs.append((x, y, x, y, body.ground_m + mate.ground_m + BACKS_M))
    return DOORWAY * measure_depths(rollouts.tracks, np.array(discs), STAYS_MOMENT) if discs else None


def _leads_through(rollouts: Rollouts, middle: Floats, width_m: float) -> bool:
    """Whether a robot has to drive through the door with this middle (2,), and well beyond it."""
    course = rollouts.course
    away_m = np.hypot(*(course.route - middle).T)
    beyond_m = length(course.path) - rollouts.enough_m[0] - length(course.route[: away_m.argmin() + 1])
    return bool(away_m.min() < 0.5 * width_m and beyond_m > THROUGH_M)


def past_person(rollouts: Rollouts) -> Floats | None:
    """For a robot that clears a door: setting off in a direction that does not lead away from somebody very near.

    The guard would refuse that. So the robot turns on the spot first.
    """
    snapshot = rollouts.snapshot
    scene = rollouts.snapshot.scene
    if snapshot.yielding is None or snapshot.yielding.bay is None:
        return None
    hazards = (*scene.persons, *(() if scene.scan is None else scene.scan.passers_by))
    arms = [one.places - snapshot.position for one in hazards if not one.creep_m_s]
    near = np.vstack([np.empty((0, 2)), *arms]) @ (1.0, 1.0j)
    near = near[np.abs(near) < VERY_NEAR_M]
    steps = np.diff(rollouts.tracks[:, : SETS_OFF_STEPS + 1, :2], axis=1) @ (1.0, 1.0j)
    is_away = (np.cos(np.angle(steps)[..., None] - np.angle(near)) < AWAY).all(axis=2)
    is_refused = (~is_away & (np.abs(steps) > STANDS_M_S * STEP_S)).any(axis=1)
    return np.where(is_refused, rollouts.haste * REFUSED, 0.0)


def near_passer_by(rollouts: Rollouts) -> Floats | None:
    """Coming near to where a passer-by is heading. So a robot passes at a distance, and the guard need not stop it."""
    return _price_nearness(rollouts, rollouts.snapshot.passers_by, PASSER_BY)


def _price_nearness(
    rollouts: Rollouts, forecasts: Iterable[PersonForecast], prices: Sequence[tuple[float, float]]
) -> Floats | None:
    costs = [
        measure_nearness(
            rollouts.tracks,
            one.paths,
            np.full(len(one.paths), rollouts.body.radius_m + one.radius_m + room_m),
            np.full((len(one.paths), MOMENTS), weight / len(one.paths)),
        )
        for one in forecasts
        for room_m, weight in prices
    ]
    return add_up(costs) if costs else None


def near_blind_corner(rollouts: Rollouts) -> Floats | None:
    """Passing close to a corner that may hide a person.

    So an escort takes it on a line from which it sees round it in time, and on which the guard need not slow it.
    """
    snapshot = rollouts.snapshot
    costs = []
    for one in () if _is_leaving_flight(snapshot) else snapshot.scene.persons:
        if one.creep_m_s:
            # The outline of a set that has grown past the robot is no corner, and would bar its way like a wall.
            rows = np.isin(one.places @ (1.0, 1.0j), snapshot.floor.corners[:, 1] @ (1.0, 1.0j))
            corners = one.places[rows]
            room_m = np.full(rows.sum(), BLIND_M if one.top_m_s else PASSED_M)
            if (forecast := snapshot.forecasts.get(one.who or "")) is not None:
                first = forecast.paths[:, 0]
                second = forecast.paths[:, 1]
                room_m[~is_expected_at(corners, first, (second - first) / MOMENT_S)] = PASSED_M
            standing = np.repeat(corners[:, None], MOMENTS, axis=1)
            weights = np.full((len(corners), MOMENTS), BLIND)
            # The zone in which a robot crawls may fill the corridor. No line avoids it, and waiting gains nothing.
            touch_m = np.minimum(one.touch_m[rows], rollouts.body.radius_m + rollouts.body.pose_error_m + WIDEST_M)
            wanted_m = np.maximum(touch_m + room_m, 0.0)  # none where the person is still far behind
            costs.append(measure_nearness(rollouts.tracks, standing, wanted_m, weights))
    return add_up(costs) if costs else None


TERMS: Final[tuple[Callable[[Rollouts], Floats | None], ...]] = (
    progress,
    driving,
    swerving,
    facing,
    near_wall,
    near_teammate,
    detour,
    near_person,
    in_doorway,
    parked_in_door,
    caught_in_door,
    behind_door,
    past_person,
    near_passer_by,
    near_blind_corner,
)
"""Each returns the cost (c,) of every rollout, or None if it does not apply."""

TERM_NAMES: Final = (*(term.__name__ for term in TERMS), *LINK_TERMS)


def add_up(costs: Iterable[Floats]) -> Floats:
    """The sum of some costs (c,), as a new array."""
    first, *others = costs
    total = first.copy()
    for cost in others:
        total += cost
    return total


def price(rollouts: Rollouts, exact: int, cheapest: int) -> Mapping[str, Floats]:
    """The costs (c,) of all terms that apply, by name.

    Lines of sight are dear, so the costs of links come last. They are exact for the first ``exact`` rollouts and for
    the ``cheapest`` of the others, and may be infinite for the rest. A robot that clears a flight pays none, or it
    would wait in a bend to keep sight of the person.
    """
    costs = {term.__name__: cost for term in TERMS if (cost := term(rollouts)) is not None}
    if rollouts.snapshot.task.ignores_links or _is_leaving_flight(rollouts.snapshot):
        return costs
    so_far = add_up(costs.values())
    so_far[:exact] = -np.inf
    return costs | dict(zip(LINK_TERMS, price_links(rollouts, so_far, cheapest).T, strict=True))


def _has_to_catch_up(rollouts: Rollouts) -> bool:
    """Whether a first escort lags, and needs its sight of the person only for ranges. It then keeps only its own link.

    It would else stay wherever it sees far along a corridor, and never drive through the shadow of a cabinet.
    """
    floor = rollouts.snapshot.floor
    task = rollouts.snapshot.task
    is_for_ranges = floor.team_links.radio is not None and floor.person_links.radio is None
    return is_for_ranges and not task.behind and length(rollouts.course.path) > LAGS_M


def price_links(rollouts: Rollouts, so_far: Floats, cheapest: int) -> Floats:
    """The costs (c, 3) of :data:`LINK_TERMS`, given the teammates' intentions.

    So a relay leaves only when others cover for it, and an escort takes a corner on the line that keeps sight. A robot
    that has no forecast of a person takes that person's first escort for the end of the chain.
    """
    snapshot = rollouts.snapshot
    mates = snapshot.teammates
    forecasts = snapshot.forecasts
    floor = snapshot.floor
    members = np.array([standing_at(snapshot.base), *(one.intention for one in mates)])
    ends = (
        one.task is not None and not one.task.behind and one.task.escorts not in (None, *forecasts) for one in mates
    )
    task = snapshot.task
    each_mate = MATE_LEFT if task.escorts and not task.behind else MATE_CUT_OFF
    # An escort that is cut off still ranges its person, and the others can find both.
    own = 0.0 if snapshot.may_part and task.escorts and not task.behind else CUT_OFF
    weights = [0.0, *(OUT_OF_CONTACT if is_end else each_mate for is_end in ends), own]
    if task.escorts and task.escorts in forecasts and _has_to_catch_up(rollouts):
        is_seen = floor.person_links.direct(np.array(snapshot.position), forecasts[task.escorts].paths[:, 0])
        weights[-1] += OUT_OF_CONTACT * float(np.mean(is_seen))
        forecasts = {name: one for name, one in forecasts.items() if name != task.escorts}
    paths = np.concatenate([np.empty((0, MOMENTS, 2)), *(one.paths for one in forecasts.values())])
    chances = np.array([1.0 / len(one.paths) for one in forecasts.values() for _ in one.paths])
    enough_m = rollouts.enough_m.tolist()
    trusted = TRUSTED_MOMENT if max(enough_m) - min(enough_m) > WALKS_M else MOMENTS
    return measure_breaks(
        rollouts.tracks,
        so_far,
        members,
        paths,
        chances,
        np.array([*weights, OUT_OF_CONTACT, OUT_OF_SIGHT]),
        floor.mate_links.tables,
        floor.team_links.tables,
        floor.person_links.tables,
        cheapest,
        trusted,
    )
