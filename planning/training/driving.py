"""Moves kinematic robots along their shortest paths, and slows them for the reasons for which real robots slow down.

A robot never leaves its path, so it never touches a wall. It keeps its limits of speed, acceleration and turning. It
also drives only so fast that it could stop before three things, as the guard requires of a real robot:

- The person whom it sees, even if they turn round. The robot may come to a standstill for them.
- The next bend of its path, if a hidden person may come round it. The robot may always crawl. Once the person has had
  the time to walk on, it only slows to a creep at the bend itself (:mod:`agents.robot.perception.hidden_person`).
- A teammate ahead. So robots queue. A robot may always crawl, also through a teammate, so no queue jams. The crawl
  stands for the time in which real robots get past each other.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment.triangulation import Triangulation
from planning.guard.tracks import AWAY, approach_m
from planning.kernel import borrowing, kernel
from planning.paths.corner_paths import CornerPaths
from planning.paths.geodesic import GeodesicMap, find_path

TICK_S: Final = 0.1
"""Greatest time between two changes of a robot's speed and heading."""

HALVINGS: Final = 7
"""Steps of the bisection that finds a permitted speed."""

ARRIVED_M: Final = 1e-6
"""A robot rests at its goal if less than this distance is left."""


class Limits(NamedTuple):
    """What limits the motion of one robot. The kernels take the limits of a team as the rows of an array."""

    top_m_s: float
    gain_m_s2: float
    """Acceleration; infinite for a robot that changes its speed at once."""
    brake_m_s2: float
    """Deceleration; infinite for such a robot too."""
    turning_rad_s: float
    """Infinite for a robot that drives in any direction."""
    unaware_s: float
    """Longest time from a command until the robot brakes."""
    ground_m: float
    """Radius of the area that the robot reserves around its centre."""
    touch_m: float
    """Distance between the centres at which the robot may touch the person."""
    person_m_s: float
    """The person's top speed."""
    ranging_s: float
    """Time between two ranges. The robot learns this late that the person has turned round."""
    crawl_m_s: float
    creep_m_s: float
    wait_s: float
    """Time after which a hidden person may have walked on."""


TOP, GAIN, BRAKE, TURNING, UNAWARE, GROUND, TOUCH, PERSON_TOP, RANGING, CRAWL, CREEP, WAIT = range(len(Limits._fields))


class PersonState(NamedTuple):
    """The person of one team when the robots set off. The kernels take b of them as the rows of an array."""

    x_m: float
    y_m: float
    east_m_s: float
    north_m_s: float
    located_x_m: float
    located_y_m: float
    """Where the team has last located the person. A robot that does not see the person knows nothing else of them."""
    hidden_s: float
    """Time since then; infinite if the team has never located the person."""


X, Y, EAST, NORTH, LOCATED_X, LOCATED_Y, HIDDEN = range(len(PersonState._fields))


def drive_teams(
    geodesics: GeodesicMap,
    limits: Floats,
    positions: Floats,
    motions: Floats,
    persons: Floats,
    sees_person: Bools,
    goals: Floats,
    from_s: float,
    until_s: float,
) -> Floats:
    """Drive b teams of k robots towards their goals for some time. Returns the metres (b,) that each team has driven.

    The teams have the same map and limits, and never meet. Positions are metres in the map frame.

    Args:
        geodesics: shortest paths of the robots' centres.
        limits: the :class:`Limits` of each robot, as k rows.
        positions: (b, k, 2): where the robots are, in the free space of ``geodesics``. It is changed in place.
        motions: (b, k, 2): their speeds in m/s and headings in radians. It is changed in place.
        persons: the :class:`PersonState` of each team, as b rows.
        sees_person: (b, k): which robots see their person.
        goals: (b, k, 2), in free space.
        from_s: when the drive begins, counted from the moment of ``persons``.
        until_s: when it ends.
    """
    tables = geodesics.environment.triangles, geodesics.paths
    driven_m: Floats = _drive_each(limits, positions, motions, persons, sees_person, goals, from_s, until_s, *tables)
    return driven_m


@kernel
def _drive_each(
    limits: Floats,
    positions: Floats,
    motions: Floats,
    persons: Floats,
    sees_person: Bools,
    goals: Floats,
    from_s: float,
    until_s: float,
    triangles: Triangulation,
    paths: CornerPaths,
) -> Floats:
    driven_m = np.empty(len(positions))
    for i in range(len(positions)):
        driven_m[i] = _drive(
            limits, positions[i], motions[i], persons[i], sees_person[i], goals[i], from_s, until_s, triangles, paths
        )
    return driven_m


@kernel
def _drive(
    limits: Floats,
    positions: Floats,
    motions: Floats,
    person: Floats,
    sees_person: Bools,
    goals: Floats,
    from_s: float,
    until_s: float,
    triangles: Triangulation,
    paths: CornerPaths,
) -> float:
    """Drive one team."""
    ticks = math.ceil((until_s - from_s) / TICK_S - 1e-9)
    tick_s = (until_s - from_s) / max(ticks, 1)
    count = len(positions)

    routes = [
        find_path(positions[row, 0], positions[row, 1], goals[row, 0], goals[row, 1], triangles, paths)
        for row in range(count)
    ]
    along_m = np.zeros(count)
    left_m = np.zeros(count)
    for row, path in enumerate(routes):
        for leg in range(1, len(path)):
            left_m[row] += math.hypot(path[leg, 0] - path[leg - 1, 0], path[leg, 1] - path[leg - 1, 1])

    for tick in range(ticks):
        time_s = from_s + tick * tick_s
        for row in range(count):
            if left_m[row] < ARRIVED_M:
                motions[row, 0] = 0.0
                continue

            # Turn towards the path, and choose a speed from which the robot can still stop at its goal.
            own = limits[row]
            path = routes[row]
            x, y, course_rad, leg = _follow(path, along_m[row])
            off_rad = (course_rad - motions[row, 1] + math.pi) % (2.0 * math.pi) - math.pi
            turn_rad = min(max(off_rad, -own[TURNING] * tick_s), own[TURNING] * tick_s)
            facing = max(math.cos(off_rad - turn_rad), 0.0)
            braking_m_s = math.sqrt(2.0 * own[BRAKE] * left_m[row])
            speed_m_s = min(facing * own[TOP], motions[row, 0] + own[GAIN] * tick_s, braking_m_s)

            speed_m_s = _queue(speed_m_s, row, course_rad, limits, positions)
            if sees_person[row]:
                speed_m_s = _give_way(speed_m_s, own, x, y, course_rad, person, time_s)
            elif leg < len(path) - 1:
                speed_m_s = _approach_corner(speed_m_s, own, x, y, path[leg, 0], path[leg, 1], person, time_s)

            step_m = min(speed_m_s * tick_s, left_m[row])
            along_m[row] += step_m
            left_m[row] -= step_m
            positions[row, 0], positions[row, 1], _, _ = _follow(path, along_m[row])
            motions[row, 0] = speed_m_s
            motions[row, 1] += turn_rad
    return float(along_m.sum())


@borrowing
@kernel
def _queue(speed_m_s: float, row: int, course_rad: float, limits: Floats, positions: Floats) -> float:
    """Lower the speed of the robot in ``row`` for the teammates ahead of it."""
    own = limits[row]
    crawl_m_s: float = min(speed_m_s, own[CRAWL])
    for mate in range(len(positions)):
        if mate == row:
            continue
        east_m = positions[mate, 0] - positions[row, 0]
        north_m = positions[mate, 1] - positions[row, 1]
        ahead_m, aside_m = _turn_into(course_rad, east_m, north_m)
        if ahead_m > 0.0 or (east_m == north_m == 0.0 and mate < row):
            apart_m = own[GROUND] + limits[mate, GROUND]
            speed_m_s = _permit(speed_m_s, own, ahead_m, aside_m, apart_m, 0.0, 0.0)
    return max(speed_m_s, crawl_m_s)


@borrowing
@kernel
def _give_way(
    speed_m_s: float, own: Floats, x: float, y: float, course_rad: float, person: Floats, time_s: float
) -> float:
    """Lower the speed of a robot at (x, y) for the person whom it sees."""
    east_m = person[X] + time_s * person[EAST] - x
    north_m = person[Y] + time_s * person[NORTH] - y
    gap_m = max(math.hypot(east_m, north_m), 1e-9)
    ahead_m, aside_m = _turn_into(course_rad, east_m, north_m)
    if ahead_m < AWAY * gap_m:
        return speed_m_s

    away_m_s = (east_m * person[EAST] + north_m * person[NORTH]) / gap_m
    return _permit(speed_m_s, own, ahead_m, aside_m, own[TOUCH], away_m_s, own[PERSON_TOP])


@borrowing
@kernel
def _approach_corner(
    speed_m_s: float, own: Floats, x: float, y: float, bend_x: float, bend_y: float, person: Floats, time_s: float
) -> float:
    """Lower the speed of a robot at (x, y) for a person who may be behind the next bend of its path."""
    hidden_s = person[HIDDEN] + time_s
    located_m = math.hypot(person[LOCATED_X] - bend_x, person[LOCATED_Y] - bend_y)
    ahead_m = math.hypot(bend_x - x, bend_y - y) + max(located_m - own[PERSON_TOP] * hidden_s, 0.0)

    if own[WAIT] <= hidden_s < math.inf:
        least_m_s: float = own[CREEP]
        coming_m_s = 0.0
    else:
        least_m_s = own[CRAWL]
        coming_m_s = own[PERSON_TOP]
    permitted_m_s = _permit(speed_m_s, own, ahead_m, 0.0, own[TOUCH], -coming_m_s, coming_m_s)
    return max(permitted_m_s, min(speed_m_s, least_m_s))


@borrowing
@kernel
def _permit(
    wished_m_s: float, own: Floats, ahead_m: float, aside_m: float, touch_m: float, away_m_s: float, top_m_s: float
) -> float:
    """The greatest speed up to ``wished_m_s`` from which a robot stops before somebody comes within ``touch_m``.

    They are ``ahead_m`` ahead of the robot and ``aside_m`` beside its course. They move away at ``away_m_s``, and may
    turn round and come at ``top_m_s``.
    """
    low_m_s = 0.0
    high_m_s = wished_m_s
    tried_m_s = wished_m_s
    for _ in range(1 + HALVINGS):
        brakes_s = tried_m_s / own[BRAKE]
        stopping_m = tried_m_s * (own[UNAWARE] + 0.5 * brakes_s)
        needed_m = touch_m + approach_m(away_m_s, top_m_s, own[RANGING] + own[UNAWARE] + brakes_s)
        if max(ahead_m - stopping_m, 0.0) ** 2 + aside_m**2 < needed_m**2:
            high_m_s = tried_m_s
        elif tried_m_s == wished_m_s:
            return wished_m_s
        else:
            low_m_s = tried_m_s
        tried_m_s = 0.5 * (low_m_s + high_m_s)
    return low_m_s


@kernel
def _turn_into(course_rad: float, east_m: float, north_m: float) -> tuple[float, float]:
    """The parts of an offset that lie ahead on a course, and to its left."""
    cos = math.cos(course_rad)
    sin = math.sin(course_rad)
    return east_m * cos + north_m * sin, north_m * cos - east_m * sin


@borrowing
@kernel
def _follow(path: Floats, along_m: float) -> tuple[float, float, float, int]:
    """The position on a path (m, 2) after some distance, the direction there in radians, and the next point's index."""
    leg = 1
    while True:
        across_x, across_y = path[leg, 0] - path[leg - 1, 0], path[leg, 1] - path[leg - 1, 1]
        length_m = math.hypot(across_x, across_y)
        if along_m < length_m or leg == len(path) - 1:
            share = min(along_m / max(length_m, 1e-12), 1.0)
            x = path[leg - 1, 0] + share * across_x
            return x, path[leg - 1, 1] + share * across_y, math.atan2(across_y, across_x), leg
        along_m -= length_m
        leg += 1
