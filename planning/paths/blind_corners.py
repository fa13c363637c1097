"""Finds a robot's blind corners: the corners round which an unseen person has to come."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Floats
from planning.environment.line_of_sight import points_see
from planning.environment.triangulation import Triangulation
from planning.kernel import kernel
from planning.paths.legs import is_tangent


@kernel
def find_blind_corners(x: float, y: float, reach_m: float, corners: Floats, triangles: Triangulation) -> Floats:
    """Return the reflex vertices (n, 2) within reach that a position sees, and that hide something from it.

    Every shortest path from the position to a hidden one bends first at such a vertex. ``corners`` (r, 3, 2) has each
    reflex vertex between its neighbours. All positions are metres in the map frame.
    """
    found = np.empty((len(corners), 2))
    count = 0
    for i in range(len(corners)):
        u, v = corners[i, 1, 0], corners[i, 1, 1]
        if (
            (u - x) ** 2 + (v - y) ** 2 <= reach_m**2
            and is_tangent(x, y, corners, i, triangles[4])
            and points_see(x, y, u, v, triangles)
        ):
            found[count, 0], found[count, 1] = u, v
            count = count + 1
    return found[:count]


@kernel
def measure_walks(ends: Floats, places: Floats, reach_m: float, corners: Floats, triangles: Triangulation) -> Floats:
    """Return a lower bound (e,) on the walk from any of ``places`` (n, 2) to each of ``ends`` (e, 2), up to the reach.

    A walk is straight, or makes its last bend at a corner that is blind as seen from the walk's end. ``corners`` is as
    in :func:`find_blind_corners`.
    """
    walks_m = np.full(len(ends), reach_m)
    for end in range(len(ends)):
        x, y = ends[end, 0], ends[end, 1]
        bends = find_blind_corners(x, y, reach_m, corners, triangles)
        for place in range(len(places)):
            u, v = places[place, 0], places[place, 1]
            if math.hypot(u - x, v - y) >= walks_m[end]:
                continue
            if points_see(x, y, u, v, triangles):
                walks_m[end] = math.hypot(u - x, v - y)
            for bend in range(len(bends)):
                first_m = math.hypot(bends[bend, 0] - x, bends[bend, 1] - y)
                if first_m > 0.0:
                    walks_m[end] = min(walks_m[end], first_m + math.hypot(u - bends[bend, 0], v - bends[bend, 1]))
    return walks_m
