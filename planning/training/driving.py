"""Moves kinematic robots along their shortest paths, within their limits of speed, acceleration and turning.

A robot never leaves its path, so it never touches a wall. A robot that does not face along its path turns first, and
drives slowly meanwhile. Robots pass through each other.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.environment.triangulation import Triangulation
from planning.kernel import kernel
from planning.paths.corner_paths import CornerPaths
from planning.paths.geodesic import GeodesicMap, find_path

TICK_S: Final = 0.1
"""Greatest time between two changes of a robot's speed and heading."""


def drive_teams(
    geodesics: GeodesicMap,
    limits: Floats,
    positions: Floats,
    motions: Floats,
    goals: Floats,
    duration_s: float,
    persons: Floats,
    keeps_m: Floats,
) -> Floats:
    """Drive b teams of k robots towards their goals for some time. Returns the metres (b,) that each team has driven.

    The teams have the same map and limits, and never meet. Positions are metres in the map frame.

    Args:
        geodesics: shortest paths of the robots' centres.
        limits: (k, 3): each robot's top speed in m/s, acceleration in m/s², and turning rate in rad/s. The last two may
            be infinite.
        positions: (b, k, 2): where the robots are, in the free space of ``geodesics``. It is changed in place.
        motions: (b, k, 2): their speeds in m/s and headings in radians. It is changed in place.
        goals: (b, k, 2), in free space.
        duration_s: the time for which they drive.
        persons: (b, 2): where each team's person is.
        keeps_m: (b, k): a robot stops if it would come nearer to the person than this.
    """
    tables = geodesics.environment.triangles, geodesics.paths
    driven_m: Floats = _drive_each(positions, motions, limits, goals, duration_s, persons, keeps_m, *tables)
    return driven_m


@kernel
def _drive_each(
    positions: Floats,
    motions: Floats,
    limits: Floats,
    goals: Floats,
    duration_s: float,
    persons: Floats,
    keeps_m: Floats,
    triangles: Triangulation,
    paths: CornerPaths,
) -> Floats:
    driven_m = np.empty(len(positions))
    for i in range(len(positions)):
        driven_m[i] = _drive(
            positions[i], motions[i], limits, goals[i], duration_s, persons[i], keeps_m[i], triangles, paths
        )
    return driven_m


@kernel
def _drive(
    positions: Floats,
    motions: Floats,
    limits: Floats,
    goals: Floats,
    duration_s: float,
    person: Floats,
    keeps_m: Floats,
    triangles: Triangulation,
    paths: CornerPaths,
) -> float:
    """Drive one team. All rules of the robots' motion are here."""
    ticks = math.ceil(duration_s / TICK_S - 1e-9)
    tick_s = duration_s / max(ticks, 1)
    driven_m = 0.0

    for row in range(len(positions)):
        path = find_path(positions[row, 0], positions[row, 1], goals[row, 0], goals[row, 1], triangles, paths)
        length_m = 0.0
        for leg in range(1, len(path)):
            length_m += math.hypot(path[leg, 0] - path[leg - 1, 0], path[leg, 1] - path[leg - 1, 1])

        along_m = 0.0
        for _ in range(ticks):
            if length_m - along_m < 1e-6:
                motions[row, 0] = 0.0
                break

            # Turn towards the path, and choose a speed from which the robot can still stop at its goal.
            x, y, course_rad = _follow(path, along_m)
            off_rad = (course_rad - motions[row, 1] + math.pi) % (2.0 * math.pi) - math.pi
            turn_rad = min(max(off_rad, -limits[row, 2] * tick_s), limits[row, 2] * tick_s)
            motions[row, 1] += turn_rad
            facing = max(math.cos(off_rad - turn_rad), 0.0)
            braking_m_s = math.sqrt(2.0 * limits[row, 1] * (length_m - along_m))
            speed_m_s = min(facing * limits[row, 0], motions[row, 0] + limits[row, 1] * tick_s, braking_m_s)

            step_m = min(speed_m_s * tick_s, length_m - along_m)
            next_x, next_y, _ = _follow(path, along_m + step_m)
            away_m = math.hypot(next_x - person[0], next_y - person[1])
            if away_m < min(keeps_m[row], math.hypot(x - person[0], y - person[1])):
                motions[row, 0] = 0.0
                break

            motions[row, 0] = speed_m_s
            positions[row, 0], positions[row, 1] = next_x, next_y
            along_m += step_m
        driven_m += along_m
    return driven_m


@kernel
def _follow(path: Floats, along_m: float) -> tuple[float, float, float]:
    """The position on a path (m, 2) after some distance, and the direction of the path there in radians."""
    leg = 1
    while True:
        across_x, across_y = path[leg, 0] - path[leg - 1, 0], path[leg, 1] - path[leg - 1, 1]
        length_m = math.hypot(across_x, across_y)
        if along_m < length_m or leg == len(path) - 1:
            share = min(along_m / max(length_m, 1e-12), 1.0)
            x = path[leg - 1, 0] + share * across_x
            return x, path[leg - 1, 1] + share * across_y, math.atan2(across_y, across_x)
        along_m -= length_m
        leg += 1
