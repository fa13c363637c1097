"""Predicts the trajectories of walkers who keep to shortest paths, from their present positions and headings."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.line_of_sight import points_see
from planning.environment.triangulation import Triangulation, point_is_free
from planning.kernel import kernel
from planning.paths.corner_paths import CornerPaths
from planning.paths.geodesic import find_path
from planning.paths.onward_table import OnwardTable, find_onward_legs
from planning.paths.polyline import walk_points
from planning.plane import PITCH_M

_AT_CORNER_M: Final = 1e-6
"""A walker within this distance of a corner has passed it."""


@kernel
def walk_on(
    tracks: Floats,
    velocities: Floats,
    goals: Ints,
    least: Floats,
    tries: Ints,
    times: Floats,
    table: OnwardTable,
    triangles: Triangulation,
    paths: CornerPaths,
) -> Bools:
    """Let each of n walkers take the shortest path to the first of its goals that lies roughly ahead.

    Args:
        tracks: (n, t, 2) float, metres, map frame: the positions at ``times``. If a walker finds a goal, its track is
            overwritten by a prediction that starts at the track's first position.
        velocities: (n, 2) float, m/s: the velocities at the first time; overwritten with those at the last.
        goals: (n, g) int: rows of the table's goals.
        least: (n, g) float: a goal lies ahead if the cosine between heading and path is at least this.
        tries: (n,) int, from 0 to g: how many of its goals each walker tries.
        times: (t,) float, seconds, from 0; t ≥ 2.
        table: the lengths from the corners to the goals.
        triangles: the space in which the walkers can be.
        paths: the paths between the corners of that space.

    Returns:
        (n,) bool: which walkers have found a goal. A walker who stands, or is outside that space, finds none.

    Complexity: O(n g l) for l legs of a position, and a shortest path for each walker who passes a corner.
    """
    found = np.zeros(len(tracks), np.bool_)
    for i in range(len(tracks)):
        x, y = tracks[i, 0, 0], tracks[i, 0, 1]
        u, v = velocities[i, 0], velocities[i, 1]
        speed = math.sqrt(u * u + v * v)
        if tries[i] == 0 or speed == 0.0 or not point_is_free(x, y, triangles):
            continue

        corners, legs = find_onward_legs(x, y, table, triangles, paths)
        for g in range(tries[i]):
            goal = goals[i, g]
            gx, gy = table[0][goal, 0], table[0][goal, 1]
            bx, by = gx, gy
            shortest = math.inf
            for k in range(0 if points_see(x, y, gx, gy, triangles) else len(corners)):
                if legs[k] > _AT_CORNER_M and legs[k] + table[4][corners[k], goal] < shortest:
                    shortest = legs[k] + table[4][corners[k], goal]
                    bx, by = paths[0][corners[k], 1, 0], paths[0][corners[k], 1, 1]
            first = math.sqrt((bx - x) ** 2 + (by - y) ** 2)
            if (bx - x) * u + (by - y) * v <= least[i, g] * speed * first:
                continue

            if first >= speed * times[-1]:  # the usual case: no bend is reached
                path = np.empty((2, 2))
                path[0, 0], path[0, 1] = x, y
                path[1, 0], path[1, 1] = bx, by
            else:
                path = find_path(x, y, gx, gy, triangles, paths)
                if len(path) == 0:
                    break

            places = walk_points(path, speed * times)
            for k in range(2):
                step = places[-1, k] - places[-2, k]
                velocities[i, k] = (step - PITCH_M * round(step / PITCH_M)) / (times[-1] - times[-2])
                for t in range(len(times)):
                    tracks[i, t, k] = places[t, k]
            now = math.sqrt(velocities[i, 0] ** 2 + velocities[i, 1] ** 2)
            for k in range(2):  # a chord across a bend is too short, so restore the speed, or stop at the goal
                velocities[i, k] *= speed / now if now > 0.5 * speed else 0.0
            found[i] = True
            break
    return found
