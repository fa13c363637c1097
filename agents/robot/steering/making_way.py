"""Decides how a robot makes way for a person who comes, at doors and in corridors.

A robot *bars* the way where a person cannot walk round it. It can clear the way on a lane
(:mod:`planning.steering.narrows`), or in a bay (:mod:`agents.robot.steering.bays`). Until the person has passed:

=======================================================  ===========================================================
a robot that                                             does this
=======================================================  ===========================================================
is on a lane, or leaves the person just enough room      stands still
bars the way                                             drives to a lane or a bay that it reaches before the person
bars the way, and has no time or room to turn round      backs out if it can (:mod:`agents.robot.steering.backing_out`)
would come to bar the way if it drove on                 waits in a bay, and leaves its teammates room to come out
bars the way, and cannot move                            is *cornered*, and has the phone ask the person to step back
=======================================================  ===========================================================

These rules are only preferences. The guard, which is the collision monitor, keeps the robot safe.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.backing_out import list_behind
from agents.robot.steering.bays import BARS_M, ROOMY, SEARCHES_M, Bays, judge_places, list_places, price_bays
from agents.robot.steering.lanes import has_room_to_turn
from agents.robot.steering.meetings import HELD_M, HOLDS_S, WAITS_M, Meeting
from agents.robot.steering.snapshot import Snapshot, Yielding
from planning.arrays import Floats
from planning.guard.limits import BACKS_M, MEETS_M, UNSEEN_M_S
from planning.guard.stopping import STANDS_M_S
from planning.paths.polyline import head, length, walk
from planning.segments import find_clear
from planning.steering.narrows import GAP_M, LANE_SPARE_M
from planning.world.doorways import is_in_door
from protocol.messages import Point

STOPS_M: Final = 1.5
"""Approximate distance at which the guard stops a robot that faces a person. It also keeps a robot with a footprint
from turning there."""

STANDS_M: Final = 3.0
"""A robot that drives to a goal along a lane stops for a person within this distance."""

LOOKS_M: Final = 3.0
"""A robot looks this far along its path to the person for a place at which it would bar the way."""

SAMPLE_M: Final = 0.2
"""Spacing of the places that are tested along a path."""

RUN_UP_M: Final = 0.8
"""Distance that a robot with a footprint needs to get from the middle of a corridor onto a lane."""

RUN_UP_SLOPE: Final = 0.25
"""Such a robot gets this much nearer to the lane with each metre."""

ON_LANE_M: Final = 0.02
"""A bay within this distance of a lane lies on it."""

SETS_OFF_M_S: Final = 0.6
"""The mean speed of a standing robot on the first metre towards a person."""

LATE_WEIGHT: Final = 6.0
"""Each metre by which the person would be too near costs as much as this many metres of driving."""

WEDGED_M: Final = 1.0
"""A robot that has to back out before it can turn counts as late by this distance. If it cannot, the distance
is tripled."""

STRAIGHT_RAD: Final = 0.3
"""A robot reaches a bay within this angle of its heading without a turn that the guard would refuse."""

BAY_S: Final = 0.5
"""Time after which a robot chooses its bay again."""

KEPT_BAY_M: Final = 0.5
"""A robot keeps its bay unless another is cheaper by this many metres of driving."""

CORNERED_S: Final = 0.8
"""A robot is cornered once it has stood in the way for this long, close to a person who waits."""

TURNS_RAD_S: Final = 0.5
"""A robot that turns faster than this does not count as standing."""


class MakingWay:
    """Remembers where one robot waits for the persons whom it meets, and whether they have cornered it."""

    def __init__(self) -> None:
        self._bay: Point | None = None
        self._chosen_s = -math.inf
        self._moved_s = -math.inf
        """When the robot last moved, or did not bar the way."""
        self._is_cornered = False

    def update(self, meetings: Sequence[Meeting], snapshot: Snapshot, body: SteeredBody) -> Yielding | None:
        """How the robot makes way in this control period; None if it keeps its goal. The first meeting is nearest."""
        bars = bool(meetings) and bool(snapshot.narrows.bars(snapshot.position)[0])
        self._note_cornered(meetings[0] if bars else None, snapshot, body)
        urgent = [one for one in meetings if _has_to_yield(one, snapshot)]
        if not urgent:
            self._bay = None
            self._chosen_s = -math.inf
            return None

        meeting = urgent[0]
        is_on_lane = not bars and snapshot.narrows.find_lanes(snapshot.position).exist[0]
        if is_on_lane and not _blocks_retreat(meeting, snapshot, body):
            return next((Yielding(one.who, stands=True) for one in urgent if _is_about_to_pass(one, snapshot)), None)
        if not bars and meeting.away_m < STANDS_M and _is_tight(meeting, snapshot, body):
            return Yielding(meeting.who, stands=True)

        if snapshot.time_s >= self._chosen_s + BAY_S:
            self._chosen_s = snapshot.time_s
            self._bay = _choose_bay(meetings, snapshot, body, self._bay)
        way_back = None if self._bay is None else _find_way_back(meeting, self._bay, snapshot, body, self._is_cornered)
        return Yielding(meeting.who, self._bay, way_back, self._is_cornered)

    def _note_cornered(self, meeting: Meeting | None, snapshot: Snapshot, body: SteeredBody) -> None:
        """Update whether the robot is cornered by the person of a meeting, whose way it bars.

        A robot stays cornered until it is out of the way, or until the person has stepped back.
        """
        state = snapshot.state
        if meeting is None or abs(state.speed_m_s) > STANDS_M_S or abs(state.turning_rad_s) > TURNS_RAD_S:
            self._moved_s = snapshot.time_s
        if meeting is None or meeting.away_m > WAITS_M:
            self._is_cornered = False
            return

        is_close = meeting.away_m < body.radius_m + snapshot.forecasts[meeting.who].radius_m + HELD_M
        self._is_cornered |= is_close and meeting.is_held_up and snapshot.time_s >= self._moved_s + CORNERED_S


def _find_heading(snapshot: Snapshot) -> Floats:
    return np.array([math.cos(snapshot.state.heading_rad), math.sin(snapshot.state.heading_rad)])


def _has_to_yield(meeting: Meeting, snapshot: Snapshot) -> bool:
    """Whether the robot is in the person's way, or would drive into it. A robot that outruns the person is not."""
    narrows = snapshot.narrows
    forecast = snapshot.forecasts[meeting.who]
    to_person = snapshot.floor.find_path(snapshot.position, forecast.position)
    steps_m = np.arange(0.0, min(length(to_person), LOOKS_M), SAMPLE_M)
    ahead = walk(to_person, steps_m)

    # Test only the part that the robot's own path shares.
    if not snapshot.task.escorts:
        to_goal = snapshot.floor.find_path(snapshot.position, snapshot.task.goal)
        is_shared = np.hypot(*(walk(to_goal, np.minimum(steps_m, length(to_goal))) - ahead).T) < narrows.beside_m
        leaves = length(to_goal) > STOPS_M and not is_shared[-1:].any()
        if leaves and snapshot.state.speed_m_s >= max(meeting.approach_m_s, UNSEEN_M_S):
            ahead_of_robot = snapshot.position + SAMPLE_M * _find_heading(snapshot)
            if math.dist(ahead_of_robot, forecast.position) > math.dist(snapshot.position, forecast.position):
                return False
        ahead = ahead[is_shared]

    is_on_lane = narrows.find_lanes(snapshot.position).exist[0]
    return bool(is_on_lane or narrows.bars(np.vstack([snapshot.position, ahead]), GAP_M).any())


def _is_about_to_pass(meeting: Meeting, snapshot: Snapshot) -> bool:
    """Whether a robot on a lane stands for a person."""
    is_far = not snapshot.task.escorts and meeting.away_m > STANDS_M
    has_stopped = meeting.held_at is None and snapshot.time_s > meeting.came_s + HOLDS_S
    return not (is_far or has_stopped)


def _blocks_retreat(meeting: Meeting, snapshot: Snapshot, body: SteeredBody) -> bool:
    """Whether the robot stands right behind a teammate that bars the person's way, and has no lane to pull over to."""
    mates = [one for one in snapshot.teammates if snapshot.narrows.bars_for_good(one.intention[0])[0]]
    here = np.array([snapshot.position])
    return bool(_find_room_for_teammates(here, meeting, replace(snapshot, teammates=mates), body).any())


def _is_tight(meeting: Meeting, snapshot: Snapshot, body: SteeredBody) -> bool:
    """Whether the robot could come to bar the way by moving, and no teammate needs its place."""
    here = np.array([snapshot.position])
    is_needed = _find_room_for_teammates(here, meeting, snapshot, body).any()
    return bool(snapshot.narrows.bars(here, ROOMY[0][0])[0] and not is_needed)


def _choose_bay(meetings: Sequence[Meeting], snapshot: Snapshot, body: SteeredBody, kept: Point | None) -> Point | None:
    """The best bay that the robot reaches without passing any of the persons; None if there is none."""
    routes = snapshot.floor.routes
    here = routes.nearest(snapshot.position)
    best: tuple[float, Point | None] = math.inf, None

    own = [snapshot.position] if kept is None else [snapshot.position, kept]
    for within_m in SEARCHES_M:
        places = np.vstack([*own, list_places(routes, here, within_m)])
        bays = _add_lanes(judge_places(places, snapshot.narrows), snapshot, body)
        costs = _price(bays, meetings, snapshot, body)
        if kept is not None:
            costs[np.hypot(*(bays.places - kept).T) < SAMPLE_M] -= KEPT_BAY_M

        x, y = bays.places[costs.argmin()].tolist()
        best = min(best, (costs.min(), (x, y)), key=lambda one: one[0])
        if best[0] < within_m + LATE_WEIGHT * _find_turning_late_m(meetings[0], snapshot, body):
            break

        # The wide searches take long, and have been made for the kept bay already.
        if kept is not None and best[0] < math.inf and within_m >= SEARCHES_M[1]:
            break
    return best[1]


def _add_lanes(bays: Bays, snapshot: Snapshot, body: SteeredBody) -> Bays:
    """The bays that bar nobody, and in place of each other position its lane, if the robot can get onto that."""
    bars = snapshot.narrows.bars(bays.places, LANE_SPARE_M)
    bars[0] = bays.lacks_m[0] >= BARS_M
    lanes = snapshot.narrows.find_lanes(bays.places[bars])
    places = lanes.places[lanes.exist]
    places = places[~snapshot.narrows.bars(places)]
    if body.outline is not None:
        places = places[np.hypot(*(places - snapshot.position).T) >= RUN_UP_M]

    # The robot's own position stays among the bays, so that there is always one. It is never chosen if it bars.
    is_kept = ~bars
    if body.outline is not None and bars[0] and lanes.exist[0]:  # the far side of a corridor needs a run-up too
        is_kept &= np.hypot(*(bays.places - snapshot.position).T) >= RUN_UP_M
    is_kept[0] = True
    lacks_m = np.where(bars, math.inf, bays.lacks_m)[is_kept]
    return Bays(np.vstack([bays.places[is_kept], places]), np.append(lacks_m, np.full(len(places), ROOMY[0][1])))


def _price(bays: Bays, meetings: Sequence[Meeting], snapshot: Snapshot, body: SteeredBody) -> Floats:
    """The cost (n,) of each bay in metres of driving; inf if it is occupied, or lies beyond a person."""
    routes = snapshot.floor.routes
    here = routes.nearest(snapshot.position)
    ends = np.array([routes.nearest(one) for one in bays.places])
    drives_m = routes.lengths(here, ends)

    # A bay behind the robot needs a turn.
    ahead = routes.nearest(here + SAMPLE_M * _find_heading(snapshot))
    is_behind = (routes.lengths(ahead, ends) > drives_m + 0.25 * SAMPLE_M) & (drives_m > SAMPLE_M)
    turn_m = 0.0 if body.takes == "steps" else min(body.top_m_s, 0.5) * math.pi / body.dynamics.turning_rad_s
    late_m = is_behind * _find_turning_late_m(meetings[0], snapshot, body)

    # With a person close by, a robot with a footprint can only drive straight on.
    if body.outline is not None and meetings[0].away_m < STOPS_M:
        arms = ends - here
        is_aside = arms @ _find_heading(snapshot) < math.cos(STRAIGHT_RAD) * np.hypot(*arms.T) - 1e-9
        late_m = np.where(is_aside & ~is_behind, 0.5 * WEDGED_M, late_m)

    # The robot has to be off the part of its path that leads towards a person before that person is near.
    speed_m_s = max(snapshot.state.speed_m_s, min(body.top_m_s, SETS_OFF_M_S))
    run_ups_m = np.where(is_behind, math.inf, _measure_run_ups_m(bays.places, snapshot, body))
    for meeting in meetings:
        person = routes.nearest(snapshot.forecasts[meeting.who].position)
        if (away_m := routes.length(here, person)) == math.inf:
            continue
        with np.errstate(invalid="ignore"):
            towards_m = np.nan_to_num(0.5 * (drives_m + away_m - routes.lengths(person, ends)))
        towards_m = np.minimum(towards_m, run_ups_m)
        closes_m = towards_m * (1.0 + snapshot.forecasts[meeting.who].top_m_s / speed_m_s)
        late_m = np.maximum(late_m, np.minimum(closes_m + STOPS_M - meeting.away_m, closes_m))
        late_m[towards_m > max(away_m - body.radius_m - HELD_M, 0.5 * away_m, GAP_M)] = math.inf

    # The map does not show boxes and dead robots. The first bay is the robot's own position.
    is_free = find_clear(bays.places, np.concatenate([snapshot.things, snapshot.silent]), snapshot.narrows.flank_m)
    late_m[1:][~is_free[1:]] = math.inf

    bays = Bays(bays.places, bays.lacks_m + _find_room_for_teammates(bays.places, meetings[0], snapshot, body))
    return price_bays(bays, drives_m + turn_m * is_behind + LATE_WEIGHT * late_m, body.ground_m, snapshot.teammates)


def _measure_run_ups_m(places: Floats, snapshot: Snapshot, body: SteeredBody) -> Floats:
    """How far (n,) a robot with a footprint drives towards each bay (n, 2) on its lane; inf for other bays.

    It aims a whole run-up ahead, but stops as soon as it is on the lane. So it does not give up a pull-over half-way.
    """
    lane = snapshot.narrows.find_lanes(snapshot.position)
    if body.outline is None or not lane.exist[0]:
        return np.full(len(places), math.inf)
    own_m, *aside_m = np.abs((np.vstack([snapshot.position, places]) - lane.places[0]) @ lane.inwards[0])
    return np.where(np.less(aside_m, ON_LANE_M), own_m / RUN_UP_SLOPE, math.inf)


def _find_room_for_teammates(places: Floats, meeting: Meeting, snapshot: Snapshot, body: SteeredBody) -> Floats:
    """The room (n,) that places (n, 2) lack to let out the teammates that bar the way nearer to the person."""
    person = snapshot.forecasts[meeting.who].position
    lacks_m = np.zeros(len(places))
    for mate in snapshot.teammates:
        its = mate.intention[0]
        if math.dist(its, person) < math.dist(snapshot.position, person) and snapshot.narrows.bars(its)[0]:
            wanted_m = body.ground_m + mate.ground_m + BACKS_M + SAMPLE_M
            lacks_m += np.maximum(wanted_m - np.hypot(*(places - its).T), 0.0)
    return lacks_m


def _find_turning_late_m(meeting: Meeting, snapshot: Snapshot, body: SteeredBody) -> float:
    """By how far a person would be too near before the robot is on its way to a bay behind it."""
    if body.outline is None:
        return 0.0

    # The robot backs out from where it comes to a stand.
    brakes_m = 0.5 * max(snapshot.state.speed_m_s, 0.0) ** 2 / body.dynamics.brake_m_s2
    behind = np.vstack([snapshot.position, list_behind(snapshot, body)])
    end = head(behind, max(min(length(behind), BACKS_M - brakes_m), 0.0))[-1]
    if not snapshot.narrows.bars(end)[0]:
        return 0.0

    if has_room_to_turn(behind[0], snapshot, body):
        walks_m = max(meeting.approach_m_s, 0.0) * 0.5 * math.pi / body.dynamics.turning_rad_s
        return min(max(walks_m + STOPS_M - meeting.away_m, 0.0), WEDGED_M)
    return WEDGED_M if has_room_to_turn(end, snapshot, body) else 3.0 * WEDGED_M


def _find_way_back(
    meeting: Meeting, bay: Point, snapshot: Snapshot, body: SteeredBody, is_cornered: bool
) -> Floats | None:
    """The path (m, 2) on which the robot backs out towards its bay; None if it need not or cannot back out."""
    heading = _find_heading(snapshot)
    position = np.array(snapshot.position)
    if not len(behind := list_behind(snapshot, body)) or not snapshot.narrows.bars(position, ROOMY[0][0])[0]:
        return None

    paths = (snapshot.floor.find_path(position, end) for end in (bay, snapshot.forecasts[meeting.who].position))
    to_bay, to_person = (head(path, SAMPLE_M)[-1] - path[0] for path in paths)
    if to_bay @ heading >= 0.0 or to_person @ heading <= 0.0 or meeting.away_m > MEETS_M:
        return None

    # In a corridor, a metre backwards gains nothing, unless the robot finds room to turn there, or a run-up to a lane
    # that ends just ahead.
    gets_clear = not snapshot.narrows.bars(behind[-1])[0] or is_in_door(snapshot.floor.possible, snapshot.position)
    is_wedged = meeting.away_m < STOPS_M and not has_room_to_turn(position, snapshot, body)
    finds_room = is_wedged and length(behind) > SAMPLE_M and has_room_to_turn(behind[-1], snapshot, body)
    gets_run_up = is_cornered and _does_lane_end(behind[-1], snapshot)
    return np.vstack([snapshot.state[:2], behind]) if gets_clear or finds_room or gets_run_up else None


def _does_lane_end(behind: Floats, snapshot: Snapshot) -> bool:
    """Whether a position (2,) behind the robot has a lane that ends too soon ahead for the robot to get onto it."""
    inwards = snapshot.narrows.find_lanes(behind).inwards[0]
    along = np.array([-inwards[1], inwards[0]])
    ahead = snapshot.position + math.copysign(STOPS_M, along @ _find_heading(snapshot)) * along
    return bool(inwards.any() and not snapshot.narrows.find_lanes(ahead).exist[0])
