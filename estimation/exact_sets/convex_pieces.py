"""Kernels on a union of convex polygons (*pieces*): cut it by annuli, merge its pieces, and measure it.

A set is pieces (m, MOST_VERTICES, 2) float, the numbers of their vertices (m,) int (see
`estimation.exact_sets.convex_polygon`) and their *checked* widths (m,) float. The checked width of a piece is the width
that it had when the annuli of all remembered ranges last cut it. To *check* a piece is to cut it by all these annuli,
with the tolerance for its present width.

The width of a piece is 2 · area / perimeter. A cut that stays t away from a circle adds an area of at most t ·
perimeter. So a tolerance in proportion to the width bounds the share of excess area, for round pieces and slivers
alike. When a piece has become thinner, its old cuts are too coarse, and the annuli cut it again.

Pieces hardly overlap; `estimation.exact_sets.convex_growth`, which makes them overlap, also separates them.
"""

from __future__ import annotations

import math

import numpy as np
from numpy.typing import NDArray

from estimation.arrays import Floats, Ints
from estimation.exact_sets import convex_polygon
from estimation.exact_sets.convex_cut import MOST_VERTICES, SCRATCH, cut_piece
from estimation.exact_sets.convex_polygon import area, depth, distances, hull, simplify, width
from estimation.kernel import borrowing, callee, kernel

MOST_PIECES = 512
"""Most pieces of one set."""

FINENESS = 0.025
"""How far a cut may stay from its circle, as a share of the piece's width."""

RING_FINENESS = 0.04
"""How far the ring of a first range may stay from its circles, as a share of the ring's width."""

SWEEPS = 8
"""Most passes over all pieces in one cut."""

THINNER = 0.7
"""A piece is checked again when its width has fallen to this share of its checked width."""

COARSE = -1.0
"""A special value of the checked width: the piece was cut too coarsely, because the output array was too full.

Such a piece is checked again later.
"""

FINEST_M = 1e-9
"""Least tolerance of a cut. A smaller tolerance would be lost in rounding errors."""


@kernel
def cut(
    pieces: Floats, counts: Ints, checked: Floats, annuli: Floats, out: Floats, kept: Ints, passed: Floats
) -> tuple[int, bool, bool]:
    """Intersect a set with the last of the annuli, and write an outer bound of the result into out, kept and passed.

    The last annulus cuts all pieces first. Then all annuli cut the pieces that have become much thinner than their
    checked width, until no such piece is left.

    Args:
        pieces: the set.
        counts: (m,) int, the numbers of their vertices.
        checked: (m,), the width of each at its last check; inf if it had none, 0 if it needs none.
        annuli: (k, 4) float: x, y, inner and outer radius, metres, frame of the set. The set lies in all but the last,
            up to tolerances.
        out: (MOST_PIECES, MOST_VERTICES, 2), receives the pieces.
        kept: receives their numbers of vertices.
        passed: receives their checked widths.

    Returns:
        The number of pieces, whether anything was cut off, and whether the last annulus restricts the set.
    """
    scratch = np.empty((2, SCRATCH, 2))
    P = np.empty((SCRATCH, 2))
    last = len(annuli) - 1
    # Pieces that are still to be cut wait at the end of `out`. For each, `stage` is the next annulus, and `basis` is
    # the width that sets the tolerance.
    stage = np.empty(MOST_PIECES, dtype=np.int64)
    basis = np.empty(MOST_PIECES)
    m = 0
    top = MOST_PIECES - len(counts)
    changed = False
    restricts = False
    coarse = False
    before = np.inf
    for i in range(len(counts)):
        out[top + i, : counts[i]] = pieces[i, : counts[i]]
        kept[top + i], passed[top + i] = counts[i], checked[i]
        stage[top + i], basis[top + i] = last, width(pieces[i], counts[i])

    for sweep in range(SWEEPS):
        if sweep:
            # Check all pieces once. Repeat only if `out` had too few rows and the area has halved. The rows may then
            # suffice.
            size = total_area(out, kept[:m])
            if m == 0 or not (changed if sweep == 1 else coarse and size < 0.5 * before):
                break
            before = size
            for i in range(m - 1, -1, -1):
                top -= 1
                _move(out, kept, i, top)
                passed[top] = passed[i]
                stage[top] = last + 1
            m = 0
            coarse = False

        # Take the next waiting piece, and cut it by one annulus after the other.
        while top < MOST_PIECES:
            n = kept[top]
            annulus = stage[top]
            basis_width = basis[top]
            checked_width = passed[top]
            P[:n] = out[top, :n]
            top += 1
            while n > 0:
                if annulus > last:
                    now = width(P, n) if sweep else np.inf
                    if now <= FINEST_M or now >= THINNER * checked_width:
                        break
                    annulus = 0
                    basis_width = now
                    checked_width = now

                ax, ay, r0, r1 = annuli[annulus]
                nearest, farthest, inside = distances(P, n, ax, ay)
                restricts = restricts or (annulus == last and (nearest < r0 or farthest > r1))
                if nearest > r1 or farthest < r0:
                    n = 0
                    changed = True
                    break

                tolerance = max(FINENESS * min(basis_width, r1 - r0), FINEST_M)
                inner = r0 - nearest > tolerance
                outer = farthest - r1 > 2.0 * tolerance
                annulus += 1
                if not (inner or outer):
                    continue
                changed = True

                # This piece shares the free rows with the pieces that wait.
                most = max(1, (top - m) // (1 + MOST_PIECES - top))
                first = top - most
                k, enough = cut_piece(
                    P, n, ax, ay, r0, r1, tolerance, inner, inside, most, out[first:top], kept[first:top], scratch
                )

                # Continue with the first of the new pieces. The others wait.
                n = kept[first] if k else 0
                P[:n] = out[first, :n]
                checked_width = checked_width if enough else COARSE
                for i in range(first + k - 1, first, -1):
                    top -= 1
                    _move(out, kept, i, top)
                    stage[top] = annulus
                    basis[top] = basis_width
                    passed[top] = checked_width

            if n:
                out[m, :n] = P[:n]
                coarse = coarse or checked_width == COARSE
                kept[m] = n
                passed[m] = np.inf if checked_width == COARSE else checked_width
                m += 1
    return m, changed, restricts


@callee
def _move(out: Floats, kept: Ints, source: int, target: int) -> None:
    """Copy a piece from one row to another."""
    n = kept[source]
    out[target, :n] = out[source, :n]
    kept[target] = n


@kernel
def restricting(pieces: Floats, counts: Ints, annuli: Floats) -> NDArray[np.bool_]:
    """Which annuli (k,) do not contain the whole set."""
    restricts = np.zeros(len(annuli), dtype=np.bool_)
    for j in range(len(annuli)):
        for i in range(len(counts)):
            nearest, farthest, _ = distances(pieces[i], counts[i], annuli[j, 0], annuli[j, 1])
            if nearest < annuli[j, 2] or farthest > annuli[j, 3]:
                restricts[j] = True
                break
    return restricts


@kernel
def ring(ax: float, ay: float, r0: float, r1: float, out: Floats, kept: Ints, passed: Floats) -> int:
    """Write a ring of pieces around an annulus into out, kept and passed (see :func:`cut`). Return their number."""
    if r0 <= 0.0:
        count = 1
        step = 2.0 * math.pi / MOST_VERTICES
        kept[0] = MOST_VERTICES
        for i in range(MOST_VERTICES):
            _polar(out[0, i], ax, ay, r1 / math.cos(0.5 * step), i * step)
    else:
        tolerance = RING_FINENESS * (r1 - r0)
        widest = 2.0 * math.acos(max(0.5, 1.0 - tolerance / r0, 1.0 / (1.0 + tolerance / r1)))
        count = min(MOST_PIECES // 4, math.ceil(2.0 * math.pi / widest))
        step = 2.0 * math.pi / count
        reach = r1 / math.cos(0.5 * step)
        for i in range(count):
            _polar(out[i, 0], ax, ay, r0, (i + 1) * step)
            _polar(out[i, 1], ax, ay, r0, i * step)
            _polar(out[i, 2], ax, ay, reach, i * step)
            _polar(out[i, 3], ax, ay, reach, (i + 1) * step)
            kept[i] = 4
    passed[:count] = np.inf
    return count


@borrowing
@callee
def _polar(point: Floats, ax: float, ay: float, r: float, angle: float) -> None:
    """Write the point at a distance and an angle from an anchor into ``point`` (2,)."""
    point[0] = ax + r * math.cos(angle)
    point[1] = ay + r * math.sin(angle)


@kernel
def merge(pieces: Floats, counts: Ints, checked: Floats, m: int, share: float, most: int) -> int:
    """Merge neighbours in the list, in place, where a hull adds less than a share of area. Return the number of pieces.

    The share doubles until no more than ``most`` pieces are left. Pieces of one annulus are listed around it, so
    neighbours in the list are neighbours in the plane wherever it matters.
    """
    joint = np.empty((2 * SCRATCH, 2))
    while True:
        i = 0
        for j in range(1, m):
            n = hull(pieces[i], counts[i], pieces[j], counts[j], joint)
            limit = (1.0 + share) * (area(pieces[i], counts[i]) + area(pieces[j], counts[j]))
            fits = area(joint, n) <= limit
            if fits:
                n = simplify(joint, n, MOST_VERTICES)
            if fits and area(joint, n) <= limit:
                pieces[i, :n] = joint[:n]
                counts[i], checked[i] = n, max(checked[i], checked[j])
                continue
            i += 1
            if i != j:
                pieces[i, : counts[j]] = pieces[j, : counts[j]]
                counts[i], checked[i] = counts[j], checked[j]
        m = min(m, i + 1)
        if m <= most:
            return m
        share *= 2.0


@kernel
def merge_any(pieces: Floats, counts: Ints, checked: Floats, m: int, share: float) -> int:
    """Merge any two pieces, in place, where a hull adds less than a share of area.

    Return the number of pieces. O(m²).
    """
    joint = np.empty((2 * SCRATCH, 2))
    areas = np.empty(m)
    for i in range(m):
        areas[i] = area(pieces[i], counts[i])
    i = 0
    while i < m:
        j = i + 1
        while j < m:
            n = hull(pieces[i], counts[i], pieces[j], counts[j], joint)
            limit = (1.0 + share) * (areas[i] + areas[j])
            fits = area(joint, n) <= limit
            if fits:
                n = simplify(joint, n, MOST_VERTICES)
                fits = area(joint, n) <= limit
            if fits:
                pieces[i, :n] = joint[:n]
                counts[i], checked[i], areas[i] = n, max(checked[i], checked[j]), areas[i] + areas[j]
                m -= 1
                if j != m:
                    pieces[j, : counts[m]] = pieces[m, : counts[m]]
                    counts[j], checked[j], areas[j] = counts[m], checked[m], areas[m]
                j = i + 1
            else:
                j += 1
        i += 1
    return m


@kernel
def moments(pieces: Floats, counts: Ints) -> Floats:
    """The integrals (6,) of 1, x, y, x², xy and y² over all pieces, about the first vertex of the first piece.

    The frame's origin will not do: a target may have moved far from it, and second moments about a far point lose the
    digits that a small set needs.
    """
    total = np.zeros(6)
    x0, y0 = pieces[0, 0]
    for piece in range(len(counts)):
        for i in range(2, counts[piece]):
            ax = pieces[piece, 0, 0] - x0
            ay = pieces[piece, 0, 1] - y0
            bx = pieces[piece, i - 1, 0] - x0
            by = pieces[piece, i - 1, 1] - y0
            cx = pieces[piece, i, 0] - x0
            cy = pieces[piece, i, 1] - y0
            own = 0.5 * ((bx - ax) * (cy - ay) - (by - ay) * (cx - ax))
            sx = ax + bx + cx
            sy = ay + by + cy
            total[0] += own
            total[1] += own * sx / 3.0
            total[2] += own * sy / 3.0
            total[3] += own * (sx * sx + ax * ax + bx * bx + cx * cx) / 12.0
            total[4] += own * (sx * sy + ax * ay + bx * by + cx * cy) / 12.0
            total[5] += own * (sy * sy + ay * ay + by * by + cy * cy) / 12.0
    return total


@borrowing
@kernel
def total_area(pieces: Floats, counts: Ints) -> float:
    """The sum of the pieces' areas, m²."""
    total = 0.0
    for i in range(len(counts)):
        total += area(pieces[i], counts[i])
    return total


@kernel
def list_corners(pieces: Floats, counts: Ints, x: float, y: float) -> tuple[Floats, Ints]:
    """The vertices (n, 2) of all pieces, shifted by (x, y), and the row (m + 1,) at which each piece begins."""
    starts = np.empty(len(counts) + 1, dtype=np.int64)
    starts[0] = 0
    for i in range(len(counts)):
        starts[i + 1] = starts[i] + counts[i]

    corners = np.empty((starts[len(counts)], 2))
    for i in range(len(counts)):
        for k in range(counts[i]):
            corners[starts[i] + k, 0] = pieces[i, k, 0] + x
            corners[starts[i] + k, 1] = pieces[i, k, 1] + y
    return corners, starts


@kernel
def label_parts(pieces: Floats, counts: Ints, gap_m: float) -> Ints:
    """For each piece, the first piece (m,) of its *part*. O(m²).

    Two pieces belong to one part if their bounding boxes are at most ``gap_m`` apart along both axes.
    """
    low = np.empty((len(counts), 2))
    high = np.empty((len(counts), 2))
    labels = np.empty(len(counts), dtype=np.int64)
    for i in range(len(counts)):
        labels[i] = i
        for axis in range(2):
            low[i, axis] = high[i, axis] = pieces[i, 0, axis]
            for k in range(counts[i]):
                low[i, axis] = min(low[i, axis], pieces[i, k, axis])
                high[i, axis] = max(high[i, axis], pieces[i, k, axis])

        for j in range(i):
            apart_x = max(low[i, 0] - high[j, 0], low[j, 0] - high[i, 0])
            apart_y = max(low[i, 1] - high[j, 1], low[j, 1] - high[i, 1])
            if labels[j] != labels[i] and max(apart_x, apart_y) <= gap_m:
                earlier = min(labels[i], labels[j])
                later = max(labels[i], labels[j])
                for k in range(later, i + 1):
                    labels[k] = earlier if labels[k] == later else labels[k]
    return labels


@kernel
def contains(pieces: Floats, counts: Ints, points: Floats) -> NDArray[np.bool_]:
    """Which points (k, 2) are in a piece."""
    inside = np.zeros(len(points), dtype=np.bool_)
    for k in range(len(points)):
        for i in range(len(counts)):
            if depth(pieces[i], counts[i], points[k, 0], points[k, 1]) >= -convex_polygon.ROUNDING_M:
                inside[k] = True
                break
    return inside
