"""Kernels that grow a union of convex polygons (*pieces*) by a distance, and separate the pieces that then overlap.

Areas are sums over the pieces (`estimation.exact_sets.convex_pieces`), so overlaps would count twice. That error would
grow with every step.
"""

from __future__ import annotations

import math

import numpy as np

from estimation.arrays import Floats, Ints
from estimation.exact_sets import convex_polygon
from estimation.exact_sets.convex_cut import MOST_VERTICES, SCRATCH
from estimation.exact_sets.convex_polygon import area, clip, hull, simplify, width
from estimation.kernel import borrowing, callee, kernel

MOST_CROSSINGS = 16
"""Most crossings of two boundaries that are examined. Usually there are two."""


@kernel
def part(P: Floats, n: int, Q: Floats, m: int, other: Floats) -> tuple[int, int, bool]:
    """Separate two overlapping pieces, in place, by a line that loses no point of their union.

    Returns their numbers of vertices, and whether they no longer overlap.

    Where two convex boundaries cross at two points, the line through these points will do: what it cuts from one piece
    lies in the other piece. The kernel checks this. A piece inside the other vanishes.
    """
    if _separates(P, n, Q, m) or _separates(Q, m, P, n):
        return n, m, True
    if _inside(Q, m, P, n):
        return n, 0, True
    if _inside(P, n, Q, m):
        return 0, m, True

    points = np.empty((MOST_CROSSINGS, 2))
    found = _crossings(P, n, Q, m, points)
    for i in range(found):
        for j in range(found):
            ex = points[j, 0] - points[i, 0]
            ey = points[j, 1] - points[i, 1]
            length = math.sqrt(ex * ex + ey * ey)
            if length < 1e-7:
                continue
            # P keeps the left of the line from i to j, Q the right.
            nx = ey / length
            ny = -ex / length
            limit = nx * points[i, 0] + ny * points[i, 1]

            k = clip(P, n, -nx, -ny, -limit, other)
            if not _inside(other, k, Q, m):
                continue
            k = clip(Q, m, nx, ny, limit, other)
            if not _inside(other, k, P, n):
                continue

            n = clip(P, n, nx, ny, limit, other)
            P[:n] = other[:n]
            m = clip(Q, m, -nx, -ny, -limit, other)
            Q[:m] = other[:m]
            return n, m, True
    return n, m, False


@borrowing
@callee
def _separates(P: Floats, n: int, Q: Floats, m: int) -> bool:
    """Whether an edge of P has all of Q on its outer side, up to the distance by which clipping moves edges out."""
    for i in range(n):
        j = i + 1 if i + 1 < n else 0
        ex = P[j, 0] - P[i, 0]
        ey = P[j, 1] - P[i, 1]
        slack = 4.0 * convex_polygon.ROUNDING_M * math.sqrt(ex * ex + ey * ey)
        beyond = slack > 0.0
        for k in range(m):
            if ex * (Q[k, 1] - P[i, 1]) - ey * (Q[k, 0] - P[i, 0]) > slack:
                beyond = False
                break
        if beyond:
            return True
    return False


@borrowing
@callee
def _inside(P: Floats, n: int, Q: Floats, m: int) -> bool:
    """Whether P lies in Q, to within rounding."""
    for i in range(m):
        j = i + 1 if i + 1 < m else 0
        ex = Q[j, 0] - Q[i, 0]
        ey = Q[j, 1] - Q[i, 1]
        slack = -4.0 * convex_polygon.ROUNDING_M * math.sqrt(ex * ex + ey * ey)
        for k in range(n):
            if ex * (P[k, 1] - Q[i, 1]) - ey * (P[k, 0] - Q[i, 0]) < slack:
                return False
    return True


@borrowing
@callee
def _crossings(P: Floats, n: int, Q: Floats, m: int, points: Floats) -> int:
    """Write the points where the boundary of P enters or leaves Q into points (k, 2). Return their number."""
    found = 0
    for i in range(n):
        j = i + 1 if i + 1 < n else 0
        enter = 0.0
        leave = 1.0
        for k in range(m):
            h = k + 1 if k + 1 < m else 0
            ex = Q[h, 0] - Q[k, 0]
            ey = Q[h, 1] - Q[k, 1]
            slack = convex_polygon.ROUNDING_M * math.sqrt(ex * ex + ey * ey)
            first = ex * (P[i, 1] - Q[k, 1]) - ey * (P[i, 0] - Q[k, 0]) + slack
            last = ex * (P[j, 1] - Q[k, 1]) - ey * (P[j, 0] - Q[k, 0]) + slack
            if first < 0.0 and last < 0.0:
                leave = -1.0
                break
            if first < 0.0:
                enter = max(enter, first / (first - last))
            elif last < 0.0:
                leave = min(leave, first / (first - last))
        if enter > leave:
            continue
        for t in (enter, leave):
            if 0.0 < t < 1.0 and found < len(points):
                points[found, 0] = P[i, 0] + t * (P[j, 0] - P[i, 0])
                points[found, 1] = P[i, 1] + t * (P[j, 1] - P[i, 1])
                found += 1
    return found


@kernel
def grow(pieces: Floats, counts: Ints, distance: float, out: Floats, kept: Ints, passed: Floats) -> int:
    """Write an outer bound of all points within a distance of a set into out, kept and passed.

    Return the number of pieces.

    The three arrays receive the pieces, their numbers of vertices and their checked widths. Growing blurs the fine
    cuts, so cutting again would gain nothing. The checked width, from which `estimation.exact_sets.convex_pieces`
    decides when to cut a piece again, is therefore set to the new width.

    All pieces grow by the same polygon, and then overlap. Take two convex sets that are apart, and grow both by the
    same convex set. Their boundaries then cross at no more than two points, so a line can separate the sets again.
    """
    m = len(counts)
    grown = np.empty((m, SCRATCH, 2))
    box = np.empty((m, 4))
    other = np.empty((SCRATCH, 2))
    joint = np.empty((3 * SCRATCH, 2))
    for i in range(m):
        kept[i] = convex_polygon.grow(pieces[i], counts[i], distance, grown[i])
        _bound(grown[i], kept[i], box[i])

    # Separate all pairs. A second round handles the overlaps that the hulls of the first round cause.
    overlaps = True
    for _ in range(2):
        if not overlaps:
            break
        overlaps = False
        for i in range(m):
            for j in range(i):
                if kept[i] == 0 or kept[j] == 0:
                    continue
                for k in (i, j):
                    # Every line that separates two pieces may add a vertex.
                    if kept[k] > SCRATCH - 4:
                        kept[k] = simplify(grown[k], kept[k], SCRATCH // 2)
                        _bound(grown[k], kept[k], box[k])
                if box[i, 0] > box[j, 2] or box[j, 0] > box[i, 2] or box[i, 1] > box[j, 3] or box[j, 1] > box[i, 3]:
                    continue
                kept[i], kept[j], parted = part(grown[i], kept[i], grown[j], kept[j], other)
                if parted:
                    continue

                n = simplify(joint, hull(grown[i], kept[i], grown[j], kept[j], joint), MOST_VERTICES)
                # An overlap adds area again at every step. A hull adds area only once.
                if area(joint, n) <= 1.1 * max(area(grown[i], kept[i]), area(grown[j], kept[j])):
                    grown[j, :n] = joint[:n]
                    kept[i] = 0
                    kept[j] = n
                    overlaps = True
                    _bound(joint, n, box[j])

    # Write the pieces that are left.
    k = 0
    for i in range(m):
        n = simplify(grown[i], kept[i], MOST_VERTICES)
        if n:
            out[k, :n] = grown[i, :n]
            kept[k], passed[k] = n, width(out[k], n)
            k += 1
    return k


@callee
def _bound(P: Floats, n: int, box: Floats) -> None:
    """Write the bounding box of a polygon: least x, least y, greatest x, greatest y."""
    box[:2] = np.inf
    box[2:] = -np.inf
    for i in range(n):
        for axis in range(2):
            box[axis] = min(box[axis], P[i, axis])
            box[axis + 2] = max(box[axis + 2], P[i, axis])
