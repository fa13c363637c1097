"""Finds a robot's blind corners: the corners round which an unseen person has to come."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Floats
from planning.environment.line_of_sight import sees_from
from planning.environment.triangulation import Triangulation, find_triangle
from planning.kernel import borrowing, callee, kernel
from planning.paths.legs import is_tangent


@kernel
def find_blind_corners(x: float, y: float, reach_m: float, corners: Floats, triangles: Triangulation) -> Floats:
    """Return the reflex vertices (n, 2) within reach that a position sees, and that hide something from it.

    Every shortest path from the position to a hidden one bends first at such a vertex. ``corners`` (r, 3, 2) has each
    reflex vertex between its neighbours. All positions are metres in the map frame.
    """
    found = np.empty((len(corners), 2))
    triangle = find_triangle(x, y, triangles[0], triangles[2], triangles[3])
    count = 0
    for i in range(len(corners)):
        u, v = corners[i, 1, 0], corners[i, 1, 1]
        if (
            (u - x) ** 2 + (v - y) ** 2 <= reach_m**2
            and is_tangent(x, y, corners, i, triangles[4])
            and sees_from(triangle, x, y, u, v, triangles)
        ):
            found[count, 0], found[count, 1] = u, v
            count = count + 1
    return found[:count]


@kernel
def measure_walks(ends: Floats, groups: Floats, reach_m: float, corners: Floats, triangles: Triangulation) -> Floats:
    """Return a lower bound (g, e) on the walk from each group of places to each of ``ends`` (e, 2), up to the reach.

    ``groups`` is (g, n, 2). A walk begins at any of its group's n places. It is straight, or makes its last bend at a
    corner that is blind as seen from the walk's end. ``corners`` is as in :func:`find_blind_corners`.
    """
    walks_m = np.empty((len(groups), len(ends)))
    for end in range(len(ends)):
        x, y = ends[end, 0], ends[end, 1]
        triangle = find_triangle(x, y, triangles[0], triangles[2], triangles[3])
        bends = find_blind_corners(x, y, reach_m, corners, triangles)

        for group in range(len(groups)):
            least_m = reach_m
            for place in range(groups.shape[1]):
                u, v = groups[group, place, 0], groups[group, place, 1]
                straight_m = _measure(u - x, v - y)
                if straight_m < least_m:
                    is_seen = sees_from(triangle, x, y, u, v, triangles)
                    least_m = straight_m if is_seen else min(least_m, _measure_bent_walk(x, y, u, v, bends))
            walks_m[group, end] = least_m
    return walks_m


@borrowing
@callee
def _measure_bent_walk(x: float, y: float, u: float, v: float, bends: Floats) -> float:
    """The length of the shortest line from (x, y) over one of some other points (b, 2) to (u, v)."""
    least_m = math.inf
    for bend in range(len(bends)):
        first_m = _measure(bends[bend, 0] - x, bends[bend, 1] - y)
        if first_m > 0.0:
            least_m = min(least_m, first_m + _measure(u - bends[bend, 0], v - bends[bend, 1]))
    return least_m


@callee
def _measure(dx: float, dy: float) -> float:
    """The length of a vector. ``math.hypot`` takes several times as long."""
    return math.sqrt(dx * dx + dy * dy)
