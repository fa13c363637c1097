"""The least and the greatest values of small arrays, for kernels. numpy's own functions take long to compile."""

from __future__ import annotations

import math

from planning.arrays import Floats
from planning.kernel import borrowing, callee
from planning.segments import Bounds


@borrowing
@callee
def find_least(values: Floats) -> int:
    """The index of the first least of some values (n,), n ≥ 1."""
    least = 0
    for i in range(1, len(values)):
        least = i if values[i] < values[least] else least
    return least


@borrowing
@callee
def find_bounds(points: Floats) -> Bounds:
    """The rectangle around some points (p, 2). Without points, its sides are infinitely far on the wrong side."""
    left, bottom = math.inf, math.inf
    right, top = -math.inf, -math.inf
    for p in range(len(points)):
        left, bottom = min(left, points[p, 0]), min(bottom, points[p, 1])
        right, top = max(right, points[p, 0]), max(top, points[p, 1])
    return left, bottom, right, top
