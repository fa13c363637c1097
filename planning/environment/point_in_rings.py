"""Tests whether rings enclose a point. The rings need not bound a valid map yet."""

from __future__ import annotations

from planning.arrays import Floats
from planning.kernel import borrowing, kernel


@borrowing
@kernel
def rings_hold(x: float, y: float, walls: Floats, tolerance: float) -> bool:
    """Whether a point lies in the closed space that walls (w, 2, 2) bound, metres, or within the tolerance of them.

    O(w). Counts the walls that a ray to the right crosses. Also measures the distance from each wall, because a point
    that lies on a wall could be rounded to either side.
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
