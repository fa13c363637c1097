"""Cuts an ellipsoid by a strip: finds the smallest ellipsoid around their intersection, in closed form.

A strip is the set between two parallel hyperplanes. The closed form replaces the thesis' search over λ (§2.1.2). Its
result is smaller, because the strip is clipped to the ellipsoid first. In coordinates where the ellipsoid is the unit
ball and the strip lo ≤ u·v ≤ hi, the smallest ellipsoid around the slab of the ball has its centre on u and is round
across it; with M, d the middle and half-width of [lo, hi],

    B = ½[(1 − lo²) + (1 − hi²)],  R = B + √(B² + 4(n² − 1)M²d²),  q = 2(n − 1)d² / R,  a² = M²q + R / (2(n − 1)) + B,

the centre is M(1 − q)u, the semi-axis along u is a√q and the others are a. The ball itself is the smallest if lo · hi ≤
−1/n. These are the parallel cuts of the ellipsoid method: Bland, Goldfarb and Todd, "The ellipsoid method: a survey",
doi:10.1287/opre.29.6.1039.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Literal

import numpy as np

from estimation.arrays import Floats
from estimation.ellipsoids.ellipsoid import EPSILON, Ellipsoid, EmptyIntersection, NotAnEllipsoid
from estimation.ellipsoids.fusion import PADDING, fuse
from estimation.ellipsoids.strip import Strip
from estimation.kernel import kernel

CUT = 0
"""Outcome of a cut: the ellipsoid has become smaller."""
REDUNDANT = 1
"""Outcome of a cut: no smaller ellipsoid contains the part in the strip."""
EMPTY = 2
"""Outcome of a cut: no point of the ellipsoid lies in the strip."""

THINNEST = 1e-9
"""Least half-width of a slab, the part of the unit ball that lies in a strip.

Thinner slabs are widened to this, because rounding would lose them when they are rotated.
"""


@dataclass(frozen=True)
class StripCut:
    """What a strip did to an ellipsoid.

    Attributes:
        outcome: "cut"; "redundant": no smaller ellipsoid contains the part in the strip; "empty": no point of the
            ellipsoid lies in the strip.
        ellipsoid: contains the intersection. It is the old ellipsoid if the outcome is "redundant", and None if it is
            "empty".
        volume_ratio: volume after ÷ volume before, without the directions that are free (unbounded) both before and
            after. It is 1 if the strip is redundant. It is 0 if the intersection is empty, or if a free direction
            became bounded.
        low: where the strip begins along its direction h, on a scale on which the ellipsoid reaches from −1 to 1; -inf
            if the ellipsoid is unbounded along h.
        high: where the strip ends, in the same units.
    """

    outcome: Literal["cut", "redundant", "empty"]
    ellipsoid: Ellipsoid | None
    volume_ratio: float
    low: float
    high: float


def cut(ellipsoid: Ellipsoid, strip: Strip) -> StripCut:
    """The smallest ellipsoid around the part of an ellipsoid that lies in a strip or half-space.

    A direction is *free* if the ellipsoid is unbounded along it. Free directions that are parallel to the strip stay
    free, and the closed form applies to the other directions. A free direction that crosses the strip becomes bounded.
    The intersection is then a sheared product of an interval and an ellipsoid of r dimensions. The smallest ellipsoid
    around it is the thesis' fusion with λ = r / (r + 1). A half-space changes nothing in that case, since no smaller
    ellipsoid contains the intersection. O(n³).

    Args:
        ellipsoid: in n dimensions, unbounded or flat ones included.
        strip: in the same space.

    Raises:
        NotAnEllipsoid: different dimensions.
        FlatEllipsoid: a free direction crosses the strip, and the ellipsoid is flat or the strip has no width.
    """
    h = strip.direction
    if len(h) != ellipsoid.dimension:
        raise NotAnEllipsoid(f"a strip in {len(h)} dimensions cannot cut an ellipsoid in {ellipsoid.dimension}")

    if np.isinf(ellipsoid.support(h)):
        if np.isinf(strip.half_width):
            return StripCut("redundant", ellipsoid, 1.0, -math.inf, math.inf)
        known = int(np.isfinite(ellipsoid.semi_axes).sum())
        bounded = fuse(ellipsoid, Ellipsoid.from_strip(strip), known / (known + 1))
        if isinstance(bounded, EmptyIntersection) or np.isfinite(bounded.semi_axes).sum() <= known:
            # The free direction crosses at an angle within rounding errors, so leaving the strip out loses nothing.
            return StripCut("redundant", ellipsoid, 1.0, -math.inf, math.inf)
        return StripCut("cut", bounded, 0.0, -math.inf, math.inf)

    known_axes = np.isfinite(ellipsoid.semi_axes)
    wide = known_axes & (ellipsoid.semi_axes > 0)
    factor = ellipsoid.axes[:, wide] * ellipsoid.semi_axes[wide]
    outcome, ratio, low, high, center, smaller = cut_factor(ellipsoid.center, factor, h, strip.low, strip.high)
    if outcome == EMPTY:
        return StripCut("empty", None, 0.0, low, high)
    if outcome == REDUNDANT:
        return StripCut("redundant", ellipsoid, 1.0, low, high)
    part = Ellipsoid.from_generators(center, smaller, ellipsoid.axes[:, ~known_axes])
    return StripCut("cut", part, ratio, low, high)


@kernel
def cut_factor(
    center: Floats, factor: Floats, direction: Floats, low: float, high: float
) -> tuple[int, float, float, float, Floats, Floats]:
    """Cut {c + L v : |v| ≤ 1} by low ≤ h·x ≤ high, with the module's closed form. O(n r), r the columns of L.

    Args:
        center: (n,) float, c.
        factor: (n, r) float, L; r is the dimension of the ball, which the module's formulas call n.
        direction: (n,) float, h.
        low: the lower end of the strip; may be -inf.
        high: the upper end of the strip; may be inf.

    Returns:
        outcome (:data:`CUT`, :data:`REDUNDANT` or :data:`EMPTY`), volume ratio, lo and hi before clipping, centre (n,)
        and factor (n, r). If the outcome is :data:`CUT`, the new ellipsoid is enlarged by :data:`PADDING`. Otherwise
        centre and factor are the old ones.
    """
    n = factor.shape[1]
    u = factor.T @ direction
    reach = math.sqrt(np.dot(u, u))
    middle = np.dot(direction, center)

    # Widen the strip by the rounding errors of h·c and of the new centre. Otherwise a thin set far from the origin
    # would be cut wrongly.
    rounding = 4.0 * EPSILON * len(center) * (np.dot(np.abs(direction), np.abs(center)) + reach)
    low = low - rounding
    high = high + rounding
    if reach == 0.0:
        inside = low <= middle <= high
        return (REDUNDANT if inside else EMPTY), (1.0 if inside else 0.0), -np.inf, np.inf, center, factor

    # Express the strip in the unit ball, and clip it to the ball.
    first = (low - middle) / reach
    last = (high - middle) / reach
    if first > 1.0 or last < -1.0:
        return EMPTY, 0.0, first, last, center, factor
    lo = max(first, -1.0)
    hi = min(last, 1.0)
    if lo * hi <= -1.0 / n:
        return REDUNDANT, 1.0, first, last, center, factor
    M = 0.5 * (lo + hi)
    d = 0.5 * (hi - lo)
    if d < THINNEST:
        M = min(max(M, THINNEST - 1.0), 1.0 - THINNEST)
        d = THINNEST
        lo = M - d
        hi = M + d

    # The semi-axes along and across u, in units of the ball.
    if n == 1:
        q = 0.0
        across = 1.0
        along = d
    else:
        B = 0.5 * ((1.0 - lo) * (1.0 + lo) + (1.0 - hi) * (1.0 + hi))
        R = B + math.sqrt(B * B + 4.0 * (n * n - 1.0) * M * M * d * d)
        q = 2.0 * (n - 1.0) * d * d / R
        across = math.sqrt(M * M * q + R / (2.0 * (n - 1.0)) + B)
        along = across * math.sqrt(q)
    along += rounding / reach
    ratio = across ** (n - 1) * along
    if ratio >= 1.0:
        return REDUNDANT, 1.0, first, last, center, factor

    # Map the result back.
    u = u / reach
    pull = factor @ u
    moved = center + M * (1.0 - q) * pull
    smaller = np.empty_like(factor)
    for i in range(factor.shape[0]):
        for j in range(n):
            smaller[i, j] = (1.0 + PADDING) * (across * factor[i, j] - (across - along) * pull[i] * u[j])
    return CUT, ratio, first, last, moved, smaller
