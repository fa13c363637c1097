"""The inner loops of the local grid.

``cells`` is (4, n, n), and begins at the position ``corner`` (2,). Positions are metres in the map frame. A length is
in cells unless its name says otherwise.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Bytes, Floats
from planning.kernel import borrowing, callee, kernel

CELL_M: Final = 0.1
"""The side of a cell. A ray marks a whole cell as free, so a gap between rays that is narrower than a leg does not
count."""

SKEW_RAD: Final = 0.025
"""The error of a ray's direction. It widens the margin of a far hit."""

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

EMPTY_SCANS = 2
SETTLES_S = 1.5
"""Floor counts as having been empty once `EMPTY_SCANS` scans have proved it empty. An obstacle on such floor counts as
fixed only after `SETTLES_S`. That time is long enough to tell an obstacle from a person who moves at 0.1 m/s."""

_PASSED = 1
_PROVEN = 2
"""What one scan shows of a cell: that a ray has passed it, or also that it is empty."""


@kernel
def mark_rays(
    cells: Floats,
    corner: Floats,
    starts: Floats,
    angles_rad: Floats,
    free_m: Floats,
    echoes: Bools,
    least_m: float,
    margin_m: float,
    time_s: float,
) -> Bytes:
    """Enter the rays of :meth:`~planning.local_grid.grid.LocalGrid.add_rays`.

    Returns:
        (n, n): above 0 for the cells that a ray has passed.
    """
    size = cells.shape[1]
    ranges = np.empty(len(starts))
    for ray in range(len(starts)):
        ranges[ray] = free_m[ray] / CELL_M if echoes[ray] else 0.0
    proven = _find_proven(angles_rad, ranges, margin_m / CELL_M)

    # The first ray through a cell decides, at its first step there. Going backwards, that step writes last.
    shown = np.zeros((size, size), np.uint8)
    for ray in range(len(starts) - 1, -1, -1):
        start_x, start_y = _in_cells(starts, ray, corner)
        dx, dy = math.cos(angles_rad[ray]), math.sin(angles_rad[ray])
        first = 0.0 if echoes[ray] else least_m / CELL_M
        last = min(free_m[ray] / CELL_M, 1.5 * size) if free_m[ray] > 0.0 else 0.0
        for step in range(math.ceil(2.0 * max(last - first, 0.0)) - 1, -1, -1):
            along = first + 0.5 * step
            x, y = start_x + along * dx, start_y + along * dy
            if 0.0 <= x < size and 0.0 <= y < size:
                shown[int(x), int(y)] = _PROVEN if along + 0.5 < proven[ray] else _PASSED

    for i in range(size):
        for j in range(size):
            if shown[i, j] and cells[FREE, i, j] != time_s:
                _mark_passed(cells, i, j, shown[i, j] == _PROVEN, time_s)
    return shown


@borrowing
@callee
def _mark_passed(cells: Floats, i: int, j: int, is_proven: bool, time_s: float) -> None:
    if is_proven and time_s > cells[HIT, i, j] + GONE_S:
        cells[PASSES, i, j] = 1.0 + (cells[PASSES, i, j] if cells[SINCE, i, j] == math.inf else 0.0)
        cells[SINCE, i, j] = math.inf
    elif time_s > cells[HIT, i, j] + FADES_S:
        cells[SINCE, i, j] = math.inf
    cells[FREE, i, j] = time_s


@callee
def _find_proven(angles_rad: Floats, echoes: Floats, margin: float) -> Floats:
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
def mark_hits(
    cells: Floats, corner: Floats, hits: Floats, origin_x: float, origin_y: float, margin_m: float, time_s: float
) -> None:
    """Note hits (h, 2) in all cells within a margin, which widens with a hit's distance from the origin."""
    size = cells.shape[1]
    for hit in range(len(hits)):
        x, y = _in_cells(hits, hit, corner)
        if not (0.0 <= x < size and 0.0 <= y < size):
            continue

        away_m2 = (hits[hit, 0] - origin_x) ** 2 + (hits[hit, 1] - origin_y) ** 2
        margin = math.sqrt(margin_m**2 + SKEW_RAD**2 * away_m2) / CELL_M
        for i in range(max(int(x - margin), 0), min(int(x + margin) + 1, size)):
            for j in range(max(int(y - margin), 0), min(int(y + margin) + 1, size)):
                if cells[HIT, i, j] != time_s and (i + 0.5 - x) ** 2 + (j + 0.5 - y) ** 2 <= margin**2:
                    cells[SINCE, i, j] = min(_read_since(cells, i, j, time_s), time_s)
                    cells[HIT, i, j] = time_s


@borrowing
@callee
def _read_since(cells: Floats, i: int, j: int, time_s: float) -> float:
    """Return the time since which a cell is occupied, as far as it is remembered at ``time_s``; inf if it is not."""
    kept_s = KEPT_S if cells[HIT, i, j] >= cells[SINCE, i, j] + STAYS_S else GONE_S
    return float(cells[SINCE, i, j]) if time_s <= cells[HIT, i, j] + kept_s else math.inf


@kernel
def read_cells(cells: Floats, corner: Floats, points: Floats, time_s: float) -> tuple[Floats, Floats, Bools, Bools]:
    """The fields of :class:`~planning.local_grid.grid.Cells` at points (p, 2). Nothing is known beyond the grid."""
    size = cells.shape[1]
    free_s = np.empty(len(points))
    hit_s = np.empty(len(points))
    is_fixed = np.zeros(len(points), np.bool_)
    was_empty = np.zeros(len(points), np.bool_)

    for row in range(len(points)):
        x, y = _in_cells(points, row, corner)
        free_s[row] = hit_s[row] = -math.inf
        if 0.0 <= x < size and 0.0 <= y < size:
            i, j = int(x), int(y)
            is_proven = cells[PASSES, i, j] >= EMPTY_SCANS
            free_s[row] = cells[FREE, i, j]
            hit_s[row] = cells[HIT, i, j]
            is_fixed[row] = time_s >= _read_since(cells, i, j, time_s) + (SETTLES_S if is_proven else STAYS_S)
            was_empty[row] = is_proven and not is_fixed[row]
    return free_s, hit_s, is_fixed, was_empty


@kernel
def find_edge(seen: Bools, x: float, y: float, reach: float) -> Floats:
    """Return the middles (e, 2) of the patches of 2 × 2 cells at the edge of the ``seen`` cells (n, n), near (x, y).

    No cell of such a patch is seen, but a cell beside it is. Here, positions are in cells too.
    """
    found = np.empty((int(2.0 * reach + 2.0) ** 2, 2))
    count = 0
    size = len(seen)
    inner = np.empty(size, np.bool_)  # for each j, whether a cell is seen in the two rows of a patch
    outer = np.empty(size, np.bool_)  # likewise, in those two rows and the two beside them
    for i in range(max(int(x - reach), 2), min(int(x + reach) + 1, size - 2)):
        for j in range(size):
            inner[j] = seen[i - 1, j] | seen[i, j]
            outer[j] = seen[i - 2, j] | seen[i + 1, j] | inner[j]

        for j in range(max(int(y - reach), 2), min(int(y + reach) + 1, size - 2)):
            is_beside = outer[j - 2] | outer[j - 1] | outer[j] | outer[j + 1]
            if is_beside and not (inner[j - 1] | inner[j]) and (i - x) ** 2 + (j - y) ** 2 <= reach**2:
                found[count, 0], found[count, 1] = i, j
                count += 1
    return found[:count]


@borrowing
@callee
def _in_cells(points: Floats, row: int, corner: Floats) -> tuple[float, float]:
    return (points[row, 0] - corner[0]) / CELL_M, (points[row, 1] - corner[1]) / CELL_M
