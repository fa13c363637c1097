"""Line of sight as `planning.environment.line_of_sight` defines it, by a scan of all walls: a reference for tests.

Symbols are those of that module.
"""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import kernel


@kernel
def point_is_free(x: float, y: float, walls: Floats, tolerance: float) -> bool:
    """Whether a point lies in the closed free space, which reaches ``tolerance`` into the walls.

    ``walls`` (w, 2, 2) float, metres, map frame. O(w): counts crossings of the ray to the right, and measures the
    distance from each wall, as rounding could put a point on a wall to either side.
    """
    inside = False
    squared = tolerance * tolerance
    for i in range(walls.shape[0]):
        ax = walls[i, 0, 0] - x
        ay = walls[i, 0, 1] - y
        bx = walls[i, 1, 0] - x
        by = walls[i, 1, 1] - y
        if min(ay, by) > tolerance or max(ay, by) < -tolerance or max(ax, bx) < -tolerance:
            continue
        wx = bx - ax
        wy = by - ay
        t = min(1.0, max(0.0, -(ax * wx + ay * wy) / (wx * wx + wy * wy)))
        nx = ax + t * wx
        ny = ay + t * wy
        if nx * nx + ny * ny <= squared:
            return True
        if (ay > 0.0) != (by > 0.0) and (ax * by - ay * bx > 0.0) == (by > ay):
            inside = not inside
    return inside


@kernel
def _find_touches(px: float, py: float, qx: float, qy: float, walls: Floats, tolerance: float, touching: Ints) -> int:
    """Write the walls that the segment touches into ``touching`` (w,).

    Returns their number, or −1 − i if wall i clearly blocks.
    """
    ux = qx - px
    uy = qy - py
    length = math.sqrt(ux * ux + uy * uy)
    ux = ux / length
    uy = uy / length
    n = 0
    for i in range(walls.shape[0]):
        ax = walls[i, 0, 0]
        ay = walls[i, 0, 1]
        bx = walls[i, 1, 0]
        by = walls[i, 1, 1]
        da = ux * (ay - py) - uy * (ax - px)
        db = ux * (by - py) - uy * (bx - px)
        if (da > tolerance and db > tolerance) or (da < -tolerance and db < -tolerance):
            continue
        wx = bx - ax
        wy = by - ay
        reach = tolerance * math.sqrt(wx * wx + wy * wy)
        ep = wx * (py - ay) - wy * (px - ax)
        eq = wx * (qy - ay) - wy * (qx - ax)
        if (ep > reach and eq > reach) or (ep < -reach and eq < -reach):
            continue
        if min(abs(da), abs(db)) > tolerance and min(abs(ep), abs(eq)) > reach:
            return -1 - i
        touching[n] = i
        n += 1
    return n


@kernel
def _pieces_are_free(
    px: float, py: float, qx: float, qy: float, walls: Floats, tolerance: float, touching: Ints
) -> bool:
    """Whether the middle of every piece between touches is free, given that no wall clearly blocks the segment."""
    vx = qx - px
    vy = qy - py
    length = math.sqrt(vx * vx + vy * vy)
    cuts = np.empty(2 + 3 * len(touching))
    cuts[0] = 0.0
    cuts[1] = 1.0
    n = 2
    for i in touching:
        ax = walls[i, 0, 0]
        ay = walls[i, 0, 1]
        bx = walls[i, 1, 0]
        by = walls[i, 1, 1]
        da = (vx * (ay - py) - vy * (ax - px)) / length
        db = (vx * (by - py) - vy * (bx - px)) / length
        if abs(da) <= tolerance:
            cuts[n] = (vx * (ax - px) + vy * (ay - py)) / (length * length)
            n += 1
        if abs(db) <= tolerance:
            cuts[n] = (vx * (bx - px) + vy * (by - py)) / (length * length)
            n += 1
        ep = (bx - ax) * (py - ay) - (by - ay) * (px - ax)
        eq = (bx - ax) * (qy - ay) - (by - ay) * (qx - ax)
        if (da > 0.0) != (db > 0.0) and (ep > 0.0) != (eq > 0.0):
            cuts[n] = ep / (ep - eq)
            n += 1
    ordered = np.sort(cuts[:n])
    for k in range(n - 1):
        start = max(0.0, ordered[k])
        end = min(1.0, ordered[k + 1])
        if (end - start) * length <= tolerance:
            continue
        t = 0.5 * (start + end)
        if not point_is_free(px + t * vx, py + t * vy, walls, tolerance):
            return False
    return True


@kernel
def free_points_see(px: float, py: float, qx: float, qy: float, walls: Floats, tolerance: float) -> bool:
    """Whether two points known to lie in the closed free space see each other.

    O(w), and O(w) more for each piece between touches.
    """
    if math.hypot(qx - px, qy - py) <= tolerance:
        return True
    touching = np.empty(walls.shape[0], np.int64)
    n = _find_touches(px, py, qx, qy, walls, tolerance, touching)
    return n == 0 or (n > 0 and _pieces_are_free(px, py, qx, qy, walls, tolerance, touching[:n]))


@kernel
def free_points_see_next(
    px: float, py: float, qx: float, qy: float, walls: Floats, tolerance: float, blocker: Ints
) -> bool:
    """The same as `free_points_see`, for one segment after the other.

    ``blocker`` (1,) keeps the wall that blocked last, which is tried first: it often blocks the next segment, too.
    """
    if math.hypot(qx - px, qy - py) <= tolerance:
        return True
    touching = np.empty(walls.shape[0], np.int64)
    last = blocker[0]
    if _find_touches(px, py, qx, qy, walls[last : last + 1], tolerance, touching) < 0:
        return False
    n = _find_touches(px, py, qx, qy, walls, tolerance, touching)
    if n < 0:
        blocker[0] = -1 - n
        return False
    return n == 0 or _pieces_are_free(px, py, qx, qy, walls, tolerance, touching[:n])


@kernel
def points_are_free(points: Floats, walls: Floats, tolerance: float) -> Bools:
    """`point_is_free` of each row of ``points`` (n, 2): (n,) bool. O(n w)."""
    free = np.empty(points.shape[0], np.bool_)
    for i in range(points.shape[0]):
        free[i] = point_is_free(points[i, 0], points[i, 1], walls, tolerance)
    return free


@kernel
def segments_are_visible(p: Floats, q: Floats, walls: Floats, tolerance: float) -> Bools:
    """Line of sight between ``p[i]`` and ``q[i]``, each (n, 2): (n,) bool. Points in walls see nothing. O(n w)."""
    visible = np.empty(p.shape[0], np.bool_)
    for i in range(p.shape[0]):
        px = p[i, 0]
        py = p[i, 1]
        qx = q[i, 0]
        qy = q[i, 1]
        visible[i] = (
            point_is_free(px, py, walls, tolerance)
            and point_is_free(qx, qy, walls, tolerance)
            and free_points_see(px, py, qx, qy, walls, tolerance)
        )
    return visible


@kernel
def visible_pairs(points: Floats, walls: Floats, tolerance: float) -> Bools:
    """The visibility matrix A of ``points`` (n, 2): (n, n) bool, symmetric, True on the diagonal. O(n² w).

    Thesis §3.1. A point in a wall sees nothing but itself.
    """
    n = points.shape[0]
    free = points_are_free(points, walls, tolerance)
    blocker = np.zeros(1, np.int64)
    seen = np.zeros((n, n), np.bool_)
    for i in range(n):
        seen[i, i] = True
        if free[i]:
            for j in range(i + 1, n):
                if free[j] and free_points_see_next(
                    points[i, 0], points[i, 1], points[j, 0], points[j, 1], walls, tolerance, blocker
                ):
                    seen[i, j] = seen[j, i] = True
    return seen
