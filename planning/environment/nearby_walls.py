"""Finds the walls near the convex hull of some points, so that no caller has to test all walls of a map."""

from __future__ import annotations

import numpy as np

from planning.arrays import Floats, Ints
from planning.environment.expansion import grow
from planning.environment.triangulation import Triangulation
from planning.kernel import borrowing, callee, kernel


@kernel
def find_walls_near(points: Floats, triangles: Triangulation) -> Ints:
    """All walls that come within the tolerance of the convex hull of some points, and a few others near it.

    Args:
        points: (k, 2) float, metres, map frame; k at least 1.
        triangles: the map.

    Returns:
        (n,) int: the walls as half-edges, free space on their left; each once.

    Complexity: O(k² c + m), where the hull spans c columns of the map's grid and m triangles are near the hull. There
    is also a small cost for each triangle of the map.
    """
    corners, links, cells, grid, _ = triangles
    side = 1.0 / grid[2]
    columns = int(grid[3])
    rows = int(grid[4])
    left = points[:, 0].min()
    right = points[:, 0].max()
    first = min(max(int((left - grid[0]) * grid[2]), 0), columns - 1)
    last = min(max(int((right - grid[0]) * grid[2]), 0), columns - 1)

    met = np.zeros(len(corners) // 3, np.bool_)
    found = np.empty(64, np.int64)
    n = 0

    for column in range(first, last + 1):
        start = left if column == first else min(grid[0] + column * side, right)
        stop = right if column == last else max(grid[0] + (column + 1) * side, left)
        low, high = _find_heights(points, start, stop)
        bottom = min(max(int((low - grid[1]) * grid[2]), 0), rows - 1)
        top = min(max(int((high - grid[1]) * grid[2]), 0), rows - 1)

        for cell in range(bottom * columns + column, top * columns + column + 1, columns):
            for k in range(cells[cell], cells[cell + 1]):
                t = int(cells[k])
                if met[t]:
                    continue
                met[t] = True
                for wall in range(3 * t, 3 * t + 3):
                    if links[wall, 0] < 0:
                        if n == len(found):
                            found = grow(found)
                        found[n] = wall
                        n += 1
    return found[:n]


@borrowing
@callee
def _find_heights(points: Floats, start: float, stop: float) -> tuple[float, float]:
    """Return the least and the greatest y of the convex hull of points (k, 2), for x from ``start`` to ``stop``.

    The hull must reach into that range of x.
    """
    low = np.inf
    high = -np.inf
    for i in range(len(points)):
        for j in range(i + 1):
            a, b = (i, j) if points[i, 0] <= points[j, 0] else (j, i)
            ax, ay = points[a]
            bx, by = points[b]
            if bx < start or ax > stop:
                continue
            from_y = ay if ax >= start else ay + (start - ax) / (bx - ax) * (by - ay)
            to_y = by if bx <= stop else ay + (stop - ax) / (bx - ax) * (by - ay)
            low = min(low, from_y, to_y)
            high = max(high, from_y, to_y)
    return low, high
