"""Compares the hits of one scan with the rays of another: what has come, what has gone, and what belongs together.

It needs no map, so it also works where the map is wrong. All positions are metres in one frame.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import kernel

BESIDE_M: Final = (0.04, 0.3)
"""A place was free only if rays passed it on both sides, between these distances. One side would not do: a ray can pass
along a wall that it has not hit."""


@kernel
def find_free(points: Floats, starts: Floats, ends: Floats, hits: Floats, margin_m: float) -> Bools:
    """Which points (p, 2) a scan saw free, with a margin around each.

    Args:
        points: in question.
        starts: (r, 2): where its rays began.
        ends: (r, 2): how far they got.
        hits: (h, 2): those of the ends that lie on something.
        margin_m: at least the errors of two hits.

    Complexity: O(p (h + r)).
    """
    is_free = np.zeros(len(points), np.bool_)
    for p in range(len(points)):
        x, y, is_clear, has_left, has_right = points[p, 0], points[p, 1], True, False, False
        for h in range(len(hits)):
            if (hits[h, 0] - x) ** 2 + (hits[h, 1] - y) ** 2 < margin_m**2:
                is_clear = False
                break
        for r in range(len(starts) if is_clear else 0):
            u, v, dx, dy = ends[r, 0] - starts[r, 0], ends[r, 1] - starts[r, 1], x - starts[r, 0], y - starts[r, 1]
            along, left, square = dx * u + dy * v, u * dy - v * dx, u * u + v * v
            if along > 0.0 and BESIDE_M[0] ** 2 * square <= left * left <= BESIDE_M[1] ** 2 * square:
                passes = square - along > margin_m * math.sqrt(square)
                has_left, has_right = has_left or (passes and left > 0.0), has_right or (passes and left < 0.0)
        is_free[p] = has_left and has_right
    return is_free


@kernel
def find_near(points: Floats, others: Floats, within_m: float) -> Bools:
    """Which points (p, 2) lie within a distance of any of some others (o, 2)."""
    is_near = np.zeros(len(points), np.bool_)
    for p in range(len(points)):
        for o in range(len(others)):
            if (others[o, 0] - points[p, 0]) ** 2 + (others[o, 1] - points[p, 1]) ** 2 < within_m**2:
                is_near[p] = True
                break
    return is_near


@kernel
def group(points: Floats, gap_m: float) -> Ints:
    """For each point (p, 2), the first point to which it is joined by steps of at most this length. O(p²)."""
    first = np.arange(len(points))
    for p in range(len(points)):
        for o in range(p):
            square = (points[o, 0] - points[p, 0]) ** 2 + (points[o, 1] - points[p, 1]) ** 2
            if first[o] != first[p] and square < gap_m**2:
                low, high = min(first[o], first[p]), max(first[o], first[p])
                for other in range(p + 1):
                    first[other] = low if first[other] == high else first[other]
    return first
