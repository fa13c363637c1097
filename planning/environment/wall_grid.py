"""The walls of a map, sorted into square cells, so that a kernel can count those on a straight line."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee, kernel

ROOM_M: Final = 3.0
"""Assumed depth of a room. A longer stretch outside free space probably contains rooms that the map does not show. So
one more wall is counted for each such length."""

THINNEST_M: Final = 1e-4
"""Shortest stretch inside a wall that counts. A shorter one only grazes the wall."""

ASIDE_X_M = 7.31e-7
ASIDE_Y_M = 4.57e-7
"""Offset by which each line is moved. The line then meets no vertex, and never meets two walls at the same point."""

_HEAD: Final = 5


def sort_walls(walls: Floats, covered_m2: float | None = None) -> Floats:
    """The grid of some walls (V, 2, 2), metres, which have free space on their left.

    The grid is one flat array, which is the cheapest argument for a kernel to pass on. It holds, in this order:

    - x and y of the grid's lower left corner, the side of a cell, and the numbers of columns and rows;
    - the index at which the list of each cell begins in this array, row by row, and the end of the last list;
    - the lists, with x and y of both ends of each wall.

    ``covered_m2`` is the area over which the walls are spread, if that is far less than the area of their bounds.

    Complexity: O(V log V) for most maps.
    """
    low = walls.min(axis=(0, 1)) - THINNEST_M
    high = walls.max(axis=(0, 1)) + THINNEST_M
    side = math.sqrt((covered_m2 or float(np.prod(high - low))) / len(walls))
    columns, rows = (np.floor((high - low) / side).astype(np.int64) + 1).tolist()

    spans = np.floor((np.sort(walls[:, :, 0]) + np.array([-THINNEST_M, THINNEST_M]) - low[0]) / side).astype(np.int64)
    begun, ended = (np.bincount(ends, minlength=columns + 2) for ends in (spans[:, 0].clip(0), spans[:, 1] + 1))
    is_used = np.cumsum(begun - ended)  # the columns that a wall reaches into
    used = (columns * np.arange(rows)[:, None] + np.flatnonzero(is_used[:columns])).ravel()

    x = low[0] + side * (used % columns)
    y = low[1] + side * (used // columns)
    boxes = shapely.box(x - THINNEST_M, y - THINNEST_M, x + side + THINNEST_M, y + side + THINNEST_M)
    cells, found = shapely.STRtree(np.asarray(shapely.linestrings(walls))).query(boxes, predicate="intersects")
    starts = _HEAD + rows * columns + 1 + 4 * np.searchsorted(used[cells], np.arange(rows * columns + 1))
    return np.concatenate([[*low, side, columns, rows], starts, walls[found].ravel()])


@callee
def clip_range(start: float, step: float, size: float, first: float, last: float) -> tuple[float, float]:
    """The part of [first, last] in which ``start + t * step`` lies between 0 and ``size``."""
    if step == 0.0:
        return (first, last) if 0.0 <= start <= size else (1.0, 0.0)
    one = -start / step
    other = (size - start) / step
    return max(first, min(one, other)), min(last, max(one, other))


@callee
def _count_stretch(length_m: float) -> int:
    return 1 + int(length_m / ROOM_M) if length_m > THINNEST_M else 0


@borrowing
@callee
def count_walls(px: float, py: float, qx: float, qy: float, grid: Floats, enough: int) -> int:
    """Count the walls between p and q, metres; the same in both directions. Counting stops at ``enough``.

    Each stretch outside free space counts as one wall, plus one for each full :data:`ROOM_M` of its length. The line
    may begin or end in a wall. O(c) for the c cells that the line passes.
    """
    if (qx, qy) < (px, py):
        px, py, qx, qy = qx, qy, px, py
    vx = qx - px
    vy = qy - py
    px = px + ASIDE_X_M
    py = py + ASIDE_Y_M

    side = grid[2]
    columns = int(grid[3])
    rows = int(grid[4])
    x = (px - grid[0]) / side
    y = (py - grid[1]) / side
    dx = vx / side
    dy = vy / side
    first, last = clip_range(x, dx, float(columns), 0.0, 1.0)
    first, last = clip_range(y, dy, float(rows), first, last)
    column = min(max(int(x + first * dx), 0), columns - 1)
    row = min(max(int(y + first * dy), 0), rows - 1)

    length_m = math.sqrt(vx * vx + vy * vy)
    count = 0
    # The share of the line at the last crossing, and whether the line is inside a wall after it.
    passed = 0.0
    is_solid = False
    while first <= last and column < columns and 0 <= row < rows and count < enough:
        right = (column + 1 - x) / dx if dx > 0.0 else 2.0
        onward = (row + (dy > 0.0) - y) / dy if dy != 0.0 else 2.0
        cell = _HEAD + row * columns + column
        leaves = min(right, onward, 1.0)

        nearest = 2.0
        enters = False
        for k in range(int(grid[cell]), int(grid[cell + 1]), 4):
            ax = grid[k] - px
            ay = grid[k + 1] - py
            bx = grid[k + 2] - px
            by = grid[k + 3] - py
            a_side = vx * ay - vy * ax
            b_side = vx * by - vy * bx
            if (a_side >= 0.0) != (b_side >= 0.0):
                share = (ax * by - ay * bx) / (b_side - a_side)
                if passed < share < nearest and share <= leaves:
                    nearest = share
                    enters = b_side >= 0.0

        if nearest <= 1.0:
            count += 0 if enters else _count_stretch((nearest - passed) * length_m)
            passed = nearest
            is_solid = enters
        elif leaves >= 1.0:
            break
        elif right < onward:
            column += 1
        else:
            row += 1 if dy > 0.0 else -1
    return count + (_count_stretch((1.0 - passed) * length_m) if is_solid and count < enough else 0)


@kernel
def count_walls_between(p: Floats, q: Floats, grid: Floats) -> Ints:
    """:func:`count_walls` for ``p[i]`` and ``q[i]``, each (n, 2): (n,) int."""
    counts = np.empty(len(p), np.int64)
    for i in range(len(p)):
        counts[i] = count_walls(p[i, 0], p[i, 1], q[i, 0], q[i, 1], grid, 1 << 30)
    return counts
