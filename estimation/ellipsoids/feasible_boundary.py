"""Traces the boundary of a feasible set (ellipsoid ∩ paraboloid, on the map), as loops with the right topology.

In coordinates w of the ellipsoid, x = c + L V w with |w| ≤ 1 and V the eigenvectors of L_xyᵀ L_xy
(`estimation.ellipsoids.range_cut`), the paraboloid is a graph w₃ = H(w₁, w₂), H of second degree without a mixed term.
So the feasible set is

    F(w₁, w₂) = H² + w₁² + w₂² − 1 ≤ 0,

an affine image of the set on the map. It always fits the unit disc, whether the set is a kilometre or a micrometre
wide.

Lines w₂ = y sweep the set. On each line, F is a quartic and the set is at most two intervals. The roots are continuous
in y, and appear and vanish in neighbouring pairs. Bisection finds these *events*. The band between two events is a
*panel*, in which the number of roots is constant. Its lines (*nodes*) crowd towards its ends like the zeros of a
cosine, because roots change like square roots there. The first lines include those through the critical points of F,
which are roots of one polynomial of degree five. Every region contains a minimum of F, and every hole a maximum. So the
sweep finds even the smallest region or hole.
"""

from __future__ import annotations

import math
from itertools import pairwise
from typing import NamedTuple

import numpy as np

from estimation.arrays import Floats, Ints
from estimation.ellipsoids.quartic import negative_intervals
from estimation.kernel import borrowing, callee, kernel

FIRST_LINES = 65
"""Number of evenly spaced first lines of the sweep."""

RESOLUTION = 1e-11
"""Least distance between two lines, in units of w. Between closer lines, rounding makes roots appear and vanish."""

NARROWEST = 1e-9
"""Events closer together than this count as one."""

Panel = tuple[Floats, Floats]
"""A band of the set: its lines w₂ (m,), and the roots w₁ on them (m, 0, 2 or 4), the same number on each line."""


class NormalForm(NamedTuple):
    """The paraboloid in the ellipsoid's coordinates: H = constant + linear · w + square · w², with (2,) arrays."""

    constant: float
    linear: Floats
    square: Floats

    @property
    def coefficients(self) -> Floats:
        """(5,) float: h₀, h₁, h₂, a₁, a₂."""
        return np.array([self.constant, *self.linear, *self.square])


@callee
def roots_on_line(h: Floats, y: float, ends: Floats) -> int:
    """Write the ends of the set's intervals of w₁ on the line w₂ = y into ends (4,). Return their number: 0, 2 or 4."""
    room = (1.0 - y) * (1.0 + y)
    if room <= 0.0:
        return 0
    K = h[0] + y * (h[2] + y * h[4])
    c = np.array([K * K - room, 2.0 * h[1] * K, h[1] * h[1] + 2.0 * h[3] * K + 1.0, 2.0 * h[3] * h[1], h[3] * h[3]])
    half = math.sqrt(room)
    return negative_intervals(c, -half, half, ends)


@kernel
def roots_on_lines(h: Floats, lines: Floats) -> tuple[Ints, Floats]:
    """The number of roots (m,) and the roots (m, 4) on each of the lines (m,)."""
    counts = np.empty(len(lines), dtype=np.int64)
    roots = np.zeros((len(lines), 4))
    for i in range(len(lines)):
        counts[i] = roots_on_line(h, lines[i], roots[i])
    return counts, roots


@kernel
def find_events(h: Floats, lines: Floats) -> Floats:
    """The events (k, 2) between the lines (m,), ascending.

    Each event is given as two nearly equal lines: the last line before it and the first line after it.

    There is also an event if two lines have the same number of intervals, but these intervals do not overlap.
    """
    most = 64
    events = np.empty((most, 2))
    k = 0
    # A stack of lines still to be compared with `left`, the nearest on top.
    at = np.empty(most)
    count = np.empty(most, dtype=np.int64)
    roots = np.zeros((most, 4))
    left = lines[0]
    n = 0
    p = np.zeros(4)
    n = roots_on_line(h, left, p)

    for i in range(1, len(lines)):
        at[0] = lines[i]
        count[0] = roots_on_line(h, lines[i], roots[0])
        pending = 1
        while pending > 0:
            top = pending - 1
            alike = n == count[top]
            for j in range(0, n if alike else 0, 2):
                alike = alike and max(p[j], roots[top, j]) <= min(p[j + 1], roots[top, j + 1])
            middle = 0.5 * (left + at[top])
            close = at[top] - left < RESOLUTION
            if alike or close:
                if not alike and k < most:
                    events[k] = left, at[top]
                    k += 1
                left = at[top]
                n = count[top]
                p[:] = roots[top]
                pending = top
                continue
            at[pending] = middle
            count[pending] = roots_on_line(h, middle, roots[pending])
            pending += 1
    return events[:k].copy()


@callee
def _times(p: Floats, q: Floats) -> Floats:
    """Product of two polynomials, ascending coefficients."""
    product = np.zeros(len(p) + len(q) - 1)
    for i in range(len(p)):
        for j in range(len(q)):
            product[i + j] += p[i] * q[j]
    return product


@kernel
def _critical_polynomial(h: Floats, scale: float) -> Floats:
    """The quintic H(w(ν)) − ν = 0 times s₁²s₂², s_i = 1 + 2νa_i, in units of 1/scale for ν; ascending (6,)."""
    nu = np.array([0.0, 1.0 / scale])
    total = np.zeros(6)
    s1 = np.array([1.0, 2.0 * h[3] / scale])
    s2 = np.array([1.0, 2.0 * h[4] / scale])
    s11 = _times(s1, s1)
    s22 = _times(s2, s2)
    total += _times(np.array([h[0], -1.0 / scale]), _times(s11, s22))
    for i in range(2):
        pull = h[1 + i] * h[1 + i]
        a = h[3 + i]
        term = _times(nu, s1 if i == 0 else s2) * -pull + _times(nu, nu) * (a * pull)
        total[:5] += _times(term, s22 if i == 0 else s11)
    return total


def critical_lines(form: NormalForm) -> Floats:
    """w₂ of the critical points of F (k,), those in the unit disc.

    They are the critical points of |w|² on the graph: w_i = −ν h_i / (1 + 2ν a_i) and w₃ = ν for a multiplier ν, where
    H(w₁, w₂) = ν: the roots of a quintic. Where an h_i is zero, ν = −1 / (2 a_i) gives further critical points, which
    are listed too.
    """
    h1, h2 = form.linear.tolist()
    a1, a2 = form.square.tolist()
    h0 = form.constant
    scale = max(abs(a1), abs(a2), 1e-300)
    quintic = _critical_polynomial(form.coefficients, scale)
    roots = np.roots(quintic[::-1]) if np.isfinite(quintic).all() else np.empty(0)

    found: list[float] = []
    for root in roots[np.abs(roots.imag) <= 1e-6 * (1.0 + np.abs(roots.real))].real.tolist():
        below = 1.0 + 2.0 * a2 * root / scale
        if below != 0.0:
            found.append(-root / scale * h2 / below)

    if a1 != 0.0 and a1 != a2:
        found.append(h2 / (2.0 * a1 * (1.0 - a2 / a1)))
    if a2 != 0.0 and a1 != a2:
        nu = -0.5 / a2
        w1 = -nu * h1 / (1.0 + 2.0 * nu * a1)
        rest = h0 + h1 * w1 + a1 * w1 * w1 - nu
        inside = h2 * h2 - 4.0 * a2 * rest
        if inside >= 0.0:
            found += [(-h2 + sign * math.sqrt(inside)) / (2.0 * a2) for sign in (-1.0, 1.0)]
    return np.array([line for line in found if abs(line) < 1.0], dtype=np.float64)


def first_lines(form: NormalForm) -> Floats:
    """Lines (m,) that meet every region and every hole, in no order."""
    return np.concatenate([np.linspace(-1.0, 1.0, FIRST_LINES), critical_lines(form)])


def sweep(form: NormalForm, nodes: int, lines: Floats) -> tuple[list[Panel], Floats]:
    """Panels with nodes + 1 lines each, ascending in w₂ from one end of the set to the other; none if it is empty.

    Also returns lines (m,) with which the next sweep finds the same panels at once.

    Args:
        form: the set.
        nodes: the number of intervals in a panel; it must be even.
        lines: the first lines, from −1 to 1, in any order.
    """
    h = form.coefficients
    spread = 0.5 * (1.0 - np.cos(np.linspace(0.0, math.pi, nodes + 1)))
    panels: list[Panel] = []
    for _ in range(6):
        events: list[list[float]] = []
        for first, last in find_events(h, np.unique(lines)).tolist():
            if events and first - events[-1][1] < NARROWEST:
                events[-1][1] = last
            else:
                events.append([first, last])

        panels = []
        surprises = []
        for (_, first), (last, _) in pairwise(events):
            on = first + (last - first) * spread
            on[-1] = last
            counts, roots = roots_on_lines(h, on)
            if (counts != counts[0]).any():
                surprises.append(on)
            panels.append((on, roots[:, : counts[0]]))

        # The ends of events need no bisection again.
        lines = np.concatenate([[-1.0, 1.0], np.ravel(events), *(on for on, _ in panels), *surprises])
        if not surprises:
            break
        # A region or hole began and ended between two first lines. Sweep again with the lines that met it.
    return panels, lines


@borrowing
@kernel
def extents(lines: Floats, roots: Floats, M: Floats) -> tuple[float, float]:
    """The length of a panel's boundary, and the greatest distance of a node from its neighbours' chord; metres.

    M (2, 2) maps w to the map frame.
    """
    length = 0.0
    gap = 0.0
    for i in range(roots.shape[1]):
        for k in range(2, len(lines), 2):
            x = roots[k, i] - roots[k - 2, i]
            y = lines[k] - lines[k - 2]
            u = roots[k - 1, i] - roots[k - 2, i]
            v = lines[k - 1] - lines[k - 2]
            x, y = M[0, 0] * x + M[0, 1] * y, M[1, 0] * x + M[1, 1] * y
            u, v = M[0, 0] * u + M[0, 1] * v, M[1, 0] * u + M[1, 1] * v
            chord = math.sqrt(x * x + y * y)
            length += chord
            if chord > 0.0:
                gap = max(gap, abs(x * v - y * u) / chord)
    return length, gap


def _join(
    before: list[float], after: list[float]
) -> tuple[list[tuple[int, int]], list[tuple[int, int]], list[tuple[int, int]]]:
    """Match the roots before an event with the roots after it.

    Returns three lists of index pairs: roots that continue (old, new), roots that end together (old, old), and roots
    that begin together (new, new).
    """
    n = len(before)
    m = len(after)
    if n == m and all(max(before[i], after[i]) <= min(before[i + 1], after[i + 1]) for i in range(0, n, 2)):
        return [(i, i) for i in range(n)], [], []
    if abs(n - m) != 2:
        return [], [(i, i + 1) for i in range(0, n, 2)], [(i, i + 1) for i in range(0, m, 2)]

    small, large = (before, after) if n < m else (after, before)

    def shift(at: int) -> float:
        rest = large[:at] + large[at + 2 :]
        return sum(abs(one - other) for one, other in zip(rest, small, strict=True))

    at = min(range(len(small) + 1), key=shift)
    kept = [i for i in range(len(large)) if i not in (at, at + 1)]
    through = list(enumerate(kept)) if n < m else [(old, new) for new, old in enumerate(kept)]
    return through, ([] if n < m else [(at, at + 1)]), ([(at, at + 1)] if n < m else [])


def trace(panels: list[Panel]) -> list[Floats]:
    """Closed loops (m, 2) of points w on the boundary, without the first one repeated; the set lies to their left."""
    links: dict[tuple[int, int, bool], tuple[int, int, bool]] = {}

    def link(one: tuple[int, int, bool], other: tuple[int, int, bool]) -> None:
        links[one] = other
        links[other] = one

    # An end of a piece of boundary: (panel, root, whether it is the upper end).
    for p in range(len(panels) + 1):
        before = panels[p - 1][1][-1].tolist() if p else []
        after = panels[p][1][0].tolist() if p < len(panels) else []
        through, dying, born = _join(before, after)
        for old, new in through:
            link((p - 1, old, True), (p, new, False))
        for i, j in dying:
            link((p - 1, i, True), (p - 1, j, True))
        for i, j in born:
            link((p, i, False), (p, j, False))

    # Follow the links until each loop closes.
    loops: list[Floats] = []
    left = {(p, i) for p, (_, roots) in enumerate(panels) for i in range(roots.shape[1])}
    while left:
        start = min(left)
        # Left ends of intervals are walked down, right ends up.
        here = (*start, start[1] % 2 == 0)
        pieces: list[Floats] = []
        while here[:2] in left:
            p, i, downwards = here
            left.remove((p, i))
            lines, roots = panels[p]
            piece = np.column_stack([roots[:, i], lines])
            pieces.append(piece[::-1] if downwards else piece)
            here = links[(p, i, not downwards)]
        loops.append(np.concatenate(pieces))
    return loops


@kernel
def moments(lines: Floats, roots: Floats) -> Floats:
    """The integrals (6,) of 1, w₁, w₂, w₁², w₁w₂, w₂² over a panel, by Simpson's rule in the cosine's angle.

    The error falls with the fourth power of the number of nodes.
    """
    n = len(lines) - 1
    half = 0.5 * (lines[n] - lines[0])
    total = np.zeros(6)
    for k in range(1, n):
        y = lines[k]
        weight = (4.0 if k % 2 else 2.0) * math.pi / (3.0 * n) * half * math.sin(math.pi * k / n)
        for i in range(0, roots.shape[1], 2):
            low = roots[k, i]
            high = roots[k, i + 1]
            length = weight * (high - low)
            total[0] += length
            total[1] += length * 0.5 * (high + low)
            total[2] += length * y
            total[3] += length * (high * high + high * low + low * low) / 3.0
            total[4] += length * 0.5 * (high + low) * y
            total[5] += length * y * y
    return total
