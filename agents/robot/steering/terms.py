"""The cost terms by which a robot chooses among its *rollouts*: its simulated motions for the next seconds.

The cost of a rollout is the sum of all terms that apply. To add a term, write a function and list it in :data:`TERMS`.
Costs have no unit, and only their ratios count. They are preferences: :mod:`planning.guard` keeps the robot safe.

A rollout has ``STEPS`` steps, and every third step ends a *moment* (:mod:`planning.steering.rollouts`). Many terms are
sums over the moments k, computed in :mod:`planning.steering.costs`. Two sums are used by several terms::

    nearness = Σ_k Σ_others FADING^k * weight * max(wanted_m - distance to the other at k, 0)
    depth    = Σ_{k ≥ STAYS_MOMENT} how deep the robot's centre is inside an area at k, in metres

``haste`` is a factor of at least 1 on the cost of progress. It also multiplies the costs that have to stay above that
cost.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache, reduce
from typing import Final, NamedTuple

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.course import Course
from agents.robot.steering.making_way import STOPS_M
from agents.robot.steering.snapshot import PersonForecast, Snapshot, standing_at
from agents.robot.steering.succession import expect_intention
from planning.arrays import Floats, Ints
from planning.guard.limits import BACKS_M, CRAWL_M_S
from planning.guard.outlines import Margin
from planning.guard.stopping import STANDS_M_S
from planning.guard.tracks import AWAY
from planning.paths.polyline import find_nearest_point, length
from planning.segments import find_clear
from planning.steering.costs import (
    find_entries,
    measure_breaks,
    measure_crashes,
    measure_depths,
    measure_driving,
    measure_facing,
    measure_nearness,
    measure_off_lane,
    measure_stops,
    measure_swerving,
    measure_wall_nearness,
    measure_way_left,
)
from planning.steering.narrows import WALL_SPARE_M
from planning.steering.rollouts import BRISK_S, MOMENT_S, MOMENTS, STEP_S
from planning.steering.routes import Room
from planning.steering.window import interpolate
from planning.world.doorways import PASSES_M, Doors, is_in_door

COST_PER_SECOND_LEFT: Final = 2.25
"""Cost of each second that the robot still has to drive."""

PROGRESS_MOMENTS: Final[Ints] = np.array([2, 5, 7])
"""The moments of a rollout at which the remaining path length counts."""

TO_TURN_M = 1.0
"""A robot without room to turn round has to drive on, turn, and come back. That adds about this distance."""

FACES_AWAY = 1.3
"""The heading error above which a robot has to turn round. The scale runs from 0 (facing the goal) to 2 (facing
away)."""

COST_PER_METRE = 0.1
"""Cost of each metre that the robot drives."""

COST_PER_RADIAN = 0.04
"""Cost of each radian that the robot turns."""

SWERVE_COST = 2.5
"""Cost of *swerving*, which is turning to one side and soon to the other. It is per second of full angular
acceleration."""

SHARP_TURN_COST = 1.0
"""Cost of each second of full angular acceleration into any turn."""

SWERVE_STEPS = 13
"""Number of steps at the start of a rollout in which swerving and sharp turns count."""

MOST_SWERVE: Final = 0.4
"""Swerving counts up to this share of the greatest turning rate. Otherwise a robot would turn the long way round."""

BRISK_COSTS_S: Final = 0.25
"""The turns of a brisk robot (:mod:`planning.steering.rollouts`) cost as if it reached its greatest rate within this
time. Otherwise a Jackal would shun the turns that it needs at doors and in corridors."""

FACING_COST = 0.25
"""An escort's cost when its heading is at right angles to the direction to its goal."""

FACING_MOMENT = 3
"""The moment of a rollout at which an escort's heading is judged."""

WALL_M = 0.1
"""Clearance that a robot wants beyond the guard's margin from walls."""

WALL_COST = 3.0
"""Cost of each metre of missing clearance from walls, for each second."""

CRASH_COST = 12.0
"""Cost of each m/s at which a rollout meets a wall within :data:`SOON_STEPS`."""

LATE_CRASH_COST = 0.3
"""Cost of each m/s at which a rollout meets a wall after :data:`SOON_STEPS`. It is low, because the robot can still
turn."""

SOON_STEPS = 6
"""Number of steps at the start of a rollout in which a crash has its full cost."""

LANE_COST = 10.0
"""Cost of each metre by which a robot is beside its lane, in the mean over a rollout."""

TEAMMATE_M: Final = 0.25
"""The gap wanted between the reserved areas of two robots."""

TEAMMATE_COSTS: Final[Floats] = np.full(MOMENTS, 6.0)
"""Cost of each metre that the gap to a teammate lacks, at each moment."""

RIGHT_OF_WAY_COSTS: Final[Floats] = TEAMMATE_COSTS * np.array([1.0, 0.6, 0.3, 0.1, 0.05, 0.05, 0.05, 0.05])
"""The costs that replace :data:`TEAMMATE_COSTS` for a robot with the right of way. They are lower, because the teammate
will have made way by the later moments."""

THROUGH_TEAMMATE_COST = 1.2
"""Cost of driving into a teammate that stays. It is below the cost of standing still, so that the robot drives up to
the teammate if there is no way round."""

STAYS_STEPS = 15
"""Number of steps at the start of a rollout in which driving into a staying teammate counts."""

PERSON_ZONES: Final = ((0.45, 8.0), (0.95, 0.6))
"""The zones around a person. Each has the gap wanted between the discs of robot and person, in metres, and the cost of
each missing metre at each moment."""

DOORWAY_COST = 4.0
"""A robot should leave some areas at a door free. This is the cost of each metre of depth in them, at each moment."""

STAYS_MOMENT = 3
"""The first moment of a rollout at which being in a door counts as staying there."""

LANE_ROOM_M = 0.15
"""The gap wanted between a robot and the lane on which a person walks through a door."""

IN_DOOR_M = 1.3
"""A robot does not drive through a door while a person who may want to pass is within this distance of it."""

THROUGH_M = 0.5
"""A robot has to drive through a door if its path ends more than this distance beyond the door."""

AT_DOOR_M: Final = 2.5
"""A person within this distance of a door may want to pass it. An escort considers the doors within this distance."""

LEAVING_SHARE = 0.3
"""A person who moves away from the robot at this share of their top speed, or faster, is not waiting for it."""

LEAVES_STEPS = 10
"""Number of steps of a forecast over which a person's motion to or from the robot is measured."""

CAUGHT_COST = 20.0
"""Cost of each metre by which a robot would be too deep in a door to back out."""

LEAVES_DOOR_S = 1.4
"""Time that a robot needs to notice that the person has turned round, and to get from a door's middle out of the
way."""

CORRIDOR_COST = 3.0
"""Cost of each metre by which a robot that bars a corridor would be too near the person to turn round."""

NOTICES_S = 0.5
"""Time that a robot needs to notice that the person has turned round, and to begin its own turn."""

CAUGHT_STEPS: Final = ((12, 0), (-1, 12))
"""Each pair has a step of a rollout, and the step of the person's forecast with which it is compared. The person's step
is earlier, because they may stop while the robot is still driving. Step 12 is about the middle of a rollout."""

ROUTE_STRIDE: Final = 8
"""One in this many points of a route is tested for a narrow place."""

VERY_NEAR_M = 0.7
"""Somebody who may be within this distance is *very near*. A robot that makes room has to drive away from them."""

SETS_OFF_STEPS = 2
"""Number of steps at the start of a rollout that have to lead away from somebody very near."""

REFUSED_COST = 1.0
"""Cost of a rollout that does not lead away from somebody very near. The guard would refuse such a rollout."""

PASSER_BY_ZONES: Final = ((0.35, 4.0),)
"""The zone around a passer-by: the gap wanted between the discs, in metres, and the cost of each missing metre."""

OUT_OF_CONTACT_COST = 3.0
"""Cost of each moment at which no chain of links joins a person to the base station."""

OUT_OF_SIGHT_COST = 1.5
"""Cost of each moment at which no member of the team sees a person."""

CUT_OFF_COST: Final = 0.5
"""Cost of each moment at which no chain of links joins this robot to the base station."""

MATE_CUT_OFF_COST = 1.2
"""Cost of each moment for each teammate that is cut off from the base station. Such a teammate could not follow this
robot. The cost outweighs progress."""

MATE_LEFT_COST = 0.3
"""Replaces :data:`MATE_CUT_OFF_COST` for a first escort. It does not outweigh progress."""

TRUSTED_MOMENT = 4
"""From this moment of a rollout on, a moving escort counts on the robots behind it to keep its link. They see its
intention, and have time to follow."""

WALKS_M = 0.3
"""An escort counts as moving if its wanted position moves by more than this distance during a rollout."""

LAGS_M: Final = 6.0
"""An escort lags if its path to the person's predicted position is longer than this."""

LINK_TERMS: Final = ("chain", "in_sight", "joined")
"""The names of the terms that :func:`price_links` adds."""

_mouths_of: Final = lru_cache(maxsize=16)(Doors.mouths)
_lanes_of: Final = lru_cache(maxsize=16)(Doors.lanes)


class Rollouts(NamedTuple):
    """The c motions that a robot considers, and all that they are judged by."""

    snapshot: Snapshot
    body: SteeredBody
    course: Course
    tracks: Floats
    """(c, STEPS + 1, 5): x, y, heading, speed and turning rate of each rollout at each step."""
    crashes: Floats
    """(c, 2): the speed at which each rollout meets a wall, and the step at which it does; zeros if it meets none."""
    enough_m: Floats
    """The remaining path length that costs nothing, at each of :data:`PROGRESS_MOMENTS`."""
    haste: float
    """The factor of the cost of progress; above 1 for a robot that insists, or has long been held back."""
    turned_rad_s: float
    """The greatest rate of the robot's last turn, which fades with time; positive to the left."""
    is_settled: bool = False
    """Whether the robot escorts somebody who has stayed at one position for some seconds."""


def progress(rollouts: Rollouts) -> Floats:
    """The cost of the time that the robot still has to drive to its goal, or to its position behind the person.

    With ``left_m``, the remaining path length beyond ``enough_m``, averaged over :data:`PROGRESS_MOMENTS`::

        cost = haste * COST_PER_SECOND_LEFT * (left_m - least left_m of all rollouts) / pace_m_s
    """
    left_m = measure_way_left(rollouts.tracks, rollouts.course.ways, PROGRESS_MOMENTS, rollouts.enough_m)
    for row in _find_wedged(rollouts, left_m):
        left_m[row] += TO_TURN_M
    left_m -= left_m[left_m.argmin()]
    return rollouts.haste * COST_PER_SECOND_LEFT / _pace_m_s(rollouts) * left_m


def _find_wedged(rollouts: Rollouts, left_m: Floats) -> list[int]:
    """The indices of the rollouts that end facing away from the goal, without room to turn round.

    This applies only to a robot that is not round and cannot reverse. The robot also has to face away, without room to
    turn, already now. Otherwise the list is empty.
    """
    body = rollouts.body
    course = rollouts.course
    snapshot = rollouts.snapshot
    if body.outline is None or body.dynamics.reverse_m_s:
        return []
    # Driving on would take a robot that yields deeper into the door.
    if snapshot.yielding is not None or interpolate(*course.clearances, *snapshot.position) >= body.wall_m:
        return []
    if measure_facing(rollouts.tracks[:1], course.ways, 0)[0] <= FACES_AWAY or left_m.min() < TO_TURN_M:
        return []

    rows = np.flatnonzero(measure_facing(rollouts.tracks, course.ways, MOMENTS - 1) > FACES_AWAY).tolist()
    return [row for row in rows if interpolate(*course.clearances, *rollouts.tracks[row, -1, :2]) < body.wall_m]


def _pace_m_s(rollouts: Rollouts) -> float:
    """The speed that the robot can reach on its route, the planned path to its goal.

    If progress were judged by the top speed, a robot that has to crawl would gain too little by moving at all.
    """
    body = rollouts.body
    course = rollouts.course
    if body.takes != "velocities":
        return body.top_m_s
    stops_m_s = math.sqrt(body.dynamics.brake_m_s2 * course.length_m)
    return min(max(min(stops_m_s, course.paces_m_s.item(0)), CRAWL_M_S), body.top_m_s)


def driving(rollouts: Rollouts) -> Floats:
    """The cost of moving at all, so that a robot without a reason to move stands.

    The cost grows with both distance and angle::

        cost = COST_PER_METRE * distance driven + COST_PER_RADIAN * angle turned
    """
    return measure_driving(rollouts.tracks, COST_PER_METRE, COST_PER_RADIAN)


def swerving(rollouts: Rollouts) -> Floats | None:
    """The cost of turning sharply, or to one side and soon to the other.

    Without this cost, noisy forecasts make a robot twitch.

    ``both_ways_rad_s`` is the lesser of the greatest turning rates to the left and to the right, and ``gained_rad_s``
    is the sum of all increases of the turning rate::

        cost = (SWERVE_COST * both_ways_rad_s + share * SHARP_TURN_COST * gained_rad_s) / turn_gain_rad_s2

    ``share`` is 1 for an escort. For a robot with a goal it is the speed divided by the top speed, because the robot
    would otherwise put off a sharp turn.

    Nav2's MPPI controller stays smooth by averaging and filtering its rollouts. Here the cheapest rollout is driven as
    it is, so it has to be smooth itself.
    """
    body = rollouts.body
    if body.takes != "velocities":
        return None

    both_ways_rad_s, gained_rad_s = measure_swerving(rollouts.tracks, SWERVE_STEPS, rollouts.turned_rad_s)
    share = 1.0 if rollouts.snapshot.task.escorts else abs(rollouts.snapshot.state.speed_m_s) / body.top_m_s
    turning_rad_s = body.dynamics.turning_rad_s
    both_ways_rad_s = np.minimum(both_ways_rad_s, MOST_SWERVE * turning_rad_s)

    gain_rad_s2 = body.dynamics.turn_gain_rad_s2
    if turning_rad_s <= BRISK_S * gain_rad_s2:
        gain_rad_s2 = max(gain_rad_s2, turning_rad_s / BRISK_COSTS_S)
    return np.asarray((SWERVE_COST * both_ways_rad_s + share * SHARP_TURN_COST * gained_rad_s) / gain_rad_s2)


def facing(rollouts: Rollouts) -> Floats | None:
    """The cost of facing away from the direction to the goal, for a robot that accepts velocity commands.

    With ``turns``, which runs from 0 (towards the goal) to 2 (away from it)::

        escort:            cost = FACING_COST * turns at FACING_MOMENT
        slow other robot:  cost = haste * COST_PER_SECOND_LEFT * time for a quarter turn * turns at the last moment

    So an escort turns while it waits, and is ready when it should go. A robot counts as slow if it only crawls, or if
    its wheels limit its speed in curves. A slow robot makes little progress in a rollout that turns round. Without this
    cost, it would reverse all the way.
    """
    body = rollouts.body
    if body.takes != "velocities":
        return None

    if rollouts.snapshot.task.escorts is None:
        is_brisk = body.top_m_s > CRAWL_M_S and body.dynamics.wheel_m_s == math.inf
        if is_brisk or rollouts.course.length_m < body.top_m_s * MOMENTS * MOMENT_S:
            return None
        quarter_s = 0.5 * math.pi / body.dynamics.turning_rad_s
        turns = measure_facing(rollouts.tracks, rollouts.course.ways, MOMENTS - 1)
        return rollouts.haste * COST_PER_SECOND_LEFT * quarter_s * turns

    return FACING_COST * measure_facing(rollouts.tracks, rollouts.course.ways, FACING_MOMENT)


def near_wall(rollouts: Rollouts) -> Floats:
    """The cost of passing close to walls and obstacles, and of running into them.

    ``lacks`` is the missing clearance, integrated over time, and multiplied by (top speed / the route's speed)::

        cost = WALL_COST * lacks + speed at the crash * (CRASH_COST or LATE_CRASH_COST)

    A robot wants only a little more clearance than its route has. So the cost centres the robot in a door, but does not
    keep it out of the door.
    """
    body = rollouts.body
    course = rollouts.course

    wanted_m = min(body.wall_m + WALL_M, course.narrowest_m + 0.5 * WALL_M)
    if np.count_nonzero(course.inwards[0]):
        wanted_m = min(wanted_m, body.wall_m + WALL_SPARE_M)
    lacks = measure_wall_nearness(rollouts.tracks, course.clearances, Room(body.box, Margin(wanted_m)), WALL_M)
    lacks *= body.top_m_s / course.paces_m_s.item(0)  # progress counts more on a slow route
    return WALL_COST * lacks + measure_crashes(rollouts.crashes, SOON_STEPS, CRASH_COST, LATE_CRASH_COST)


def off_lane(rollouts: Rollouts) -> Floats | None:
    """The cost of being beside a lane, towards the corridor's middle: LANE_COST * mean distance from the lane.

    The term does not apply while a robot turns round. It grows with ``haste`` while a person comes.
    """
    course = rollouts.course
    if not np.count_nonzero(course.inwards):
        return None
    may_turn = rollouts.body.outline is not None and length(course.route) > TO_TURN_M
    if may_turn and measure_facing(rollouts.tracks[:1], course.ways, 0)[0] > 1.0:
        return None

    haste = 1.0 if rollouts.snapshot.yielding is None else rollouts.haste
    return haste * LANE_COST * measure_off_lane(rollouts.tracks, course.route, course.inwards)


def near_teammate(rollouts: Rollouts) -> Floats | None:
    """The cost of the nearness to teammates' intentions. It makes a robot give way to a teammate that wants to pass."""
    mates = rollouts.snapshot.teammates
    if not mates:
        return None
    wanted_m = np.array([rollouts.body.ground_m + one.ground_m + TEAMMATE_M for one in mates])
    weights = np.array([TEAMMATE_COSTS if one.goes_first or one.stands else RIGHT_OF_WAY_COSTS for one in mates])
    return measure_nearness(rollouts.tracks, np.array([one.intention for one in mates]), wanted_m, weights)


def detour(rollouts: Rollouts) -> Floats | None:
    """The cost of driving through a teammate that is not about to move: haste * THROUGH_TEAMMATE_COST.

    So a robot goes round the teammate where it can, however great its haste is.
    """
    position = rollouts.snapshot.position
    ground_m = rollouts.body.ground_m
    discs = []
    for mate in rollouts.snapshot.teammates:
        here, _, soon = mate.intention[:3].tolist()
        if (apart_m := math.dist(position, here)) < 2.5 and math.dist(here, soon) < 0.1:
            discs.append((*here, min(ground_m + mate.ground_m + 0.02, apart_m - 0.02)))
    if not discs:
        return None
    enters = find_entries(rollouts.tracks, STAYS_STEPS, np.array(discs))
    return np.asarray(rollouts.haste * THROUGH_TEAMMATE_COST * enters, dtype=np.float64)


def near_person(rollouts: Rollouts) -> Floats | None:
    """The cost of the nearness to the paths on which a person may walk. So robots move aside when a person turns round.

    The term does not apply to a robot that clears a flight of stairs. That robot keeps to the middle, because beside
    the person it could no longer drive away from them.
    """
    snapshot = rollouts.snapshot
    return (
        None if _is_leaving_flight(snapshot) else _price_nearness(rollouts, snapshot.forecasts.values(), PERSON_ZONES)
    )


def _is_leaving_flight(snapshot: Snapshot) -> bool:
    """Whether the robot is on a flight of stairs that it clears for a person."""
    return snapshot.clearing is not None and snapshot.floor.possible.space.is_on_stairs(snapshot.position)


def in_doorway(rollouts: Rollouts) -> Floats | None:
    """The cost of staying in the lane through a door at which a person stands or approaches: DOORWAY_COST * depth.

    A person who is held up stands still, so no forecast shows that they want to pass.
    """
    snapshot = rollouts.snapshot
    doors = rollouts.snapshot.floor.doors
    if not snapshot.forecasts:
        return None

    # Find the doors that a person may want to pass, except those that the robot can drive through first.
    wanted = []
    for person in snapshot.forecasts.values():
        x, y = person.position.tolist()
        soon = person.likely[LEAVES_STEPS, :2].tolist()
        gains_m = math.dist(soon, snapshot.position) - math.dist((x, y), snapshot.position)
        if gains_m < (walks_m := LEAVING_SHARE * person.top_m_s * LEAVES_STEPS * STEP_S):
            for row, away_m in doors.near((x, y), AT_DOOR_M).items():
                may_pass = gains_m > -walks_m and away_m > IN_DOOR_M
                if not (may_pass and _leads_through(rollouts, row)):
                    wanted.append(row)
    if not wanted:
        return None

    lanes = _lanes_of(doors, rollouts.body.radius_m + LANE_ROOM_M).take(wanted, axis=0)
    return DOORWAY_COST * measure_depths(rollouts.tracks, lanes, STAYS_MOMENT)


def parked_in_door(rollouts: Rollouts) -> Floats | None:
    """The cost of stopping in or near a door, for an escort behind somebody who stays: DOORWAY_COST * depth.

    The leader chooses the positions of all other robots.
    """
    snapshot = rollouts.snapshot
    doors = rollouts.snapshot.floor.doors
    if not snapshot.task.escorts or _moves_m(rollouts) > 0.0:
        return None

    rows = [row for row in doors.near(snapshot.position, AT_DOOR_M) if not _leads_through(rollouts, row)]
    if not rows:
        return None
    mouths = _mouths_of(doors, rollouts.body.radius_m).take(rows, axis=0)
    return DOORWAY_COST * measure_depths(rollouts.tracks, mouths, STAYS_MOMENT)


def _moves_m(rollouts: Rollouts) -> float:
    """How far an escort's wanted position moves during a rollout."""
    enough_m: list[float] = rollouts.enough_m.tolist()
    return max(enough_m) - min(enough_m)


def caught_in_door(rollouts: Rollouts) -> Floats | None:
    """The cost of driving too far into a door to back out, for an escort whose scanner does not look behind.

    ``stops_m`` is how far beyond the door's middle the robot would stop, and ``mouth_m`` is the distance from the
    middle within which it blocks the door. Over the steps at which the person is near enough to return::

        cost = haste * CAUGHT_COST * max(stops_m - (BACKS_M - mouth_m), 0), at the worst step

    So the escort follows through only when the person is far ahead. It can then get out of the door even if the person
    turns round at once. It does not wait for a person who turns aside behind the door, because it would lose sight of
    them.
    """
    snapshot = rollouts.snapshot
    body = rollouts.body
    doors = rollouts.snapshot.floor.doors
    forecast = snapshot.forecasts.get(snapshot.task.escorts or "")
    if not body.backs_m_s or forecast is None or forecast.is_lost or rollouts.is_settled or snapshot.yielding:
        return None

    # Only a door that is near, and too narrow for robot and person together, counts.
    if not (away_m := doors.near(snapshot.position, AT_DOOR_M)):
        return None
    row = min(away_m, key=away_m.__getitem__)
    if doors.widths_m[row] > 2.0 * body.radius_m + PASSES_M:
        return None

    # Use complex positions from the door's middle, with the real axis towards the person's side.
    middle = complex(*doors.middles[row])
    axis = 1.0j * complex(*doors.across[row])
    axis *= math.copysign(1.0, ((complex(*forecast.likely[0, :2]) - middle) / axis).real)
    person = (forecast.likely[:, :2] @ (1.0, 1.0j) - middle) / axis
    mouth_m = _mouths_of(doors, body.radius_m).item(row, 4)
    stops_m = measure_stops(rollouts.tracks, middle.real, middle.imag, axis.real, axis.imag, body.dynamics)
    if stops_m[0, 0] > 0.5 * mouth_m or abs(person[0].imag) > person[0].real:
        return None

    may_return = np.abs(person) < mouth_m + STOPS_M + LEAVES_DOOR_S * forecast.top_m_s
    deepest_m = stops_m[:, may_return].max(axis=1, initial=-math.inf)
    return np.asarray(rollouts.haste * CAUGHT_COST * np.maximum(deepest_m - (BACKS_M - mouth_m), 0.0))


def caught_in_corridor(rollouts: Rollouts) -> Floats | None:
    """The cost of barring a corridor too near the person to turn round, for an escort with a footprint.

    With ``needs_m``, the distance at which the robot can still turn if the person turns round at once::

        cost = CORRIDOR_COST * Σ max(needs_m - distance to the person, 0), over CAUGHT_STEPS where it bars the way

    So the escort closes up only on a lane, or when the person is about to get out of its sight.
    """
    snapshot = rollouts.snapshot
    body = rollouts.body
    forecast = snapshot.forecasts.get(snapshot.task.escorts or "")
    if body.outline is None or forecast is None or forecast.is_lost or snapshot.yielding:
        return None
    if not np.count_nonzero(snapshot.narrows.bars(rollouts.course.route[::ROUTE_STRIDE], WALL_M)):
        return None
    if not snapshot.floor.possible.line_of_sight(snapshot.position, forecast.likely[-1, :2]):
        return None

    needs_m = STOPS_M + forecast.top_m_s * (NOTICES_S + math.pi / body.dynamics.turning_rad_s)
    mouths = _mouths_of(snapshot.floor.doors, body.radius_m)
    costs = np.zeros(len(rollouts.tracks))
    for own_step, its_step in CAUGHT_STEPS:
        places = rollouts.tracks[:, own_step, :2].copy()
        lacks_m = np.maximum(needs_m - np.hypot(*(places - forecast.likely[its_step, :2]).T), 0.0)
        lacks_m *= find_clear(places, mouths, 0.0)  # caught_in_door() judges doors
        lacks_m[lacks_m > 0.0] *= snapshot.narrows.bars(places[lacks_m > 0.0])
        costs += CORRIDOR_COST * lacks_m
    return costs


def behind_door(rollouts: Rollouts) -> Floats | None:
    """The cost of closing up to a teammate that is slow at a door or in a narrow corridor: DOORWAY_COST * depth.

    The area to leave free reaches ``BACKS_M`` beyond the teammate. A robot with a footprint may have to back out of a
    door. In a narrow corridor, it may have to turn round, and then needs a run-up to its lane. Any robot crawls at a
    door's mouth while a person is hidden, who may come back and has to get past both.
    """
    snapshot = rollouts.snapshot
    body = rollouts.body
    if not snapshot.forecasts:
        return None

    is_hidden = any(one.is_lost for one in snapshot.forecasts.values())
    mouths = _mouths_of(snapshot.floor.doors, body.radius_m)
    discs = []
    for mate in (one for one in snapshot.teammates if one.goes_first):
        x, y = mate.position
        is_slow = math.dist((x, y), mate.intention[-1].tolist()) < BACKS_M
        is_tight = body.outline is not None and (is_slow or mate.is_slowed)
        needs_run_up = is_tight and snapshot.narrows.find_lanes((x, y)).exist[0]
        may_back_out = is_slow and body.outline is not None and is_in_door(snapshot.floor.possible, (x, y))
        crawls = is_hidden and (is_slow or mate.is_slowed) and not find_clear(mate.intention, mouths, 0.0).all()
        if may_back_out or needs_run_up or crawls:
            discs.append((x, y, x, y, body.ground_m + mate.ground_m + BACKS_M))
    return DOORWAY_COST * measure_depths(rollouts.tracks, np.array(discs), STAYS_MOMENT) if discs else None


def _leads_through(rollouts: Rollouts, row: int) -> bool:
    """Whether a robot has to drive through the door in this row, and well beyond it."""
    course = rollouts.course
    doors = rollouts.snapshot.floor.doors
    left_m = course.length_m - rollouts.enough_m.item(0)
    if left_m <= THROUGH_M:
        return False

    nearest, away_m = find_nearest_point(course.route, doors.middles.item(row, 0), doors.middles.item(row, 1))
    return away_m < 0.5 * doors.widths_m.item(row) and left_m - length(course.route[: nearest + 1]) > THROUGH_M


def past_person(rollouts: Rollouts) -> Floats | None:
    """The cost of a start that does not lead away from somebody very near: haste * REFUSED_COST.

    The term applies to a robot that drives to a bay. The guard would refuse such a start. So the robot first turns on
    the spot.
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
    return np.where(is_refused, rollouts.haste * REFUSED_COST, 0.0)


def near_passer_by(rollouts: Rollouts) -> Floats | None:
    """The cost of the nearness to a passer-by's path. So a robot keeps its distance, and the guard need not stop it."""
    return _price_nearness(rollouts, rollouts.snapshot.passers_by, PASSER_BY_ZONES)


def _price_nearness(
    rollouts: Rollouts, forecasts: Iterable[PersonForecast], prices: Sequence[tuple[float, float]]
) -> Floats | None:
    """The nearness (c,) to forecast paths, averaged over each forecast's paths; None without forecasts.

    ``prices`` has the wanted gap, in metres, and the weight of each zone around a person.
    """
    costs = []
    for forecast in forecasts:
        for room_m, weight in prices:
            zone = _list_zone(len(forecast.paths), rollouts.body.radius_m + forecast.radius_m + room_m, weight)
            costs.append(measure_nearness(rollouts.tracks, forecast.paths, *zone))
    return reduce(np.add, costs) if costs else None


@lru_cache(maxsize=64)
def _list_zone(paths: int, wanted_m: float, weight: float) -> tuple[Floats, Floats]:
    """The wanted distances (paths,) and the weights (paths, MOMENTS) of one zone around each of a forecast's paths."""
    return np.full(paths, wanted_m), np.full((paths, MOMENTS), weight / paths)


TERMS: Final[tuple[Callable[[Rollouts], Floats | None], ...]] = (
    progress,
    driving,
    swerving,
    facing,
    near_wall,
    off_lane,
    near_teammate,
    detour,
    near_person,
    in_doorway,
    parked_in_door,
    caught_in_door,
    caught_in_corridor,
    behind_door,
    past_person,
    near_passer_by,
)
"""The cost terms, except those of links. Each returns the cost (c,) of every rollout, or None if it does not apply."""

TERM_NAMES: Final = (*(term.__name__ for term in TERMS), *LINK_TERMS)


def price(rollouts: Rollouts, exact: int, cheapest: int) -> Floats:
    """The costs (t, c) of the rollouts, with a row for each of :data:`TERM_NAMES`; zero where a term does not apply.

    Lines of sight are slow to compute, so the costs of links come last. They are exact for the first ``exact``
    rollouts. Among the other rollouts, they are exact for the best ones, whose number is ``cheapest``. For the rest
    they may be infinite. A robot that clears a flight of stairs has no costs of links, because it would otherwise wait
    in a bend to keep sight of the person.
    """
    costs = np.zeros((len(TERM_NAMES), len(rollouts.tracks)))
    for row, term in enumerate(TERMS):
        if (cost := term(rollouts)) is not None:
            costs[row] = cost
    if rollouts.snapshot.task.ignores_links or _is_leaving_flight(rollouts.snapshot):
        return costs

    so_far = costs.sum(axis=0)
    so_far[:exact] = -np.inf
    costs[len(TERMS) :] = price_links(rollouts, so_far, cheapest).T
    return costs


def _has_to_catch_up(rollouts: Rollouts) -> bool:
    """Whether a first escort lags, and needs its sight of the person only to measure ranges.

    Such an escort keeps only its own link. Otherwise it would stay wherever it sees far along a corridor, and never
    drive through the shadow of a cabinet.
    """
    floor = rollouts.snapshot.floor
    task = rollouts.snapshot.task
    is_for_ranges = floor.team_links.radio is not None and floor.person_links.radio is None
    return is_for_ranges and not task.behind and rollouts.course.length_m > LAGS_M


def price_links(rollouts: Rollouts, so_far: Floats, cheapest: int) -> Floats:
    """The costs (c, 3) of :data:`LINK_TERMS`, given the teammates' intentions.

    Each is a sum over the moments k, weighted by FADING^k::

        chain    = OUT_OF_CONTACT_COST * share of each person's paths that no chain joins to the base station
        in_sight = OUT_OF_SIGHT_COST * share of each person's paths that no member sees
        joined   = sum of the weights of the robots that are cut off from the base station

    So a relay leaves only when other robots keep the chain, and an escort takes a corner on the line that keeps sight.
    A robot that has no forecast of a person treats that person's first escort as the end of the chain.
    """
    snapshot = rollouts.snapshot
    mates = snapshot.teammates
    forecasts = snapshot.forecasts
    floor = snapshot.floor
    members = np.array([standing_at(snapshot.base), *(expect_intention(one, snapshot, rollouts.body) for one in mates)])

    # The weights are the costs of being cut off: for the base station, for each teammate, and for this robot.
    ends = (
        mate.task is not None and not mate.task.behind and mate.task.escorts not in (None, *forecasts) for mate in mates
    )
    task = snapshot.task
    each_mate = MATE_LEFT_COST if task.escorts and not task.behind else MATE_CUT_OFF_COST
    # An escort that is cut off still ranges its person, and the others can find both.
    own = 0.0 if snapshot.may_part and task.escorts and not task.behind else CUT_OFF_COST
    weights = [0.0, *(OUT_OF_CONTACT_COST if is_end else each_mate for is_end in ends), own]
    if task.escorts and task.escorts in forecasts and _has_to_catch_up(rollouts):
        is_seen = floor.person_links.direct(np.array(snapshot.position), forecasts[task.escorts].paths[:, 0])
        weights[-1] += OUT_OF_CONTACT_COST * float(np.mean(is_seen))
        forecasts = {name: one for name, one in forecasts.items() if name != task.escorts}

    paths = np.concatenate([np.empty((0, MOMENTS, 2)), *(one.paths for one in forecasts.values())])
    chances = np.array([1.0 / len(one.paths) for one in forecasts.values() for _ in range(len(one.paths))])
    trusted = TRUSTED_MOMENT if _moves_m(rollouts) > WALKS_M else MOMENTS
    return measure_breaks(
        rollouts.tracks,
        so_far,
        members,
        paths,
        chances,
        np.array([*weights, OUT_OF_CONTACT_COST, OUT_OF_SIGHT_COST]),
        floor.mate_links.tables,
        floor.team_links.tables,
        floor.person_links.tables,
        cheapest,
        trusted,
    )
