"""Finds the hits of a scan that lie near others, and groups hits. All positions are metres in one frame."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.extremes import find_bounds
from planning.kernel import kernel


@kernel
def find_near(points: Floats, others: Floats, within_m: float) -> Bools:
    """Which points (p, 2) lie within a distance of any of some others (o, 2)."""
    is_near = np.zeros(len(points), np.bool_)
    left, bottom, right, top = find_bounds(others)
    for p in range(len(points)):
        x, y = points[p, 0], points[p, 1]
        if max(left - x, x - right, bottom - y, y - top) > within_m:
            continue
        for o in range(len(others)):
            if (others[o, 0] - x) ** 2 + (others[o, 1] - y) ** 2 < within_m**2:
                is_near[p] = True
                break
    return is_near


@kernel
def find_runs(points: Floats, gap_m: float) -> tuple[Ints, Floats]:
    """Split points (p, 2) wherever the step to the next one is longer than a gap. O(p).

    Returns:
        The number (p,) of each point's run, and the diagonal (r,) of the box around each run.
    """
    runs = np.empty(len(points), np.int64)
    widths_m = np.empty(len(points))
    run = 0
    x0, y0 = math.inf, math.inf
    x1, y1 = -math.inf, -math.inf

    for p in range(len(points)):
        x, y = points[p, 0], points[p, 1]
        runs[p] = run
        x0, y0 = min(x0, x), min(y0, y)
        x1, y1 = max(x1, x), max(y1, y)

        if p + 1 == len(points) or (points[p + 1, 0] - x) ** 2 + (points[p + 1, 1] - y) ** 2 > gap_m**2:
            widths_m[run] = math.hypot(x1 - x0, y1 - y0)
            x0, y0 = math.inf, math.inf
            x1, y1 = -math.inf, -math.inf
            run += 1
    return runs, widths_m[:run]


@kernel
def group(points: Floats, gap_m: float) -> Ints:
    """For each point (p, 2), the first point to which it is joined by steps of at most this length. O(p²)."""
    first = np.empty(len(points), np.int64)
    for p in range(len(points)):
        first[p] = p
        for o in range(p):
            square = (points[o, 0] - points[p, 0]) ** 2 + (points[o, 1] - points[p, 1]) ** 2
            if square < gap_m**2 and first[o] != first[p]:
                low, high = min(first[o], first[p]), max(first[o], first[p])
                for other in range(high, p + 1):
                    first[other] = low if first[other] == high else first[other]
    return first
