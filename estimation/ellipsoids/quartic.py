"""Kernels that find the intervals on which a polynomial of degree up to four is negative.

They use no closed forms. The roots of a polynomial's derivative bracket the polynomial's own roots, and Newton's steps
are kept inside each bracket. That finds every root that rounding errors do not hide, whatever the sizes of the
coefficients.
"""

from __future__ import annotations

import math

import numpy as np

from estimation.arrays import Floats
from estimation.kernel import borrowing, callee, kernel


@borrowing
@callee
def value(c: Floats, degree: int, x: float) -> float:
    """The polynomial's value Σ c[i] xⁱ, for i up to the degree."""
    total: float = c[degree]
    for i in range(degree - 1, -1, -1):
        total = total * x + c[i]
    return total


@borrowing
@callee
def root_between(c: Floats, degree: int, low: float, high: float, rising: bool) -> float:
    """The root of a polynomial that changes its sign once between two points. ``rising`` means from − to +."""
    x = 0.5 * (low + high)
    for _ in range(80):
        total = c[degree]
        slope = 0.0
        for i in range(degree - 1, -1, -1):
            slope = slope * x + total
            total = total * x + c[i]
        if total == 0.0:
            return x
        if (total > 0.0) == rising:
            high = x
        else:
            low = x
        following = x - total / slope if slope != 0.0 else low
        if not low < following < high:
            following = 0.5 * (low + high)
        if abs(following - x) <= 1e-16 * (abs(low) + abs(high)) or following in (low, high):
            return following
        x = following
    return x


@borrowing
@callee
def _roots(c: Floats, degree: int, turning: Floats, turns: int, low: float, high: float, found: Floats) -> int:
    """Write the roots strictly inside (low, high) into found, ascending, given the turning points.

    Return their number.
    """
    n = 0
    left = low
    at_left = value(c, degree, low)
    for i in range(turns + 1):
        right = turning[i] if i < turns else high
        at_right = value(c, degree, right)
        if (at_left < 0.0) != (at_right < 0.0):
            found[n] = root_between(c, degree, left, right, at_right >= 0.0)
            n += 1
        left = right
        at_left = at_right
    return n


@kernel
def negative_intervals(c: Floats, low: float, high: float, ends: Floats) -> int:
    """Ends of the intervals on which c₀ + c₁x + … + c₄x⁴ < 0, for a quartic that is not negative at low and high.

    Args:
        c: (5,) float, the coefficients in ascending order.
        low: the lower end of the search.
        high: the upper end of the search. If rounding makes the value at either end negative, it counts as zero.
        ends: (4,) float, receives the ends in ascending order, in pairs.

    Returns:
        The number of ends: 0, 2 or 4.
    """
    c1 = np.array([c[1], 2.0 * c[2], 3.0 * c[3], 4.0 * c[4]])
    c2 = np.array([c1[1], 2.0 * c1[2], 3.0 * c1[3]])

    # The roots of the second derivative, a parabola, in the form that avoids numerical cancellation.
    bends = np.empty(2)
    turns = np.empty(3)
    n = 0
    discriminant = c2[1] * c2[1] - 4.0 * c2[0] * c2[2]
    if discriminant > 0.0:
        half = -0.5 * (c2[1] + math.copysign(math.sqrt(discriminant), c2[1]))
        first = half / c2[2] if c2[2] != 0.0 else np.inf
        second = c2[0] / half if half != 0.0 else np.inf
        for root in (min(first, second), max(first, second)):
            if low < root < high:
                bends[n] = root
                n += 1

    # Between two turning points, the quartic has at most one root.
    n = _roots(c1, 3, bends, n, low, high, turns)
    count = 0
    left = low
    inside = False
    for i in range(n + 1):
        right = turns[i] if i < n else high
        below = value(c, 4, right) < 0.0 if i < n else False
        if below != inside:
            ends[count] = root_between(c, 4, left, right, inside)
            count += 1
        left = right
        inside = below
    return count
