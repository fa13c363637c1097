"""Distances between a union of polygons and another polygon, or the region that is visible from some points.

A union is given as *pieces*: the corners of all its polygons in one array, and the index at which each polygon begins.
A polygon is a ring in either direction, open or closed; a single corner is a point. All positions are metres in the map
frame.
"""

from __future__ import annotations

import math
from typing import TypeAlias

import numpy as np

from planning.arrays import Floats, Ints
from planning.environment import Environment
from planning.environment.line_of_sight import points_see
from planning.environment.triangulation import Triangulation
from planning.environment.visible_region import find_ring, look_from_near
from planning.kernel import borrowing, callee, kernel

JoinedPolygons: TypeAlias = tuple[Floats, Ints]
"""``corners`` (n, 2) float, and ``starts`` (m + 1,) int: piece i has the corners from ``starts[i]`` to the next."""


def distances_to_view(
    environment: Environment, place: tuple[float, float], error_m: float, pieces: JoinedPolygons, enough_m: float
) -> Floats:
    """Return a lower bound on each piece's distance from the region visible from within ``error_m`` of a point.

    Args:
        environment: the walls.
        place: the point (x, y). If ``error_m`` is above 0, the point may lie in a wall.
        error_m: the error of the point, at least 0. With 0 the distances are exact.
        pieces: m polygons.
        enough_m: saves time once some piece is in sight. Any other distance of at most ``enough_m`` may then be
            returned as any value of at most ``enough_m``.

    Returns:
        (m,) float, metres; inf if nothing is seen.

    Complexity: O(n) lines of sight if each piece has a corner in sight, else O(n v) for v corners of the view.
    """
    if error_m == 0.0:
        return _to_view(np.array([place]), *pieces, enough_m, environment.triangles)
    wider, eyes = look_from_near(environment, place, error_m)
    return np.maximum(_to_view(eyes, *pieces, enough_m + 0.5 * error_m, wider.triangles) - 0.5 * error_m, 0.0)


@borrowing
@kernel
def shortest_line(corners: Floats, starts: Ints, ring: Floats) -> tuple[float, float, float, float]:
    """Return both ends of a shortest line from some pieces to a polygon (k, 2). O(n k).

    If a piece overlaps the polygon, both ends are the same point.
    """
    best = (np.inf, 0.0, 0.0, 0.0, 0.0)
    for i in range(len(starts) - 1):
        found = _closest(corners[starts[i] : starts[i + 1]], ring)
        if found[0] < best[0]:
            best = found
    return best[1], best[2], best[3], best[4]


@kernel
def _to_view(eyes: Floats, corners: Floats, starts: Ints, enough: float, triangles: Triangulation) -> Floats:
    distances = np.empty(len(starts) - 1)
    limit = 0.0
    for i in range(len(distances)):
        distances[i] = np.inf
        for k in range(starts[i], starts[i + 1]):
            if points_see(eyes[0, 0], eyes[0, 1], corners[k, 0], corners[k, 1], triangles):
                distances[i] = 0.0
                limit = enough
                break

    for e in range(len(eyes)):
        ring = corners[:0]
        looked = False
        for i in range(len(distances)):
            if distances[i] > limit:
                if not looked:
                    ring = find_ring(eyes[e, 0], eyes[e, 1], triangles)[0]
                    looked = True
                if len(ring):
                    distances[i] = min(distances[i], math.sqrt(_closest(corners[starts[i] : starts[i + 1]], ring)[0]))
    return distances


@borrowing
@callee
def _closest(one: Floats, other: Floats) -> tuple[float, float, float, float, float]:
    """Return the squared distance between two polygons, and the closest point of each polygon."""
    if _holds(other, one[0, 0], one[0, 1]):
        return 0.0, one[0, 0], one[0, 1], one[0, 0], one[0, 1]
    if _holds(one, other[0, 0], other[0, 1]):
        return 0.0, other[0, 0], other[0, 1], other[0, 0], other[0, 1]

    best = (np.inf, 0.0, 0.0, 0.0, 0.0)
    for i in range(len(one)):
        ax = one[i, 0]
        ay = one[i, 1]
        ux = one[i - 1, 0] - ax
        uy = one[i - 1, 1] - ay
        for j in range(len(other)):
            bx = other[j, 0]
            by = other[j, 1]
            vx = other[j - 1, 0] - bx
            vy = other[j - 1, 1] - by
            wx = bx - ax
            wy = by - ay

            turn = ux * vy - uy * vx
            if turn != 0.0:
                s = (wx * vy - wy * vx) / turn
                t = (wx * uy - wy * ux) / turn
                if (
                    0.0 <= s <= 1.0
                    and 0.0 <= t <= 1.0
                    and math.hypot(s * ux - t * vx - wx, s * uy - t * vy - wy) < 1e-9
                ):
                    return 0.0, ax + s * ux, ay + s * uy, ax + s * ux, ay + s * uy

            # The sides do not cross, so test the end of each side against the other side.
            s = min(max((wx * ux + wy * uy) / max(ux * ux + uy * uy, 1e-300), 0.0), 1.0)
            square = (s * ux - wx) ** 2 + (s * uy - wy) ** 2
            if square < best[0]:
                best = square, ax + s * ux, ay + s * uy, bx, by
            t = min(max(-(wx * vx + wy * vy) / max(vx * vx + vy * vy, 1e-300), 0.0), 1.0)
            square = (t * vx + wx) ** 2 + (t * vy + wy) ** 2
            if square < best[0]:
                best = square, ax, ay, bx + t * vx, by + t * vy
    return best


@borrowing
@callee
def _holds(ring: Floats, x: float, y: float) -> bool:
    """Whether a point is inside a polygon, by the number of sides that a ray from it crosses."""
    inside = False
    for i in range(len(ring)):
        ax = ring[i - 1, 0]
        ay = ring[i - 1, 1]
        bx = ring[i, 0]
        by = ring[i, 1]
        if (ay > y) != (by > y) and x < ax + (y - ay) * (bx - ax) / (by - ay):
            inside = not inside
    return inside
