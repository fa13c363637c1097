"""Kernels that intersect one convex piece with an annulus. A few convex pieces bound the result from outside.

A *piece* is a convex polygon (`estimation.exact_sets.convex_polygon`), and the *anchor* is the centre of the annulus.
An annulus is not convex. Tangents bound its outer disc. For the inner disc, rays from the anchor split the piece into
wedges, and a chord of the inner circle joins the two rays of each wedge. The part between the anchor and the chord is
removed, as it is certainly inside the disc. The part of the disc that remains is thinner than the tolerance.
"""

from __future__ import annotations

import math

import numpy as np

from estimation.arrays import Floats, Ints
from estimation.exact_sets.convex_polygon import clip, simplify
from estimation.kernel import borrowing, callee

MOST_VERTICES = 16
"""Most vertices of one piece."""

SCRATCH = 4 * MOST_VERTICES
"""Number of rows in the work array of one piece."""

MOST_TANGENTS = 12
"""Most tangents that cut one piece."""

ON_CIRCLE = 1e-9
"""A circle counts as crossing an edge if it misses an end of the edge by at most this share of the edge's length."""


@callee
def cut_piece(
    P: Floats,
    n: int,
    ax: float,
    ay: float,
    r0: float,
    r1: float,
    tolerance: float,
    inner: bool,
    inside: bool,
    most: int,
    out: Floats,
    counts: Ints,
    scratch: Floats,
) -> tuple[int, bool]:
    """Write an outer bound of the part of a piece in an annulus into out[:k] and counts[:k].

    Args:
        P: the piece in its first n rows; overwritten.
        n: number of its vertices.
        ax: x of the anchor, metres, frame of the set.
        ay: y of the anchor.
        r0: inner radius, metres.
        r1: outer radius, metres; may be inf.
        tolerance: how far chords may stay from the inner circle, metres; tangents may stay twice as far from the outer.
        inner: whether to cut by the inner circle at all.
        inside: whether the anchor is in the piece.
        most: the most pieces to write.
        out: receives (k, MOST_VERTICES, 2).
        counts: receives their numbers of vertices.
        scratch: (2, SCRATCH, 2), work arrays with any content.

    Returns:
        k, and whether all cuts kept the tolerance; if not, ``most`` was too small.
    """
    Q = scratch[0]
    other = scratch[1]
    wedges = 1
    first = 0.0
    step = 0.0
    enough = True

    # Choose the wedges: their number, the angle `first` at which they begin, and the angle `step` of each.
    if inner:
        widest = 2.0 * math.acos(max(0.0, 1.0 - tolerance / r0))
        if inside:
            wanted = max(3, math.ceil(2.0 * math.pi / widest))
            wedges = min(wanted, most) if most >= 3 else 0
            step = 2.0 * math.pi / max(wedges, 1)
            enough = wedges == wanted
        else:
            span = np.array([np.inf, -np.inf])
            facing = _facing(P, n, ax, ay)
            # Find the angles of the boundary inside the disc, with vertices that are on the circle up to rounding.
            for i in range(n):
                enter, leave = _chord(P, n, i, ax, ay, r0)
                if enter <= 1.0 + ON_CIRCLE and leave >= -ON_CIRCLE:
                    _widen(span, P, n, i, max(enter, 0.0), ax, ay, facing)
                    _widen(span, P, n, i, min(leave, 1.0), ax, ay, facing)
            # If the disc only touches the piece, no chord may be found. The disc then cuts nothing off.
            wanted = max(1, math.ceil((span[1] - span[0]) / widest)) if span[1] > span[0] else 0
            wedges = min(wanted, most)
            enough = wedges == wanted
            first = facing + span[0]
            step = (span[1] - span[0]) / max(wedges, 1)

    # Clip a copy of the piece to each wedge: by its two rays, by its chord, and by tangents of the outer circle.
    written = 0
    for wedge in range(max(wedges, 1)):
        k = n
        Q[:k] = P[:k]
        if inner and wedges > 0:
            low = first + wedge * step
            high = first + (wedge + 1) * step
            if inside or wedge > 0:
                nx = math.sin(low)
                ny = -math.cos(low)
                k = clip(Q, k, nx, ny, nx * ax + ny * ay, other)
                Q[:k] = other[:k]
            if k and (inside or wedge < wedges - 1):
                nx = -math.sin(high)
                ny = math.cos(high)
                k = clip(Q, k, nx, ny, nx * ax + ny * ay, other)
                Q[:k] = other[:k]
            if k:
                nx = -math.cos(0.5 * (low + high))
                ny = -math.sin(0.5 * (low + high))
                k = clip(Q, k, nx, ny, nx * ax + ny * ay - r0 * math.cos(0.5 * step), other)
                Q[:k] = other[:k]
        if k:
            k = _leave_disc(Q, k, ax, ay, r1, 2.0 * tolerance, other)
        if k:
            k = simplify(Q, k, MOST_VERTICES)
        if k:
            out[written, :k] = Q[:k]
            counts[written] = k
            written += 1
    return written, enough


@borrowing
@callee
def _facing(P: Floats, n: int, ax: float, ay: float) -> float:
    """Direction from an anchor to the middle of a piece."""
    mx = 0.0
    my = 0.0
    for i in range(n):
        mx += P[i, 0] - ax
        my += P[i, 1] - ay
    return math.atan2(my, mx)


@borrowing
@callee
def _chord(P: Floats, n: int, i: int, ax: float, ay: float, r: float) -> tuple[float, float]:
    """Where the line of the edge that begins at vertex i enters and leaves a circle, from 0 to 1 along the edge."""
    j = i + 1 if i + 1 < n else 0
    px = P[i, 0] - ax
    py = P[i, 1] - ay
    ex = P[j, 0] - P[i, 0]
    ey = P[j, 1] - P[i, 1]
    a = ex * ex + ey * ey
    half = px * ex + py * ey
    c = px * px + py * py - r * r
    square = half * half - a * c
    if a == 0.0 or square <= 0.0:
        return np.inf, -np.inf
    # Roots of at² + 2·half·t + c in the form that avoids numerical cancellation.
    q = -(half + math.copysign(math.sqrt(square), half))
    first = q / a
    second = c / q
    return min(first, second), max(first, second)


@borrowing
@callee
def _widen(span: Floats, P: Floats, n: int, i: int, t: float, ax: float, ay: float, facing: float) -> None:
    """Extend a span of angles (2,), relative to ``facing``, to the direction of the point at t on edge i."""
    j = i + 1 if i + 1 < n else 0
    x = P[i, 0] + t * (P[j, 0] - P[i, 0]) - ax
    y = P[i, 1] + t * (P[j, 1] - P[i, 1]) - ay
    angle = (math.atan2(y, x) - facing + math.pi) % (2.0 * math.pi) - math.pi
    span[0], span[1] = min(span[0], angle), max(span[1], angle)


@callee
def _leave_disc(P: Floats, n: int, ax: float, ay: float, r: float, tolerance: float, other: Floats) -> int:
    """Cut a piece in place by tangents of a disc, if it exceeds the disc by more than a tolerance.

    Returns the number of its vertices. ``other`` is a work array.
    """
    farthest = 0.0
    for i in range(n):
        farthest = max(farthest, (P[i, 0] - ax) ** 2 + (P[i, 1] - ay) ** 2)
    if farthest <= (r + tolerance) ** 2:
        return n

    # Find the angles between which the circle crosses the piece.
    span = np.array([np.inf, -np.inf])
    facing = _facing(P, n, ax, ay)
    for i in range(n):
        for t in _chord(P, n, i, ax, ay, r):
            if 0.0 <= t <= 1.0:
                _widen(span, P, n, i, t, ax, ay, facing)
    around = span[1] < span[0] or _holds(P, n, ax, ay)
    if around:
        span[0] = -math.pi
        span[1] = math.pi

    step = 2.0 * math.acos(1.0 / (1.0 + tolerance / r)) if r > 0.0 else math.pi
    tangents = min(MOST_TANGENTS, max(1, math.ceil((span[1] - span[0]) / step)))
    if around:
        tangents = MOST_TANGENTS
    for i in range(tangents):
        angle = facing + span[0] + (i + 0.5) * (span[1] - span[0]) / tangents
        nx = math.cos(angle)
        ny = math.sin(angle)
        n = clip(P, n, nx, ny, nx * ax + ny * ay + r, other)
        P[:n] = other[:n]
        if n == 0:
            break
    return n


@borrowing
@callee
def _holds(P: Floats, n: int, x: float, y: float) -> bool:
    """Whether a point is in a piece."""
    for i in range(n):
        j = i + 1 if i + 1 < n else 0
        if (P[j, 0] - P[i, 0]) * (y - P[i, 1]) - (P[j, 1] - P[i, 1]) * (x - P[i, 0]) < 0.0:
            return False
    return True
