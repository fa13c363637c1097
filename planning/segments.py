"""Distances between points, segments and capsules. All lengths are metres.

A *capsule* is the set of points within a radius of a segment. An array of capsules is (n, 5) float: x and y of one end,
x and y of the other, and the radius. A disc is a capsule whose ends coincide.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import borrowing, callee, kernel

NO_CAPSULES: Final[Floats] = np.empty((0, 5))

SHORTLIST_M: Final = 0.6
"""How far a :func:`shortlist` of capsules stays valid. A longer list is made less often, but takes longer to search."""

Bounds: TypeAlias = tuple[float, float, float, float]
"""A rectangle along the axes: its least x and y, and its greatest x and y."""


@kernel
def measure_from(x: float, y: float, points: Floats) -> Floats:
    """The distances (n,) from a position to points (n, 2)."""
    distances = np.empty(len(points))
    for row in range(len(points)):
        dx = points[row, 0] - x
        dy = points[row, 1] - y
        distances[row] = math.sqrt(dx * dx + dy * dy)
    return distances


@callee
def offset_from_segment(x: float, y: float, ax: float, ay: float, bx: float, by: float) -> tuple[float, float]:
    """The vector to the point (x, y) from the nearest point of the segment between a and b."""
    u = bx - ax
    v = by - ay
    x = x - ax
    y = y - ay
    share = min(max((u * x + v * y) / max(u * u + v * v, 1e-18), 0.0), 1.0)
    return x - share * u, y - share * v


@kernel
def distance_to_segment(x: float, y: float, ax: float, ay: float, bx: float, by: float) -> float:
    """The distance of the point (x, y) from the segment between a and b."""
    x, y = offset_from_segment(x, y, ax, ay, bx, by)
    return math.sqrt(x * x + y * y)


@borrowing
@kernel
def distance_to_capsules(x: float, y: float, capsules: Floats) -> float:
    """The distance of a point from the nearest capsule; below 0 inside one, and infinite if there is none."""
    least = math.inf
    for i in range(len(capsules)):
        off = distance_to_segment(x, y, capsules[i, 0], capsules[i, 1], capsules[i, 2], capsules[i, 3])
        least = min(least, off - capsules[i, 4])
    return least


@kernel
def gap_between(ax: float, ay: float, bx: float, by: float, cx: float, cy: float, dx: float, dy: float) -> float:
    """Return the distance between the segments ab and cd."""
    c_side = (bx - ax) * (cy - ay) - (by - ay) * (cx - ax)
    d_side = (bx - ax) * (dy - ay) - (by - ay) * (dx - ax)
    a_side = (dx - cx) * (ay - cy) - (dy - cy) * (ax - cx)
    b_side = (dx - cx) * (by - cy) - (dy - cy) * (bx - cx)
    if c_side * d_side < 0.0 and a_side * b_side < 0.0:
        return 0.0
    return min(
        min(distance_to_segment(ax, ay, cx, cy, dx, dy), distance_to_segment(bx, by, cx, cy, dx, dy)),
        min(distance_to_segment(cx, cy, ax, ay, bx, by), distance_to_segment(dx, dy, ax, ay, bx, by)),
    )


@kernel
def gaps_to_capsules(ax: float, ay: float, bx: float, by: float, capsules: Floats) -> Floats:
    """The distance (n,) of the segment between a and b from each capsule; below 0 where it enters one."""
    gaps = np.empty(len(capsules))
    for i in range(len(capsules)):
        gaps[i] = gap_between(ax, ay, bx, by, capsules[i, 0], capsules[i, 1], capsules[i, 2], capsules[i, 3])
        gaps[i] -= capsules[i, 4]
    return gaps


@kernel
def list_capsules_within(x: float, y: float, capsules: Floats, within_m: float) -> Floats:
    """Those (k, 5) of some capsules (n, 5) that are nearer to a point than a distance, in their order."""
    near = np.empty((len(capsules), 5))
    count = 0
    for i in range(len(capsules)):
        ax, ay, bx, by, radius_m = capsules[i]
        if is_beyond_bounds((x, y, x, y), ax, ay, bx, by, within_m + radius_m):
            continue

        if distance_to_segment(x, y, ax, ay, bx, by) - radius_m < within_m:
            for column in range(5):
                near[count, column] = capsules[i, column]
            count += 1
    return near[:count]


@callee
def is_beyond_bounds(bounds: Bounds, ax: float, ay: float, bx: float, by: float, by_m: float) -> bool:
    """Whether the rectangle around the segment from a to b is more than ``by_m`` from another. It takes no root."""
    left, bottom, right, top = bounds
    across_m = max(max(min(ax, bx) - right, left - max(ax, bx)), 0.0)
    along_m = max(max(min(ay, by) - top, bottom - max(ay, by)), 0.0)
    return across_m * across_m + along_m * along_m > by_m * by_m + 1e-9


@kernel
def list_discs(centres: Floats, radius_m: float) -> Floats:
    """The capsules (n, 5) of equal discs around some centres (n, 2)."""
    discs = np.empty((len(centres), 5))
    for i in range(len(centres)):
        put_disc(discs, i, centres[i, 0], centres[i, 1], radius_m)
    return discs


@borrowing
@callee
def put_disc(capsules: Floats, row: int, x: float, y: float, radius_m: float) -> None:
    """Write a disc into one row of some capsules (n, 5)."""
    capsules[row, 0], capsules[row, 1] = x, y
    capsules[row, 2], capsules[row, 3] = x, y
    capsules[row, 4] = radius_m


@kernel
def find_clear(points: Floats, walls: Floats, by_m: float) -> Bools:
    """Return, for each point (p, 2), whether it lies farther than ``by_m`` from all capsules (w, 5)."""
    is_clear = np.ones(len(points), np.bool_)
    rows = np.empty(len(walls), np.int64)
    count = 0
    listed_x, listed_y = math.inf, math.inf

    for p in range(len(points)):
        x, y = points[p, 0], points[p, 1]
        if max(abs(x - listed_x), abs(y - listed_y)) > SHORTLIST_M:
            count = shortlist(rows, walls, x, y, by_m)
            listed_x, listed_y = x, y

        for listed in range(count):
            i = rows[listed]
            if distance_to_segment(x, y, walls[i, 0], walls[i, 1], walls[i, 2], walls[i, 3]) - walls[i, 4] <= by_m:
                is_clear[p] = False
                break
    return is_clear


@borrowing
@callee
def shortlist(rows: Ints, capsules: Floats, x: float, y: float, within_m: float) -> int:
    """Write into ``rows`` (n,) which capsules (n, 5) may come within a distance of a point. Return their number.

    The list serves all points up to :data:`SHORTLIST_M` from (x, y) along each axis, such as the next hits of a scan.
    """
    count = 0
    for i in range(len(capsules)):
        ax, ay = capsules[i, 0] - x, capsules[i, 1] - y
        bx, by = capsules[i, 2] - x, capsules[i, 3] - y
        apart_m = max(abs(ax + bx) - abs(ax - bx), abs(ay + by) - abs(ay - by)) * 0.5  # from the box around it
        rows[count] = i  # the next capsule overwrites it unless it is counted, which saves a branch
        count += apart_m - capsules[i, 4] < within_m + SHORTLIST_M + 1e-9
    return count
