"""Kernels that look for superfluous corners of rings, and for walls that meet wrongly."""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import borrowing, callee, kernel

NOTHING = 0
TOUCHES = 1
CROSSES = 2
"""How two walls meet."""

_RUN = 32
"""Number of successive walls that share one bounding box, called a run. The walls of a run are tested only if their box
is near."""


@kernel
def find_corners(ring: Floats, tolerance: float) -> Bools:
    """Return a mask (n,) of the points of a ring (n, 2) that `clean_ring` keeps.

    Checks the neighbours of each removed point again.
    """
    n = ring.shape[0]
    kept = np.ones(n, np.bool_)
    before = np.arange(-1, n - 1)
    after = np.arange(1, n + 1)
    before[0] = n - 1
    after[n - 1] = 0

    i = 0
    left = n
    settled = 0
    while settled < left and left >= 3:
        b = before[i]
        a = after[i]
        if _is_superfluous(ring[b, 0], ring[b, 1], ring[i, 0], ring[i, 1], ring[a, 0], ring[a, 1], tolerance):
            kept[i] = False
            after[b] = a
            before[a] = b
            left -= 1
            settled = max(0, settled - 2)
            i = b
        else:
            settled += 1
            i = a
    return kept


@callee
def _is_superfluous(bx: float, by: float, x: float, y: float, ax: float, ay: float, tolerance: float) -> bool:
    """Whether a point repeats its predecessor b, or lies on the segment from b to its successor a."""
    hx = x - bx
    hy = y - by
    if math.hypot(hx, hy) <= tolerance:
        return True
    sx = ax - bx
    sy = ay - by
    length = math.hypot(sx, sy)
    if length <= tolerance:
        return False
    along = (hx * sx + hy * sy) / length
    return abs(hx * sy - hy * sx) <= tolerance * length and 0.0 <= along <= length


@callee
def _distance_squared(px: float, py: float, ax: float, ay: float, bx: float, by: float) -> float:
    wx = bx - ax
    wy = by - ay
    t = min(1.0, max(0.0, ((px - ax) * wx + (py - ay) * wy) / (wx * wx + wy * wy)))
    dx = ax + t * wx - px
    dy = ay + t * wy - py
    return dx * dx + dy * dy


@borrowing
@callee
def _meet(a: Floats, b: Floats, shared: int, tolerance: float) -> tuple[int, float, float]:
    """Return how two walls (2, 2) meet, and where. ``shared`` counts the ends that they share by construction.

    If ``shared`` is 1, b starts where a ends. That point is ignored, so the walls meet only if one folds back onto the
    other (a spike).
    """
    squared = tolerance * tolerance
    ax = a[0, 0]
    ay = a[0, 1]
    bx = a[1, 0]
    by = a[1, 1]
    cx = b[0, 0]
    cy = b[0, 1]
    dx = b[1, 0]
    dy = b[1, 1]

    if _distance_squared(dx, dy, ax, ay, bx, by) <= squared:
        return TOUCHES, dx, dy
    if _distance_squared(ax, ay, cx, cy, dx, dy) <= squared:
        return TOUCHES, ax, ay
    if shared == 1:
        return NOTHING, 0.0, 0.0
    if _distance_squared(cx, cy, ax, ay, bx, by) <= squared:
        return TOUCHES, cx, cy
    if _distance_squared(bx, by, cx, cy, dx, dy) <= squared:
        return TOUCHES, bx, by

    sa = (dx - cx) * (ay - cy) - (dy - cy) * (ax - cx)
    sb = (dx - cx) * (by - cy) - (dy - cy) * (bx - cx)
    sc = (bx - ax) * (cy - ay) - (by - ay) * (cx - ax)
    sd = (bx - ax) * (dy - ay) - (by - ay) * (dx - ax)
    if (sa > 0.0) != (sb > 0.0) and (sc > 0.0) != (sd > 0.0):
        t = sa / (sa - sb)
        return CROSSES, ax + t * (bx - ax), ay + t * (by - ay)
    return NOTHING, 0.0, 0.0


@kernel
def find_conflict(
    walls: Floats, ring_of_wall: Ints, ring_starts: Ints, tolerance: float
) -> tuple[int, int, int, float, float]:
    """Return the first pair of walls that cross, or else the first that touch: kind, both walls, x and y."""
    found = (NOTHING, 0, 0, 0.0, 0.0)
    w = walls.shape[0]
    boxes = _find_boxes(walls)
    for i in range(w):
        low_x = min(walls[i, 0, 0], walls[i, 1, 0]) - tolerance
        high_x = max(walls[i, 0, 0], walls[i, 1, 0]) + tolerance
        low_y = min(walls[i, 0, 1], walls[i, 1, 1]) - tolerance
        high_y = max(walls[i, 0, 1], walls[i, 1, 1]) + tolerance
        start = ring_starts[ring_of_wall[i]]
        end = ring_starts[ring_of_wall[i] + 1]

        for run in range((i + 1) // _RUN, len(boxes)):
            box = boxes[run]
            if box[0] > high_x or box[2] < low_x or box[1] > high_y or box[3] < low_y:
                continue
            for j in range(max(i + 1, run * _RUN), min(w, (run + 1) * _RUN)):
                if (
                    min(walls[j, 0, 0], walls[j, 1, 0]) > high_x
                    or max(walls[j, 0, 0], walls[j, 1, 0]) < low_x
                    or min(walls[j, 0, 1], walls[j, 1, 1]) > high_y
                    or max(walls[j, 0, 1], walls[j, 1, 1]) < low_y
                ):
                    continue

                if j == i + 1 and j < end:
                    kind, x, y = _meet(walls[i], walls[j], 1, tolerance)
                elif i == start and j == end - 1:
                    kind, x, y = _meet(walls[j], walls[i], 1, tolerance)
                else:
                    kind, x, y = _meet(walls[i], walls[j], 0, tolerance)
                if kind == CROSSES:
                    return kind, i, j, x, y
                if kind == TOUCHES and found[0] == NOTHING:
                    found = (kind, i, j, x, y)
    return found


@callee
def _find_boxes(walls: Floats) -> Floats:
    """Return the bounding box of each run of walls: (r, 4), least x and y, greatest x and y."""
    boxes = np.empty((-(-walls.shape[0] // _RUN), 4))
    for run in range(len(boxes)):
        some = walls[run * _RUN : (run + 1) * _RUN]
        boxes[run] = some[:, :, 0].min(), some[:, :, 1].min(), some[:, :, 0].max(), some[:, :, 1].max()
    return boxes
