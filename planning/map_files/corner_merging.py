"""Merges two corners of an obstacle into one, so that a box has four corners and not eight.

The new corner lies where the two neighbouring walls meet. Coordinates are integers, as in
:mod:`planning.map_files.grid_outline`, so all decisions on corners and walls are exact.
"""

from __future__ import annotations

from itertools import pairwise
from typing import TypeAlias

import numpy as np
from numpy.typing import NDArray

from planning.arrays import Bools, Ints
from planning.kernel import borrowing, callee, kernel

_Counts: TypeAlias = NDArray[np.int32]
"""Counts of cells in a row. They have 32 bits instead of 64, to save memory, because there is one count per cell."""


def merge_corners(rings: list[Ints], core: Bools) -> list[Ints]:
    """Replace both ends of a wall by the point where the neighbouring walls meet, unless a core cell would be lost.

    Let a, b, c, d be successive corners, with b and c reflex. A single point p replaces b and c. It lies on the free
    side of the wall bc, so that b and c lie in the obstacle or on its new walls ap and pd. The space cut off, between
    (a, b, c, d) and (a, p, d), contains no core cell and no part of another wall. Each merger removes one reflex
    corner.

    Args:
        rings: corners (n, 2) int, (x, y), free space to the left; simple, and not touching.
        core: (h, w) bool, cells that must remain free, all inside the rings.

    Returns:
        Rings of the same kind.

    Complexity: O(V²) for V corners, times a handful of sweeps.
    """
    sizes = [len(ring) for ring in rings]
    starts = np.concatenate([[0], np.cumsum(sizes)])
    points = np.concatenate(rings).astype(np.int64)
    before = np.arange(-1, len(points) - 1)
    after = np.arange(1, len(points) + 1)
    before[starts[:-1]], after[starts[1:] - 1] = starts[1:] - 1, starts[:-1]
    alive = np.ones(len(points), dtype=np.bool_)
    counts = np.zeros((core.shape[0], core.shape[1] + 1), dtype=np.int32)
    np.cumsum(core, axis=1, out=counts[:, 1:])
    while _sweep(points, before, after, alive, counts):
        pass
    return [points[start:end][alive[start:end]] for start, end in pairwise(starts)]


@kernel
def _sweep(points: Ints, before: Ints, after: Ints, alive: Bools, counts: _Counts) -> int:
    """Merge the ends of every wall that allows it, least lost space first. Return the number of mergers."""
    n = len(points)
    loss = np.full(n, -1.0)
    meeting = np.empty((n, 2), dtype=np.int64)
    for b in range(n):
        if alive[b]:
            loss[b] = _find_meeting(points, before[b], b, after[b], after[after[b]], meeting[b])

    touched = np.zeros(n, dtype=np.bool_)
    merged = 0
    for b in np.argsort(loss):
        if loss[b] < 0 or not alive[b]:
            continue
        a = before[b]
        c = after[b]
        d = after[c]
        if touched[a] or touched[b] or touched[c] or touched[d]:
            continue
        if _is_clear(points, after, alive, a, b, c, d, meeting[b], counts):
            points[b] = meeting[b]
            alive[c] = False
            after[b] = d
            before[d] = b
            touched[a] = touched[b] = touched[d] = True
            merged += 1
    return merged


@callee
def _find_meeting(points: Ints, a: int, b: int, c: int, d: int, meeting: Ints) -> float:
    """Write the lattice point that can replace b and c into `meeting`.

    Returns twice the area that would be lost, or -1 if there is no such point.
    """
    pa = points[a]
    pb = points[b]
    pc = points[c]
    pd = points[d]
    if d == a or _turn(pa, pb, pc) >= 0 or _turn(pb, pc, pd) >= 0:
        return -1.0

    along = pb - pa
    onward = pd - pc
    sine = along[0] * onward[1] - along[1] * onward[0]
    if sine >= 0:
        return -1.0
    share = ((pc[0] - pa[0]) * onward[1] - (pc[1] - pa[1]) * onward[0]) / sine
    x = int(np.floor(pa[0] + share * along[0]))
    y = int(np.floor(pa[1] + share * along[1]))

    best = -1.0
    p = np.empty(2, dtype=np.int64)
    for right in range(-2, 4):
        for up in range(-2, 4):
            p[0] = x + right
            p[1] = y + up
            first = _turn(pa, pb, p)
            middle = _turn(pb, pc, p)
            last = _turn(pc, pd, p)
            if first < 0 or middle <= 0 or last < 0 or _turn(pa, p, pd) >= 0:
                continue
            lost = float(first + middle + last)
            if best < 0 or lost < best:
                best = lost
                meeting[0], meeting[1] = p[0], p[1]
    return best


@borrowing
@callee
def _is_clear(
    points: Ints,
    after: Ints,
    alive: Bools,
    a: int,
    b: int,
    c: int,
    d: int,
    p: Ints,
    counts: _Counts,
) -> bool:
    """Return whether the triangles abp, bcp and cdp hold no core cell or corner, and no wall meets ap or pd.

    No wall crosses the old walls. So any other wall in the triangles must cross a new wall, or have a corner inside.
    """
    pa = points[a]
    pb = points[b]
    pc = points[c]
    pd = points[d]
    left = min(pa[0], pb[0], pc[0], pd[0], p[0])
    right = max(pa[0], pb[0], pc[0], pd[0], p[0])
    low = min(pa[1], pb[1], pc[1], pd[1], p[1])
    high = max(pa[1], pb[1], pc[1], pd[1], p[1])
    if left < 0 or low < 0 or right >= counts.shape[1] or high > counts.shape[0]:
        return False
    if _has_core(pa, pb, p, counts) or _has_core(pb, pc, p, counts) or _has_core(pc, pd, p, counts):
        return False

    for v in range(len(points)):
        w = after[v]
        is_beside = max(points[v, 0], points[w, 0]) < left or min(points[v, 0], points[w, 0]) > right
        is_above_or_below = max(points[v, 1], points[w, 1]) < low or min(points[v, 1], points[w, 1]) > high
        if is_beside or is_above_or_below or not alive[v]:
            continue
        if v not in (a, b, c, d) and (
            _holds(pa, pb, p, points[v]) or _holds(pb, pc, p, points[v]) or _holds(pc, pd, p, points[v])
        ):
            return False
        if v in (a, b, c):
            continue
        if w != a and _cross(pa, p, points[v], points[w]):
            return False
        if v != d and _cross(p, pd, points[v], points[w]):
            return False
    return True


@borrowing
@callee
def _turn(p: Ints, q: Ints, r: Ints) -> int:
    """Twice the signed area of a triangle: positive if r is to the left of pq."""
    doubled: int = (q[0] - p[0]) * (r[1] - p[1]) - (q[1] - p[1]) * (r[0] - p[0])
    return doubled


@borrowing
@callee
def _holds(p: Ints, q: Ints, r: Ints, point: Ints) -> bool:
    """Whether the closed, counter-clockwise triangle pqr contains a point. False if the triangle has no area."""
    inside: bool = (
        _turn(p, q, r) > 0 and _turn(p, q, point) >= 0 and _turn(q, r, point) >= 0 and _turn(r, p, point) >= 0
    )
    return inside


@callee
def _cross(p: Ints, q: Ints, r: Ints, s: Ints) -> bool:
    """Whether the closed segments pq and rs meet."""
    if max(p[0], q[0]) < min(r[0], s[0]) or max(r[0], s[0]) < min(p[0], q[0]):
        return False
    if max(p[1], q[1]) < min(r[1], s[1]) or max(r[1], s[1]) < min(p[1], q[1]):
        return False
    sides_of_pq = np.sign(_turn(p, q, r)) * np.sign(_turn(p, q, s))
    sides_of_rs = np.sign(_turn(r, s, p)) * np.sign(_turn(r, s, q))
    return bool(sides_of_pq <= 0 and sides_of_rs <= 0)


@callee
def _has_core(p: Ints, q: Ints, r: Ints, counts: _Counts) -> bool:
    """Whether a triangle overlaps a core cell, checked row by row; `counts` are the core cells left of each column."""
    if _turn(p, q, r) == 0:
        return False
    for row in range(min(p[1], q[1], r[1]), max(p[1], q[1], r[1])):
        left = np.inf
        right = -np.inf
        for start, end in ((p, q), (q, r), (r, p)):
            low = max(row, min(start[1], end[1]))
            high = min(row + 1, max(start[1], end[1]))
            if low > high:
                continue
            for y in (low, high):
                if start[1] == end[1]:
                    left = min(left, start[0], end[0])
                    right = max(right, start[0], end[0])
                else:
                    x = start[0] + (end[0] - start[0]) * ((y - start[1]) / (end[1] - start[1]))
                    left = min(left, x)
                    right = max(right, x)

        if counts[row, int(np.ceil(right))] > counts[row, int(np.floor(left))]:
            return True
    return False
