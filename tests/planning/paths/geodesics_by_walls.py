"""Lengths of shortest paths by a scan of all corners and walls: a reference for tests and benchmarks."""

from __future__ import annotations

import math

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array
from scipy.sparse.csgraph import dijkstra

from planning.arrays import Floats
from planning.environment import Environment
from planning.kernel import kernel
from planning.paths.corner_paths import list_corners
from planning.paths.legs import is_tangent
from tests.planning.environment.sight_by_walls import free_points_see, free_points_see_next


class GeodesicsByWalls:
    """Shortest paths between free points."""

    def __init__(self, environment: Environment) -> None:
        self._corners = list_corners(environment)
        self._space = environment.walls, environment.tolerance_m
        edges = _join_corners(self._corners, *self._space)
        self._lengths = np.ascontiguousarray(dijkstra(csr_array(edges), directed=False))

    def length(self, p: Floats, q: Floats) -> float:
        """Length, metres."""
        if free_points_see(p[0], p[1], q[0], q[1], *self._space):
            return math.dist(p, q)
        return float(_find_bends(p, q, self._corners, self._lengths, *self._space)[0])


@kernel
def _join_corners(corners: Floats, walls: Floats, tolerance: float) -> Floats:
    """Lengths (r, r) of segments between reflex vertices that are visible and tangent at both ends; 0 for others."""
    r = corners.shape[0]
    edges = np.zeros((r, r))
    blocker = np.zeros(1, np.int64)
    for i in range(r):
        px = corners[i, 1, 0]
        py = corners[i, 1, 1]
        for j in range(i + 1, r):
            qx = corners[j, 1, 0]
            qy = corners[j, 1, 1]
            if (
                is_tangent(px, py, corners, j, tolerance)
                and is_tangent(qx, qy, corners, i, tolerance)
                and free_points_see_next(px, py, qx, qy, walls, tolerance, blocker)
            ):
                edges[i, j] = edges[j, i] = math.hypot(qx - px, qy - py)
    return edges


@kernel
def reach_corners(
    start: Floats, corners: Floats, distances: Floats, walls: Floats, tolerance: float
) -> tuple[Floats, NDArray[np.int64]]:
    """Lengths (r,) of the shortest bent paths from a point to all reflex vertices, and the first bend of each."""
    r = corners.shape[0]
    reached = np.full(r, np.inf)
    first = np.full(r, -1, np.int64)
    for i in range(r):
        vx = corners[i, 1, 0]
        vy = corners[i, 1, 1]
        leg = math.hypot(vx - start[0], vy - start[1])
        # Skip a vertex that another one reaches at no greater length.
        if (
            leg < reached[i]
            and is_tangent(start[0], start[1], corners, i, tolerance)
            and free_points_see(start[0], start[1], vx, vy, walls, tolerance)
        ):
            for j in range(r):
                if leg + distances[i, j] < reached[j]:
                    reached[j] = leg + distances[i, j]
                    first[j] = i
    return reached, first


@kernel
def _finish(end: Floats, reached: Floats, corners: Floats, walls: Floats, tolerance: float) -> tuple[float, int]:
    """Length of the shortest path through reached reflex vertices to a point, and its last bend.

    Vertices are tried in order of the total length that they would give: the first that sees the point is the answer.
    """
    promised = np.empty(corners.shape[0])
    for j in range(corners.shape[0]):
        if is_tangent(end[0], end[1], corners, j, tolerance):
            promised[j] = reached[j] + math.hypot(end[0] - corners[j, 1, 0], end[1] - corners[j, 1, 1])
        else:
            promised[j] = np.inf
    while True:
        j = int(np.argmin(promised))
        length = promised[j]
        if length == np.inf:
            return length, -1
        if free_points_see(corners[j, 1, 0], corners[j, 1, 1], end[0], end[1], walls, tolerance):
            return length, j
        promised[j] = np.inf


@kernel
def _find_bends(
    start: Floats, end: Floats, corners: Floats, distances: Floats, walls: Floats, tolerance: float
) -> tuple[float, int, int]:
    reached, first = reach_corners(start, corners, distances, walls, tolerance)
    length, last = _finish(end, reached, corners, walls, tolerance)
    return length, first[last] if last >= 0 else -1, last
