"""The legs of a place: the segments to the visible reflex vertices past which a shortest path can go on.

A shortest path is *tangent* at each vertex where it bends: it could continue straight without immediately entering a
wall. So only a few of the vertices in sight are ends of legs.
"""

from __future__ import annotations

import math
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Floats, Int32s, Ints
from planning.environment.expansion import enter, find_doors, grow, is_on_side, look_through
from planning.environment.line_of_sight import points_see
from planning.environment.triangulation import Triangulation
from planning.kernel import borrowing, callee, kernel
from planning.plane import APART_M, PITCH_M

Legs: TypeAlias = tuple[Ints, Ints, Floats]
"""``starts``, reflex vertices, and lengths in metres. Place i has the entries ``starts[i]`` to ``starts[i + 1]`` of the
last two arrays."""

_NEXT_TO: Final = 4.0
"""Within this many tolerances of a vertex, a leg to it needs no test of tangency."""


@borrowing
@callee
def is_tangent(px: float, py: float, corners: Floats, i: int, tolerance: float) -> bool:
    """Whether the segment from p could continue straight past reflex vertex i: its neighbours are on one side.

    p is known to ± tolerance, so the nearer p is, the less certain is the line beyond the vertex. An uncertain case
    counts as tangent, which costs time but never loses a path.
    """
    vx, vy = corners[i, 1, 0], corners[i, 1, 1]
    ux, uy = vx - px, vy - py
    left = right = True
    for k in range(0, 3, 2):
        wx, wy = corners[i, k, 0] - vx, corners[i, k, 1] - vy
        side = ux * wy - uy * wx
        doubt = tolerance * (abs(ux) + abs(uy) + abs(wx) + abs(wy))
        left = left and side >= -doubt
        right = right and side <= doubt
    return left or right


@borrowing
@callee
def find_first_portal(corners: Floats) -> int:
    """Return the index at which the ends of portals begin. They come last, and are their own neighbours."""
    first = len(corners)
    while (
        first
        and corners[first - 1, 0, 0] == corners[first - 1, 2, 0]
        and corners[first - 1, 0, 1] == corners[first - 1, 2, 1]
    ):
        first -= 1
    return first


@kernel
def find_legs(px: float, py: float, corners: Floats, numbers: Int32s, triangles: Triangulation) -> tuple[Ints, Floats]:
    """Return the legs of a free place: reflex vertices that it sees by tangent segments, and their distances, metres.

    O(s) for the s triangles that it sees.
    """
    tolerance = triangles[4]
    t, px, py = enter(px, py, triangles)
    seen, _, _ = look_through(px, py, find_doors(t, px, py, triangles), triangles)

    lengths = np.empty(len(seen))
    n = 0
    for k in range(len(seen)):
        i = int(numbers[triangles[1][seen[k], 1]])
        if i >= 0 and (n == 0 or seen[n - 1] != i):
            length = math.hypot(corners[i, 1, 0] - px, corners[i, 1, 1] - py)
            # `find_doors` treats a place next to a vertex as lying on it. The test of tangency would fail there.
            if length <= _NEXT_TO * tolerance or is_tangent(px, py, corners, i, tolerance):
                seen[n] = i
                lengths[n] = length
                n += 1

    first = find_first_portal(corners)
    if first == len(corners):
        return seen[:n], lengths[:n]
    bends = np.empty(n + len(corners) - first, np.int64)
    legs = np.empty(n + len(corners) - first)
    for k in range(n):
        bends[k], legs[k] = seen[k], lengths[k]
    for i in range(first, len(corners)):
        x, y = corners[i, 1, 0], corners[i, 1, 1]
        if abs(x - px) < APART_M and points_see(px, py, x, y, triangles):
            bends[n] = i
            legs[n] = math.hypot(x - px, y - py)
            n += 1
    return bends[:n], legs[:n]


@kernel
def find_all_legs(places: Floats, corners: Floats, numbers: Int32s, triangles: Triangulation) -> Legs:
    """The legs of free places (n, 2), metres, one after the other. O(n s)."""
    starts = np.zeros(len(places) + 1, np.int64)
    bends = np.empty(256, np.int64)
    lengths = np.empty(256)
    n = 0
    for i in range(len(places)):
        found, legs = find_legs(places[i, 0], places[i, 1], corners, numbers, triangles)
        for k in range(len(found)):
            if n == len(bends):
                bends = grow(bends)
                lengths = grow(lengths)
            bends[n], lengths[n] = found[k], legs[k]
            n += 1
        starts[i + 1] = n
    return starts, bends[:n].copy(), lengths[:n].copy()


@kernel
def list_legs(
    t: int,
    px: float,
    py: float,
    qx: float,
    qy: float,
    corners: Floats,
    numbers: Int32s,
    possible: Int32s,
    triangles: Triangulation,
) -> tuple[Ints, Floats, Floats]:
    """Return the candidate legs of a free place p on a path to q. The leg with the least lower bound comes first.

    Args:
        t: the triangle that holds p, or -1.
        px: x of p, metres, map frame.
        py: y of p.
        qx: x of q.
        qy: y of q.
        corners: as in `planning.paths.corner_paths.CornerPaths`.
        numbers: as in `CornerPaths`.
        possible: as in `CornerPaths`.
        triangles: the map.

    Returns:
        bends: (n,) int: reflex vertices; -1 - i stands for a vertex i that may be hidden.
        lengths: (n,) metres: the length of each leg.
        least: (n,) metres: a lower bound on the length of a path over each leg.

    Complexity: O(n). If p is on a side of a triangle or sees very many vertices, O(s) for the s triangles that p sees.
    """
    size = possible[t + 1] - possible[t] if t >= 0 else 0
    sure = size == 0 or is_on_side(t, px, py, triangles)
    listed = size
    first = find_first_portal(corners)
    if sure:
        bends, lengths = find_legs(px, py, corners, numbers, triangles)
        size = len(bends)
    else:
        size += len(corners) - first
        bends = np.empty(size, np.int64)
        lengths = np.empty(size)

    least = np.empty(size)
    n = best = 0
    for k in range(size):
        i = bends[k] if sure else possible[possible[t] + k] if k < listed else first + k - listed
        x, y = corners[i, 1, 0], corners[i, 1, 1]
        if sure or (is_tangent(px, py, corners, i, triangles[4]) if k < listed else abs(x - px) < APART_M):
            bends[n] = i if sure else -1 - i
            lengths[n] = math.sqrt((x - px) * (x - px) + (y - py) * (y - py))
            dx = x - qx if first == len(corners) else x - qx - PITCH_M * round((x - qx) / PITCH_M)
            least[n] = lengths[n] + math.sqrt(dx * dx + (y - qy) * (y - qy))
            best = n if least[n] < least[best] else best
            n += 1

    if n > 1:
        bends[0], bends[best] = bends[best], bends[0]
        lengths[0], lengths[best] = lengths[best], lengths[0]
        least[0], least[best] = least[best], least[0]
    return bends[:n], lengths[:n], least[:n]
