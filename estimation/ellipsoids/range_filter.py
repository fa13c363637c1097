"""The range filter: an ellipsoid that always contains the target, from ranges alone.

It is the filter of thesis §2.2–2.3, and keeps that filter's guarantee: the target is inside while every error is within
its bound. The ellipsoid lies in (x, y, s = x² + y²), where a range is a strip between two parallel planes. The filter
differs from the thesis in three ways. A strip cuts the ellipsoid in closed form, without a search over λ. A multiplier
makes use of the paraboloid on which real positions lie. And the ellipsoid is stored as a matrix factor, in a frame that
moves with the ellipsoid (formulas: `estimation.ellipsoids.range_cut`). The filter begins with the first range and needs
no guess.

    f = RangeFilter()
    f.measure((0.0, 0.0), 20.3, 0.5)     # anchor, range, bound: metres
    f.predict(0.1)                       # the target may have moved this far
    f.feasible_set().area_m2
"""

from __future__ import annotations

import math
from dataclasses import dataclass

import numpy as np
from numpy.typing import ArrayLike

from estimation.arrays import Floats
from estimation.ellipsoids import range_cut
from estimation.ellipsoids.ellipsoid import Ellipsoid
from estimation.ellipsoids.feasible_set import FeasibleSet
from estimation.ellipsoids.strip_cut import EMPTY, REDUNDANT
from estimation.measurements.outlier_rule import Outliers, make_rule
from estimation.measurements.range_measurement import (
    Annulus,
    Bound,
    MeasurementReport,
    NothingMeasured,
    annulus,
    moved_distance,
)


@dataclass(frozen=True, slots=True)
class FilterReport(MeasurementReport):
    """What a range did to the ellipsoid of a :class:`RangeFilter`."""

    volume_before: float
    """The ellipsoid's volume in (x, y, x² + y²) before the range, m⁴; inf before the first range."""
    volume_after: float
    """The ellipsoid's volume after the range, m⁴."""
    weight: float
    """The λ of the thesis' fusion (eq. 5) for this cut: 1 if the range changed nothing, 0 if only the range counts."""
    multiplier: float
    """The multiplier μ of the paraboloid, 1/m²; 0 if no μ made the ellipsoid smaller."""

    @property
    def volume(self) -> float:
        """Volume after the range, m⁴."""
        return self.volume_after


@dataclass(frozen=True, slots=True)
class FilterSnapshot:
    """The whole set as 14 exact numbers, so that another peer can continue with it.

    Attributes:
        origin: the origin of the set's frame, metres, map frame, on a grid of 2⁻¹⁰ m.
        center: (x, y, s), metres and square metres in that frame.
        factor: rows of L, 9 numbers, of {center + L v : |v| ≤ 1}.
    """

    origin: tuple[float, float]
    center: tuple[float, float, float]
    factor: tuple[float, ...]


class _Ellipsoids:
    """Operations of the outlier rules on states of `estimation.ellipsoids.range_cut`."""

    def __init__(self) -> None:
        self.weight = self.multiplier = 0.0

    def begin(self, annulus: Annulus) -> Floats:
        state = np.empty(range_cut.STATE)
        range_cut.begin(*annulus, state)
        self.weight = self.multiplier = 0.0
        return state

    def cut(self, held: Floats, annulus: Annulus) -> Floats | None:
        return self._cut(held, annulus.x, annulus.y, annulus.inner**2, annulus.outer**2)

    def cut_or(self, held: Floats | None, fallback: Floats, annulus: Annulus) -> Floats:
        # The fallback lies in the held set. So a strip that is widened to contain the fallback bounds the union.
        low, high = range_cut.squared_distances(fallback, annulus.x, annulus.y)
        inner = max(0.0, min(annulus.inner**2, low))
        outer = max(annulus.outer**2, high)
        if held is None:
            return self.begin(Annulus(annulus.x, annulus.y, math.sqrt(inner), math.sqrt(outer)))
        rest = self._cut(held, annulus.x, annulus.y, inner, outer)
        return fallback if rest is None else rest

    def _cut(self, held: Floats, x: float, y: float, low: float, high: float) -> Floats | None:
        state = held.copy()
        outcome, self.weight, self.multiplier = range_cut.cut(state, x, y, low, high)
        if outcome == EMPTY:
            return None
        return held if outcome == REDUNDANT else state

    def grow(self, held: Floats, distance_m: float) -> Floats:
        state = held.copy()
        range_cut.grow(state, distance_m)
        return state


class RangeFilter:
    """Set-membership filter (thesis chapter 2): finds a region that contains a target, from bounded-error ranges.

    Args:
        outliers: "reject" drops a range that contradicts the estimated region, and restarts the filter after three such
            ranges in a row. "relaxed" or a `Relaxation` tolerates a number of corrupt ranges in each block of
            consecutive ranges, even if they cause no contradiction.

    Raises:
        ValueError: `outliers` has an unknown value.
    """

    def __init__(self, outliers: Outliers = "reject") -> None:
        self._operations = _Ellipsoids()
        self._rule = make_rule(self._operations, outliers)

    @property
    def started(self) -> bool:
        """Whether the filter has a set, which it gets from its first ranges."""
        return self._rule.held is not None

    @property
    def _state(self) -> Floats:
        if self._rule.held is None:
            raise NothingMeasured("no range has bounded the set yet: call measure() first, or check `started`")
        return self._rule.held

    def measure(self, anchor_xy: ArrayLike, range_m: float, bound_m: Bound) -> FilterReport:
        """Take a range into account.

        Args:
            anchor_xy: (2,) float, where the range was measured from, metres, map frame.
            range_m: z, metres.
            bound_m: ε, or (below, above): the true distance lies in [z − below, z + above].

        Raises:
            BadRange: a number is not finite, or a bound is negative. The estimate stays unchanged.
        """
        possible = annulus(anchor_xy, range_m, bound_m)
        before = math.inf if self._rule.held is None else range_cut.volume(self._rule.held)
        report = self._rule.measure(possible)
        after = math.inf if self._rule.held is None else range_cut.volume(self._rule.held)
        used = report.accepted and not report.redundant
        return FilterReport(
            report.accepted,
            report.redundant,
            report.empty,
            report.restarted,
            before,
            after,
            self._operations.weight if used else 1.0,
            self._operations.multiplier if used else 0.0,
        )

    def predict(self, distance_m: float) -> None:
        """Grow the estimated region by the distance that the target may have moved, if there is a region yet.

        Raises:
            BadRange: the distance is negative or not finite.
        """
        self._rule.predict(moved_distance(distance_m))

    def reset(self) -> None:
        """Forget everything."""
        self._rule.reset()

    @property
    def center(self) -> Floats:
        """(2,) float, the ellipsoid's centre, metres, map frame. Raises NothingMeasured before the first range."""
        return self._state[:2] + self._state[2:4]

    @property
    def volume(self) -> float:
        """Volume in (x, y, s), m⁴. Raises NothingMeasured before the first range."""
        return range_cut.volume(self._state)

    def feasible_set(self) -> FeasibleSet:
        """The region in which the target may be. Raises NothingMeasured before the first range."""
        state = self._state
        return FeasibleSet(state[:2], state[2:5], state[5:].reshape(3, 3))

    def ellipsoid(self) -> Ellipsoid:
        """The ellipsoid in (x, y, s = x² + y²), metres, map frame. Raises NothingMeasured before the first range.

        Far from the map's origin, s is large and the ellipsoid is thin, so double precision has too few digits. Use the
        result for pictures and for the thesis' metrics, not for further computation.
        """
        state = self._state.copy()
        range_cut.move_origin(state, -state[0], -state[1])
        return Ellipsoid.from_factor(state[2:5], state[5:].reshape(3, 3))

    def snapshot(self) -> FilterSnapshot:
        """The set as a value for a message. Raises NothingMeasured before the first range."""
        numbers = self._state.tolist()
        return FilterSnapshot(tuple(numbers[:2]), tuple(numbers[2:5]), tuple(numbers[5:]))

    def restore(self, snapshot: FilterSnapshot) -> None:
        """Continue from a snapshot; the count of rejections begins at 0."""
        self._rule.reset(np.array([*snapshot.origin, *snapshot.center, *snapshot.factor], dtype=np.float64))
