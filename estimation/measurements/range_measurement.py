"""One range with an error bound: the annulus of positions that agree with it, and the report of a set that takes it.

A range z with the bound ε says that the target is at a distance r₀ ≤ r ≤ r₁ from the *anchor*, the position of the
measuring radio, with r₀ = max(0, z − ε) and r₁ = z + ε (Thesis §2.3; the lower end is corrected: for z < ε the printed
(z − ε)² excludes true ranges). Both ends are padded by :data:`PADDING_M`. If the noise often reaches its bounds, the
set becomes as thin as rounding errors. Without the padding, these errors could then make the set empty.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import NamedTuple, SupportsFloat

from numpy.typing import ArrayLike

PADDING_M = 1e-6
"""How much an annulus is widened on either side."""

Bound = float | tuple[float, float]
"""ε in metres, or (below, above): the true distance lies in [z − below, z + above]."""


class BadRange(ValueError):
    """A measurement is not valid. The message names the number at fault and the remedy."""


class NothingMeasured(ValueError):
    """A set was queried before its first range, while it is still the whole plane."""


@dataclass(frozen=True, slots=True)
class MeasurementReport:
    """What a range did to a set."""

    accepted: bool
    """Whether the set took the range into account."""
    redundant: bool
    """Whether the range changed nothing."""
    empty: bool
    """Whether no point of the set is at such a distance. Then this range or an earlier one breaks its bound."""
    restarted: bool
    """Whether the set was discarded, and begun again from this range."""


class Annulus(NamedTuple):
    """The positions that agree with a range: between two radii around the anchor (x, y); metres, map frame, padded."""

    x: float
    y: float
    inner: float
    outer: float
    """The outer radius. It is below 0 if no position agrees with the range."""


def annulus(anchor_xy: ArrayLike, range_m: float, bound_m: Bound) -> Annulus:
    """The positions that agree with a range.

    Args:
        anchor_xy: (2,) float, metres, map frame.
        range_m: z, metres.
        bound_m: ε, or (below, above), metres.

    Raises:
        BadRange: a number is missing or not finite, or a bound is negative.
    """
    try:
        below, above = map(float, bound_m if isinstance(bound_m, tuple) else (bound_m, bound_m))
    except (TypeError, ValueError):
        raise BadRange(f"a bound is a number or a pair (below, above) in metres, not {bound_m!r}") from None

    if not (isinstance(range_m, (float, SupportsFloat)) and math.isfinite(range_m)):  # floats first: a protocol is slow
        raise BadRange(f"a range of {range_m} m is not a valid measurement: leave the measurement out")
    if not (0.0 <= below < math.inf and 0.0 <= above < math.inf):
        raise BadRange(f"the bound of a range must be finite and at least 0 m on either side, not {bound_m}")
    try:
        x, y = (float(value) for value in anchor_xy)  # type: ignore[union-attr,arg-type]
    except (TypeError, ValueError):
        raise BadRange(f"an anchor is a point (x, y) in metres, not {anchor_xy!r}") from None
    if not (math.isfinite(x) and math.isfinite(y)):
        raise BadRange(f"the anchor ({x}, {y}) is not finite: give finite coordinates")

    return Annulus(x, y, max(0.0, float(range_m) - below - PADDING_M), float(range_m) + above + PADDING_M)


def moved_distance(distance_m: float) -> float:
    """Check a distance that a target may have moved, metres.

    Raises:
        BadRange: not finite, or negative.
    """
    if not 0.0 <= distance_m < math.inf:
        raise BadRange(f"a target moves a finite distance of at least 0 m, not {distance_m} m")
    return float(distance_m)
