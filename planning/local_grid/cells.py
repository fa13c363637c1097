"""The inner loops of the local grid. ``cells`` is (n, n, 4), and all lengths and positions are in cells."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.kernel import borrowing, kernel

FREE, HIT, SINCE, PASSES = range(4)
"""The indices of a cell's four values. `FREE` is the time at which a ray last passed the cell. `HIT` is the time of its
last hit. `SINCE` is the time since which it is occupied. `PASSES` counts the scans that had echoes from well behind the
cell while it was not known to be occupied."""

BLANK: Final = (-math.inf, -math.inf, math.inf, 0.0)

GONE_S = 3.0
FADES_S = 6.0
KEPT_S = 30.0
"""Thin and dark obstacles are missed in many scans in a row. So an obstacle is forgotten only after a time without
hits. This time is `GONE_S` while echoes come from behind the obstacle, `FADES_S` while any rays pass it, and `KEPT_S`
while it is hidden."""

STAYS_S: Final = 0.75
"""An obstacle that is hit at one position for this long counts as stationary."""


@borrowing
@kernel
def mark_rays(
    cells: Floats, starts: Floats, angles_rad: Floats, first: Floats, free: Floats, proven: Floats, time_s: float
) -> None:
    """Enter r rays. Each marks the cells from ``first`` to ``free`` (r,) as passed, and up to ``proven`` as empty."""
    size = len(cells)
    for ray in range(len(starts)):
        dx, dy = math.cos(angles_rad[ray]), math.sin(angles_rad[ray])
        along = first[ray]
        while along < free[ray]:
            x, y = starts[ray, 0] + along * dx, starts[ray, 1] + along * dy
            if not (0.0 <= x < size and 0.0 <= y < size):
                break
            i, j = int(x), int(y)
            along += 0.5

            if cells[i, j, FREE] == time_s:
                continue
            if along < proven[ray] and time_s > cells[i, j, HIT] + GONE_S:
                cells[i, j, PASSES] = 1.0 + (cells[i, j, PASSES] if cells[i, j, SINCE] == math.inf else 0.0)
                cells[i, j, SINCE] = math.inf
            elif time_s > cells[i, j, HIT] + FADES_S:
                cells[i, j, SINCE] = math.inf
            cells[i, j, FREE] = time_s


@kernel
def find_proven(angles_rad: Floats, echoes: Floats, margin: float) -> Floats:
    """Return how far (r,) each ray proves the floor empty.

    The floor is proved empty as far as all rays within ``margin`` of this ray have echoes from farther away. ``echoes``
    (r,) are the ranges, and 0 for a ray without an echo. A lone neighbouring ray without an echo is ignored.
    """
    rays = len(echoes)
    proven = np.zeros(rays)
    for ray in range(rays):
        depth = echoes[ray] - margin
        for side in (-1, 1):
            for step in range(1, rays // 8, 1 + rays // 750):
                other = ray + side * step  # an index below 0 counts from the end
                other -= rays if other >= rays else 0
                apart_rad = abs(angles_rad[other] - angles_rad[ray])
                apart_rad = min(apart_rad, abs(2.0 * math.pi - apart_rad))
                if depth <= 0.0 or apart_rad * depth > margin:
                    break
                if echoes[other] > 0.0 or echoes[(other + side) % rays] == 0.0:
                    depth = min(depth, echoes[other] - margin)
        proven[ray] = depth
    return proven


@borrowing
@kernel
def mark_hits(cells: Floats, hits: Floats, margins: Floats, time_s: float) -> None:
    """Note hits (h, 2) in all cells within their margins (h,)."""
    size = len(cells)
    for hit in range(len(hits)):
        x, y = hits[hit, 0], hits[hit, 1]
        margin = margins[hit]
        if not (0.0 <= x < size and 0.0 <= y < size):
            continue
        for i in range(max(int(x - margin), 0), min(int(x + margin) + 1, size)):
            for j in range(max(int(y - margin), 0), min(int(y + margin) + 1, size)):
                if (i + 0.5 - x) ** 2 + (j + 0.5 - y) ** 2 <= margin**2:
                    cells[i, j, SINCE] = min(read_since(cells, i, j, time_s), time_s)
                    cells[i, j, HIT] = time_s


@borrowing
@kernel
def read_since(cells: Floats, i: int, j: int, time_s: float) -> float:
    """Return the time since which a cell is occupied, as far as it is remembered at ``time_s``; inf if it is not."""
    kept_s = KEPT_S if cells[i, j, HIT] >= cells[i, j, SINCE] + STAYS_S else GONE_S
    return float(cells[i, j, SINCE]) if time_s <= cells[i, j, HIT] + kept_s else math.inf


@kernel
def read_cells(cells: Floats, points: Floats, time_s: float) -> Floats:
    """The values (4, p) at some points (p, 2) and a time. Nothing is known beyond the grid."""
    values = np.empty((4, len(points)))
    size = len(cells)
    for row in range(len(points)):
        x, y = points[row, 0], points[row, 1]
        is_inside = 0.0 <= x < size and 0.0 <= y < size
        for value in range(4):
            values[value, row] = cells[int(x), int(y), value] if is_inside else BLANK[value]
        if is_inside:
            values[SINCE, row] = read_since(cells, int(x), int(y), time_s)
    return values


@kernel
def find_edge(cells: Floats, x: float, y: float, reach: float, since_s: float) -> Floats:
    """Return the middles (e, 2) of the patches of 2 × 2 cells at the edge of the floor seen since ``since_s``.

    No ray has passed such a patch since that time, but a ray has passed a cell beside it.
    """
    found = np.empty((int(2.0 * reach + 2.0) ** 2, 2))
    count = 0
    size = len(cells)
    for i in range(max(int(x - reach), 2), min(int(x + reach) + 1, size - 2)):
        for j in range(max(int(y - reach), 2), min(int(y + reach) + 1, size - 2)):
            within_s = max(cells[i, j, FREE], cells[i - 1, j, FREE], cells[i, j - 1, FREE], cells[i - 1, j - 1, FREE])
            beside_s = -math.inf
            for k in range(-2, 2 if within_s < since_s else -2):
                across_s = max(cells[i - 2, j + k, FREE], cells[i + 1, j + k, FREE])
                beside_s = max(beside_s, across_s, cells[i + k, j - 2, FREE], cells[i + k, j + 1, FREE])
            if beside_s >= since_s and (i - x) ** 2 + (j - y) ** 2 <= reach**2:
                found[count, 0], found[count, 1] = i, j
                count += 1
    return found[:count].copy()
