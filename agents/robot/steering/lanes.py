"""Moves a robot's route onto the *lanes* of narrow corridors, and leads the robot off a lane when it has to turn.

A lane runs along one wall, so that a person can pass (:mod:`planning.steering.narrows`). A *route* is a robot's path
as evenly spaced points (:mod:`agents.robot.steering.course`). Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.snapshot import Snapshot
from planning.arrays import Bools, Floats
from planning.paths.polyline import length, walk
from planning.segments import distance_to_capsules, find_clear
from planning.steering.narrows import LANE_SPARE_M, WALL_SPARE_M, Lanes
from planning.world.doorways import is_in_door

KNOT_POINTS: Final = 5
"""The corridor is measured at one in this many points of a route."""

ACROSS_SHARE: Final = 0.35
"""A route runs along a lane while the sine of the angle between them is below this value."""

SHORT_M: Final = 1.0
"""A shorter route has no clear direction."""

CHANGE_SLOPE: Final = 0.3
"""A route gets this much nearer to its lane with each metre, or farther from it. At a steeper angle, the front corner
of a robot with a footprint would be at the wall first."""

LEAVES_M: Final = 1.0
"""Greatest distance that a robot with a footprint drives ahead to get from a wall to where it can turn."""

TURNS_FROM_M: Final = 1.5
"""The guard lets a robot with a footprint turn only this far from a person."""

_SHARES: Final = np.linspace(0.0, 1.0, 7)[:, None]

_AHEAD_M: Final = np.outer(np.exp(1.0j * np.radians(sorted(range(-24, 25, 4), key=abs))), (0.6, LEAVES_M)).ravel()
"""The places at which such a robot may turn, as complex numbers in its own frame."""


def keep_to_lanes(route: Floats, snapshot: Snapshot, body: SteeredBody, obstacles: Floats) -> tuple[Floats, Floats]:
    """Move a route (r, 2) onto the lanes along which it runs.

    Args:
        route: keeps away from both walls.
        snapshot: of the robot.
        body: of the robot.
        obstacles: (o, 5): discs around the standing robots and persons.

    Returns:
        The new route, and at each of its points the unit vector from the lane to the middle, (r, 2). That vector is
        zero where the route is not on a lane.
    """
    knots = snapshot.narrows.find_lanes(route[::KNOT_POINTS])
    if not np.count_nonzero(knots.exist) or snapshot.floor.possible.space.is_on_stairs(snapshot.position):
        return route, np.zeros(route.shape)

    rows = np.arange(len(route))
    nearest = np.minimum((rows + KNOT_POINTS // 2) // KNOT_POINTS, len(knots.places) - 1)
    lanes = Lanes._make(column[nearest] for column in knots)
    off_m = ((route - lanes.places) * lanes.inwards).sum(axis=1)
    along_m = np.append(0.0, np.hypot(*np.diff(route, axis=0).T).cumsum())

    # The route changes over before each point at which it cannot keep to the lane.
    is_off = ~lanes.exist | _find_turning_off(route, lanes) | _find_overtaking(route, lanes, snapshot, body, obstacles)
    on_lanes = route - off_m[:, None] * lanes.inwards
    is_off |= _find_obstructed(on_lanes, snapshot)
    is_off[-1] |= not snapshot.task.escorts and _may_park_at(route[-1], on_lanes[-1], snapshot)
    from_off_m = np.abs(along_m[:, None] - along_m[is_off]).min(axis=1, initial=math.inf)
    moves_m = np.sign(off_m) * np.minimum(np.abs(off_m), CHANGE_SLOPE * from_off_m)
    is_on = ~is_off & (moves_m == off_m)

    # A robot with a footprint pulls over from where it is.
    if body.outline is not None and lanes.exist[0]:
        own_m = float((snapshot.position - lanes.places[0]) @ lanes.inwards[0])
        moves_m = np.where(is_off, 0.0, np.minimum(moves_m, off_m - np.maximum(own_m - CHANGE_SLOPE * along_m, 0.0)))
    return route - moves_m[:, None] * lanes.inwards, lanes.inwards * is_on[:, None]


def _find_turning_off(route: Floats, lanes: Lanes) -> Bools:
    """At which points (r,) a route runs across its lane."""
    rows = np.arange(len(route))
    ahead = route[np.minimum(rows + KNOT_POINTS, rows[-1])] - route[np.maximum(rows - KNOT_POINTS, 0)]
    across_m = np.abs((ahead * lanes.inwards).sum(axis=1))
    return np.asarray((across_m > ACROSS_SHARE * np.hypot(*ahead.T)) & (length(route) > SHORT_M))


def _find_overtaking(route: Floats, lanes: Lanes, snapshot: Snapshot, body: SteeredBody, obstacles: Floats) -> Bools:
    """At which points (r,) a route leads past somebody who stands, in a corridor that has room for two robots.

    The escorts behind the first keep their order, and so pass nobody.
    """
    is_beside = ~find_clear(route, obstacles, 0.0)
    passes = not snapshot.task.behind and not is_beside[-1]
    return np.asarray(is_beside & passes & (lanes.widths_m >= 2.0 * (body.wall_m + body.ground_m)))


def _find_obstructed(places: Floats, snapshot: Snapshot) -> Bools:
    """At which places (r, 2) of a lane something stands that the map does not show."""
    unmapped = np.concatenate([snapshot.things, snapshot.silent])
    return ~find_clear(places, unmapped, snapshot.narrows.flank_m - 2.0 * WALL_SPARE_M)


def _may_park_at(goal: Floats, on_lane: Floats, snapshot: Snapshot) -> bool:
    """Whether a robot parks at its goal (2,), and not on the lane beside it.

    It does so if it bars nobody there, or if the lane lacks a link. It then pulls over only when somebody comes.
    """
    if not snapshot.narrows.bars(goal, LANE_SPARE_M)[0]:
        return True
    if snapshot.task.ignores_links or snapshot.yielding is not None:
        return False
    members = np.array([snapshot.base, *(one.intention[-1] for one in snapshot.teammates)])
    links = snapshot.floor.team_links
    return bool(np.any(np.greater(links.direct(goal, members), links.direct(on_lane, members))))


def has_room_to_turn(position: Floats, snapshot: Snapshot, body: SteeredBody, spare_m: float = 0.0) -> bool:
    """Whether the robot can turn on the spot at a position (2,), with some room to spare."""
    room_m = distance_to_capsules(position[0], position[1], snapshot.narrows.walls)
    return body.outline is None or room_m >= body.wall_m + spare_m


def leave_wall(path: Floats, snapshot: Snapshot, body: SteeredBody) -> Floats | None:
    """A path (k, 2) ahead to a place with more room, for a robot at a wall that has to turn round for a path (m, 2).

    The result is None if the robot need not turn round, can do so where it is, is in a door, or has to let a person
    get away first.
    """
    if body.outline is None or length(path) < 0.5 * LEAVES_M:
        return None
    position = np.array(snapshot.position)
    if has_room_to_turn(position, snapshot, body, WALL_SPARE_M):
        return None
    heading = np.array([math.cos(snapshot.state.heading_rad), math.sin(snapshot.state.heading_rad)])
    if (walk(path, np.array([0.5 * LEAVES_M]))[0] - path[0]) @ heading > 0.0:
        return None
    if is_in_door(snapshot.floor.possible, snapshot.position) or _is_person_behind(position, heading, snapshot):
        return None

    # Of the places ahead with most room, take the one that is straightest ahead.
    arms = _AHEAD_M * complex(*heading)
    ends = position + np.column_stack([arms.real, arms.imag])
    rooms_m = np.array([distance_to_capsules(x, y, snapshot.narrows.walls) for x, y in ends.tolist()])
    rooms_m = np.where(snapshot.floor.possible.line_of_sight(position, ends), rooms_m, 0.0)
    end = ends[np.minimum(rooms_m, body.clear_m + LANE_SPARE_M).round(2).argmax()]
    if not has_room_to_turn(end, snapshot, body, WALL_SPARE_M):
        return None

    # The path is a parabola that sets off at a small angle. A sharper turn would swing the robot's rear at the wall.
    ahead = heading * ((end - position) @ heading)
    return np.asarray(position + _SHARES * ahead + 0.5 * (_SHARES + _SHARES**2) * (end - position - ahead))


def _is_person_behind(position: Floats, heading: Floats, snapshot: Snapshot) -> bool:
    """Whether a person is close behind the robot. It could then only drive along the wall, and use up its run-up."""
    arms = [forecast.likely[0, :2] - position for forecast in snapshot.forecasts.values() if not forecast.is_lost]
    return any(arm @ heading < 0.0 and np.hypot(*arm) < TURNS_FROM_M for arm in arms)
