"""Traces the outline of a grid's free cells, with few corners, and never through a wall.

All coordinates are integers: cell ``(row, column)`` is the square between the lattice points ``(column, row)`` and
``(column + 1, row + 1)``, and every corner of an outline is a lattice point. So all decisions are exact.
"""

from __future__ import annotations

import heapq

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import borrowing, callee, kernel
from planning.map_files.corner_merging import merge_corners

_BUCKET = 16
"""Side of the square buckets that index the corners, in cells."""


def outline(free: Bools, depth: Floats, tolerance: float) -> list[Ints]:
    """Rings around one component of free cells, free space to the left, simplified towards the inside only.

    The simplified outline never leaves the free cells, and it cuts off only cells whose ``depth`` is at most
    ``tolerance``. Its rings are simple and do not touch.

    Args:
        free: (h, w) bool, a single component, connected by sides; no two of its cells meet in a corner only.
        depth: (h, w) float, cells: distance from each free cell's centre to the centre of the nearest cell that is not
            free. It bounds the distance from every point of the cell to the wall.
        tolerance: in cells.

    Returns:
        Rings of corners, each (n, 2) int, (x, y); the outer one first.
    """
    rings = trace(free)
    core = free & (depth > tolerance)
    size = 0
    while size != (size := sum(map(len, rings))):
        rings = merge_corners(cut_corners(rings, core, tolerance), core)
    return rings


def without_pinches(free: Bools, depth: Floats) -> Bools:
    """Return the free cells, with one cell removed wherever two cells meet only in a corner.

    The outline would touch itself at such a corner.

    Args:
        free: (h, w) bool.
        depth: (h, w) float: of two such cells, the one with the smaller depth is removed.
    """
    free = free.copy()
    while True:
        lower_left = free[:-1, :-1]
        lower_right = free[:-1, 1:]
        upper_left = free[1:, :-1]
        upper_right = free[1:, 1:]
        rising = np.argwhere(lower_left & upper_right & ~lower_right & ~upper_left)
        falling = np.argwhere(lower_right & upper_left & ~lower_left & ~upper_right)
        if len(rising) + len(falling) == 0:
            return free
        below = np.concatenate([rising, np.add(falling, (0, 1))])
        above = np.concatenate([np.add(rising, (1, 1)), np.add(falling, (1, 0))])
        gone = np.where((depth[tuple(below.T)] < depth[tuple(above.T)])[:, None], below, above)
        free[tuple(gone.T)] = False


def trace(free: Bools) -> list[Ints]:
    """Rings around free cells, free space to the left, with corners only where the outline turns.

    Args:
        free: (h, w) bool, with no two cells that meet in a corner only.

    Returns:
        Rings of corners, each (n, 2) int, (x, y); the one with the largest signed area first.
    """
    height, width = free.shape
    padded = np.pad(free, 1)
    stride = width + 1
    steps: dict[int, int] = {}

    # The walk along the side of a cell towards (up, right) starts at the cell's corner `at` and goes by `step`.
    for (up, right), at, step in (
        ((-1, 0), (0, 0), (0, 1)),
        ((0, 1), (0, 1), (1, 0)),
        ((1, 0), (1, 1), (0, -1)),
        ((0, -1), (1, 0), (-1, 0)),
    ):
        beyond = padded[1 + up : 1 + up + height, 1 + right : 1 + right + width]
        rows, columns = np.nonzero(free & ~beyond)
        starts = (rows + at[0]) * stride + columns + at[1]
        steps.update(dict.fromkeys(starts.tolist(), step[0] * stride + step[1]))

    rings = []
    while steps:
        place, step_here = steps.popitem()
        ring = [place]
        place += step_here
        while place in steps:
            ring.append(place)
            place += steps.pop(place)
        moves = np.diff([ring[-1], *ring, ring[0]])
        rows, columns = np.divmod(np.array(ring)[moves[:-1] != moves[1:]], stride)
        rings.append(np.stack([columns, rows], axis=1))
    return sorted(rings, key=_signed_area, reverse=True)


def _signed_area(ring: Ints) -> float:
    x, y = ring.T
    return float(x[:-1] @ y[1:] - y[:-1] @ x[1:] + x[-1] * y[0] - y[-1] * x[0]) / 2


def _corners(cells: Bools) -> Ints:
    """Lattice points (n, 2) where the outline of the cells turns."""
    padded = np.pad(cells, 1).astype(np.int8)
    around = padded[:-1, :-1] + padded[:-1, 1:] + padded[1:, :-1] + padded[1:, 1:]
    diagonal = (around == 2) & (padded[:-1, :-1] == padded[1:, 1:])
    return np.argwhere((around == 1) | (around == 3) | diagonal)[:, ::-1]


def cut_corners(rings: list[Ints], core: Bools, tolerance: float) -> list[Ints]:
    """Remove convex corners, if the wall moves by at most the tolerance and no core cell is lost.

    Args:
        rings: corners (n, 2) int, free space to the left; simple, and not touching.
        core: (h, w) bool, cells that must remain free, all inside the rings.
        tolerance: in cells, how far the new wall may be from the corner it replaces.

    Returns:
        Rings of the same kind, whose corners are a subset of the given ones.
    """
    sizes = [len(ring) for ring in rings]
    starts = np.concatenate([[0], np.cumsum(sizes)])
    corners = np.arange(starts[-1])
    before = corners - 1
    after = corners + 1
    before[starts[:-1]] = starts[1:] - 1
    after[starts[1:] - 1] = starts[:-1]

    points = np.concatenate([*rings, _corners(core)]).astype(np.int64)
    shape = points.max(axis=0) // _BUCKET + 1
    bucket = points[:, 1] // _BUCKET * shape[0] + points[:, 0] // _BUCKET
    order = np.argsort(bucket, kind="stable")
    bucket_starts = np.searchsorted(bucket[order], np.arange(shape[0] * shape[1] + 1))

    alive = np.ones(len(corners), dtype=np.bool_)
    while _cut_corners(points, before, after, alive, order, bucket_starts, shape[0], tolerance):
        pass
    return [ring[kept] for ring, kept in zip(rings, np.split(alive, starts[1:-1]), strict=True)]


@kernel
def _cut_corners(
    points: Ints,
    before: Ints,
    after: Ints,
    alive: Bools,
    order: Ints,
    bucket_starts: Ints,
    columns: int,
    tolerance: float,
) -> int:
    """Cut convex corners off, smallest triangle first; return their number. Updates `before`, `after` and `alive`.

    Corner v between a and b is removed under two conditions. First, v is within `tolerance` of the line ab. Second, the
    closed triangle (a, v, b) contains no other corner of any ring, and no corner of the core except on ab. For simple
    rings that do not touch, the second condition is the ear criterion: neither outline nor core enters the triangle.
    (After M. Visvalingam and J. D. Whyatt, 1993, doi:10.1179/000870493786962263, restricted to one side.) Near-linear
    in practice.
    """
    heap = [
        (_doubled_area(points, before[v], v, after[v]), v, before[v], after[v]) for v in range(len(alive)) if alive[v]
    ]
    heapq.heapify(heap)
    removed = 0
    while heap:
        area, v, a, b = heapq.heappop(heap)
        if not alive[v] or before[v] != a or after[v] != b or area < 0 or after[b] == a:
            continue
        base = np.hypot(points[b, 0] - points[a, 0], points[b, 1] - points[a, 1])
        if area > tolerance * base or _occupied(points, a, v, b, alive, order, bucket_starts, columns):
            continue
        alive[v] = False
        after[a] = b
        before[b] = a
        removed += 1
        heapq.heappush(heap, (_doubled_area(points, before[a], a, b), a, before[a], b))
        heapq.heappush(heap, (_doubled_area(points, a, b, after[b]), b, a, after[b]))
    return removed


@borrowing
@callee
def _doubled_area(points: Ints, a: int, v: int, b: int) -> int:
    """Twice the signed area of the triangle of three points, given by index."""
    x, y = points[a]
    over, up = points[v]
    across, rise = points[b]
    area: int = (over - x) * (rise - y) - (up - y) * (across - x)
    return area


@borrowing
@callee
def _occupied(
    points: Ints, a: int, v: int, b: int, alive: Bools, order: Ints, bucket_starts: Ints, columns: int
) -> bool:
    """Whether the closed triangle (a, v, b) contains a ring's corner, or a corner of the core that is not on ab."""
    left = min(points[a, 0], points[v, 0], points[b, 0])
    right = max(points[a, 0], points[v, 0], points[b, 0])
    low = min(points[a, 1], points[v, 1], points[b, 1])
    high = max(points[a, 1], points[v, 1], points[b, 1])
    for row in range(low // _BUCKET, high // _BUCKET + 1):
        first = row * columns + left // _BUCKET
        last = row * columns + right // _BUCKET
        for k in range(bucket_starts[first], bucket_starts[last + 1]):
            p = int(order[k])
            if points[p, 0] < left or points[p, 0] > right or points[p, 1] < low or points[p, 1] > high:
                continue
            of_ring = p < len(alive)
            if of_ring and (not alive[p] or p in (a, v, b)):
                continue
            inside = _doubled_area(points, a, v, p) >= 0 and _doubled_area(points, v, b, p) >= 0
            if inside and _doubled_area(points, b, a, p) >= (0 if of_ring else 1):
                return True
    return False
