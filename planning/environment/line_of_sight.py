"""Line of sight as a closed relation: a segment may graze a wall or a vertex, but not cross a wall.

A segment that keeps clear of all vertices is followed from triangle to triangle: p sees q if the segment reaches q
before it meets a wall. A segment that comes within the map's tolerance of a vertex or a wall is tested against the
walls near it.

Symbols: the segment runs from p to q, a wall from a to b with free space on its left. d is the signed distance of a
wall's end from the line pq. e is the signed distance of a segment's end from the line ab. Everything nearer than the
tolerance (`Environment.tolerance_m`) counts as touching.

A wall blocks the segment if a and b lie clearly on different sides of pq, and p and q clearly on different sides of ab.
A segment that touches walls is cut into pieces at the points of contact. Each piece is either wholly free or wholly
inside a wall, so only its middle is tested. The answer is exact for a segment that keeps clear of all walls or crosses
one clearly. A segment that enters a wall by less than twice the tolerance counts as grazing.

This is the function L(x, y) of thesis §3.1 and §4.2.1. It also settles the degenerate cases that the thesis omits.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats
from planning.environment.triangulation import Triangulation, find_cell, find_triangle, point_is_free
from planning.kernel import borrowing, callee, kernel

_HIDDEN: Final = 0
_SEEN: Final = 1
_NEAR: Final = -1
"""Result for a segment that comes within the tolerance of a vertex or a wall."""
_AT_CORNERS: Final = -2
"""Result for a segment that ends at a corner of a triangle that contains its start."""


@borrowing
@callee
def _leave(t: int, px: float, py: float, qx: float, qy: float, triangles: Triangulation) -> int:
    """Return the half-edge through which the segment leaves triangle t, which contains p, or `_NEAR`.

    Returns `_AT_CORNERS` if the segment ends at a corner of the triangle. If p is itself a corner, several triangles
    meet at p. The half-edge then belongs to the triangle that the segment enters.
    """
    corners, _, cells, grid, tolerance = triangles
    vx = qx - px
    vy = qy - py
    band = tolerance * (abs(vx) + abs(vy))

    i = 3 * t
    side_0 = vx * (corners[i, 1] - py) - vy * (corners[i, 0] - px)
    side_1 = vx * (corners[i + 1, 1] - py) - vy * (corners[i + 1, 0] - px)
    side_2 = vx * (corners[i + 2, 1] - py) - vy * (corners[i + 2, 0] - px)
    if min(abs(side_0), abs(side_1), abs(side_2)) > band:
        if side_0 < 0.0 and side_1 > 0.0:
            return i
        if side_1 < 0.0 and side_2 > 0.0:
            return i + 1
        return i + 2 if side_2 < 0.0 and side_0 > 0.0 else _NEAR

    for corner in range(i, i + 3):
        if abs(corners[corner, 0] - qx) + abs(corners[corner, 1] - qy) <= tolerance:
            return _AT_CORNERS

    cell = find_cell(px, py, grid)
    for k in range(cells[cell], cells[cell + 1]):
        first = 3 * int(cells[k])
        for corner in range(3):
            x, y = corners[first + corner]
            if abs(x - px) + abs(y - py) <= tolerance:
                right = first + (corner + 1) % 3
                left = first + (corner + 2) % 3
                for other in (right, left):
                    if abs(corners[other, 0] - qx) + abs(corners[other, 1] - qy) <= tolerance:
                        return _AT_CORNERS
                if (
                    vx * (corners[right, 1] - py) - vy * (corners[right, 0] - px) < -band
                    and vx * (corners[left, 1] - py) - vy * (corners[left, 0] - px) > band
                ):
                    return right
    return _NEAR


@borrowing
@callee
def _walk(t: int, px: float, py: float, qx: float, qy: float, triangles: Triangulation) -> int:
    """Follow the segment from triangle t, which holds p, to q, or to the first wall."""
    edge = _leave(t, px, py, qx, qy, triangles)
    if edge < 0:
        return _SEEN if edge == _AT_CORNERS else _NEAR

    corners, links, _, _, tolerance = triangles
    vx = qx - px
    vy = qy - py
    band = tolerance * (abs(vx) + abs(vy))

    # The segment leaves a triangle through the half-edge from a, on its right, to b, on its left.
    ax, ay = corners[edge]
    bx, by = corners[edge + 1 if edge % 3 < 2 else edge - 2]
    while True:
        wx = bx - ax
        wy = by - ay
        inside = wx * (qy - ay) - wy * (qx - ax)
        twin = links[edge, 0]
        if twin < 0:
            reach = 2.0 * tolerance * (abs(wx) + abs(wy))
            if abs(inside) <= reach or wx * (py - ay) - wy * (px - ax) <= reach:
                return _NEAR
            return _SEEN if inside > 0.0 else _HIDDEN
        if inside >= 0.0:
            return _SEEN

        first = twin - twin % 3
        # From a to the far corner, and from there to b.
        right = first + (twin + 1) % 3
        left = first + (twin + 2) % 3
        cx, cy = corners[left]
        side = vx * (cy - py) - vy * (cx - px)
        if abs(side) <= band:
            return _SEEN if abs(cx - qx) + abs(cy - qy) <= tolerance else _NEAR
        if side > 0.0:
            edge = right
            bx = cx
            by = cy
        else:
            edge = left
            ax = cx
            ay = cy


@borrowing
@callee
def _touch(
    wall: int, px: float, py: float, qx: float, qy: float, corners: Floats, tolerance: float
) -> tuple[int, float, float, float]:
    """Return whether a segment clearly misses a wall (`_SEEN`), is clearly blocked (`_HIDDEN`), or touches (`_NEAR`).

    For a touch, the other three values say where to cut the segment, as shares of its length: beside either end of the
    wall, and where the segment crosses the wall. A cut that does not apply is NaN.
    """
    end = wall + 1 if wall % 3 < 2 else wall - 2
    ax = corners[wall, 0]
    ay = corners[wall, 1]
    bx = corners[end, 0]
    by = corners[end, 1]

    vx = qx - px
    vy = qy - py
    length = math.sqrt(vx * vx + vy * vy)
    da = (vx * (ay - py) - vy * (ax - px)) / length
    db = (vx * (by - py) - vy * (bx - px)) / length
    if (da > tolerance and db > tolerance) or (da < -tolerance and db < -tolerance):
        return _SEEN, np.nan, np.nan, np.nan

    wx = bx - ax
    wy = by - ay
    reach = tolerance * math.sqrt(wx * wx + wy * wy)
    ep = wx * (py - ay) - wy * (px - ax)
    eq = wx * (qy - ay) - wy * (qx - ax)
    if (ep > reach and eq > reach) or (ep < -reach and eq < -reach):
        return _SEEN, np.nan, np.nan, np.nan
    if min(abs(da), abs(db)) > tolerance and min(abs(ep), abs(eq)) > reach:
        return _HIDDEN, np.nan, np.nan, np.nan

    beside_a = (vx * (ax - px) + vy * (ay - py)) / (length * length) if abs(da) <= tolerance else np.nan
    beside_b = (vx * (bx - px) + vy * (by - py)) / (length * length) if abs(db) <= tolerance else np.nan
    crossed = ep / (ep - eq) if (da > 0.0) != (db > 0.0) and (ep > 0.0) != (eq > 0.0) else np.nan
    return _NEAR, beside_a, beside_b, crossed


@callee
def _find_cuts(px: float, py: float, qx: float, qy: float, triangles: Triangulation) -> Floats:
    """Return where to cut the segment, as shares of its length, with 0 and 1; empty if a wall clearly blocks it.

    Looks at the cells that the segment passes, column by column. Each cell lists all triangles that come near it.
    """
    corners, links, cells, grid, tolerance = triangles
    cuts = np.empty(16)
    cuts[0] = 0.0
    cuts[1] = 1.0
    n = 2

    side = 1.0 / grid[2]
    columns = int(grid[3])
    rows = int(grid[4])
    left, right = (px, qx) if px < qx else (qx, px)
    slope = (qy - py) / (qx - px) if qx != px else 0.0
    first = min(max(int((left - grid[0]) * grid[2]), 0), columns - 1)
    last = min(max(int((right - grid[0]) * grid[2]), 0), columns - 1)

    for column in range(first, last + 1):
        y0 = py
        y1 = qy
        if first < last:
            y0 = py + slope * (max(left, grid[0] + column * side) - px)
            y1 = py + slope * (min(right, grid[0] + (column + 1) * side) - px)
        low = min(y0, y1) - tolerance
        high = max(y0, y1) + tolerance
        bottom = min(max(int((low - grid[1]) * grid[2]), 0), rows - 1)
        top = min(max(int((high - grid[1]) * grid[2]), 0), rows - 1)

        for cell in range(bottom * columns + column, top * columns + column + 1, columns):
            for k in range(cells[cell], cells[cell + 1]):
                for wall in range(3 * cells[k], 3 * cells[k] + 3):
                    if links[wall, 0] >= 0:
                        continue
                    judged, beside_a, beside_b, crossed = _touch(wall, px, py, qx, qy, corners, tolerance)
                    if judged == _HIDDEN:
                        return cuts[:0]
                    if judged == _NEAR:
                        for place in (beside_a, beside_b, crossed):
                            if 0.0 < place < 1.0:
                                cuts = _insert(place, cuts, n)
                                n += 1
    return cuts[:n]


@callee
def _insert(value: float, cuts: Floats, n: int) -> Floats:
    """Insert a value among n ascending values, and return the array. A full array is replaced by a longer one."""
    target = np.empty(2 * n) if n == len(cuts) else cuts
    k = n
    while k > 0 and cuts[k - 1] > value:
        target[k] = cuts[k - 1]
        k -= 1
    target[k] = value
    if n == len(cuts):
        for i in range(k):
            target[i] = cuts[i]
    return target


@callee
def _grazes(px: float, py: float, qx: float, qy: float, triangles: Triangulation) -> bool:
    """Return whether a segment passes the walls near it: its ends and the middle of every piece must be free."""
    length = math.hypot(qx - px, qy - py)
    tolerance = triangles[4]
    cuts = np.array([0.0, 1.0]) if length <= tolerance else _find_cuts(px, py, qx, qy, triangles)
    if len(cuts) == 0:
        return False
    for k in range(len(cuts) + 1):
        start = cuts[max(k - 1, 0)]
        end = cuts[min(k, len(cuts) - 1)]
        t = 0.5 * (start + end)
        if (start == end and 0.0 < t < 1.0) or 0.0 < (end - start) * length <= tolerance:
            continue
        if not point_is_free(px + t * (qx - px), py + t * (qy - py), triangles):
            return False
    return True


@borrowing
@kernel
def points_see(px: float, py: float, qx: float, qy: float, triangles: Triangulation) -> bool:
    """Whether two points see each other, metres, map frame; points in walls see nothing.

    O(s) for the s triangles that the segment passes.
    """
    # This does not call `sees_from`, because passing the map through one more call would cost a quarter of the time.
    t = find_triangle(px, py, triangles[0], triangles[2], triangles[3])
    found = _walk(t, px, py, qx, qy, triangles) if t >= 0 else _NEAR
    return found == _SEEN or (found == _NEAR and _grazes(px, py, qx, qy, triangles))


@borrowing
@callee
def sees_from(t: int, px: float, py: float, qx: float, qy: float, triangles: Triangulation) -> bool:
    """Return `points_see` for a point p in triangle t; t is -1 if no triangle contains p."""
    found = _walk(t, px, py, qx, qy, triangles) if t >= 0 else _NEAR
    return found == _SEEN or (found == _NEAR and _grazes(px, py, qx, qy, triangles))


@kernel
def segments_are_visible(p: Floats, q: Floats, triangles: Triangulation) -> Bools:
    """Line of sight between ``p[i]`` and ``q[i]``, each (n, 2), or (1, 2) for all: (n,) bool.

    Points in walls see nothing.
    """
    visible = np.empty(len(q) if len(p) == 1 else len(p), np.bool_)
    t = -1
    for i in range(len(visible)):
        j = i if len(p) > 1 else 0
        k = i if len(q) > 1 else 0
        if j == i:  # a single start is located only once
            t = find_triangle(p[j, 0], p[j, 1], triangles[0], triangles[2], triangles[3])
        visible[i] = sees_from(t, p[j, 0], p[j, 1], q[k, 0], q[k, 1], triangles)
    return visible
