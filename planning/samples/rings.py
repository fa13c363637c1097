"""Kernels that describe a polygon by few points: a simpler outline, and a grid inside.

A *ring* is (n, 2) float, metres, and closed: its last point repeats the first.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.environment.triangulation import squared_distance
from planning.kernel import borrowing, callee, kernel

_LEAST_CORNERS: Final = 3


@kernel
def simplify_ring(ring: Floats, tolerance_m: float) -> Floats:
    """Some corners (m, 2) of a ring, whose outline stays within a tolerance of it. The first is not repeated.

    This is the method of D. Douglas and T. Peucker. At least three corners remain. Where the ring is thinner than the
    tolerance, the outline may cross itself. O(n m) at worst.
    """
    ends = np.empty(len(ring), np.int64)  # of the stretches that wait, the next one last
    ends[0] = len(ring) - 1
    waiting = 1
    corners = np.empty((len(ring), 2))
    count = 0

    first = 0
    while waiting:
        farthest, square = _find_farthest(ring, first, ends[waiting - 1])
        if farthest > first and (square > tolerance_m * tolerance_m or count + waiting < _LEAST_CORNERS):
            ends[waiting] = farthest
            waiting += 1
        else:
            corners[count, 0] = ring[first, 0]
            corners[count, 1] = ring[first, 1]
            count += 1
            waiting -= 1
            first = ends[waiting]
    return corners[:count]


@kernel
def lay_grid(corners: Floats, ends: Ints, pitch_m: float) -> Floats:
    """The points (k, 2) of a grid that lie inside a polygon. O(n) for each point in the polygon's box.

    Args:
        corners: (n, 2): the polygon's rings, one after the other.
        ends: (r,): the row of ``corners`` that follows each ring.
        pitch_m: the approximate spacing. The points are the middles of equal cells that fill the box.
    """
    west = east = corners[0, 0]
    south = north = corners[0, 1]
    for row in range(len(corners)):
        west = min(west, corners[row, 0])
        east = max(east, corners[row, 0])
        south = min(south, corners[row, 1])
        north = max(north, corners[row, 1])
    columns = max(int((east - west) / pitch_m + 0.5), 1)
    lines = max(int((north - south) / pitch_m + 0.5), 1)

    points = np.empty((columns * lines, 2))
    count = 0
    for column in range(columns):
        for line in range(lines):
            points[count, 0] = west + (column + 0.5) * (east - west) / columns
            points[count, 1] = south + (line + 0.5) * (north - south) / lines
            if _is_inside(points[count, 0], points[count, 1], corners, ends):
                count += 1
    return points[:count]


@borrowing
@callee
def _find_farthest(ring: Floats, first: int, last: int) -> tuple[int, float]:
    """Of the corners between two others, the one farthest from their chord, and the square of its distance.

    If no corner is between them, the result is ``first``.
    """
    farthest = first
    greatest = -math.inf
    has_chord = ring[first, 0] != ring[last, 0] or ring[first, 1] != ring[last, 1]
    for row in range(first + 1, last):
        dx = ring[row, 0] - ring[first, 0]
        dy = ring[row, 1] - ring[first, 1]
        square = dx * dx + dy * dy
        if has_chord:
            square = squared_distance(ring[row, 0], ring[row, 1], ring[first], ring[last])
        if square > greatest:
            farthest = row
            greatest = square
    return farthest, greatest


@borrowing
@callee
def _is_inside(x: float, y: float, corners: Floats, ends: Ints) -> bool:
    """Whether a ray from a point to the right crosses the rings an odd number of times."""
    is_inside = False
    first = 0
    for ring in range(len(ends)):
        for row in range(first, ends[ring] - 1):
            ay = corners[row, 1] - y
            by = corners[row + 1, 1] - y
            if (ay > 0.0) != (by > 0.0):
                turn = (corners[row, 0] - x) * by - ay * (corners[row + 1, 0] - x)
                is_inside ^= (turn > 0.0) == (by > ay)
        first = ends[ring]
    return is_inside
