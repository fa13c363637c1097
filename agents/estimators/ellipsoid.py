"""The ellipsoid filter of Stump's thesis (§2.2 and §2.3) as an estimator. As in the thesis, it ignores the map."""

from __future__ import annotations

from collections.abc import Sequence

import shapely

from agents.estimators.estimator import PositionEstimate, Range, RangingSite
from estimation.ellipsoids.range_filter import RangeFilter


class EllipsoidEstimator:
    """Answers with the feasible set of a :class:`~estimation.RangeFilter`, and with the centroid of that set."""

    def __init__(self, site: RangingSite) -> None:
        self._site = site
        self._filter = RangeFilter()
        self._time_s = 0.0

    def update(self, ranges: Sequence[Range], time_s: float) -> PositionEstimate | None:
        """Fuse the ranges, and return the feasible set at ``time_s``; None without a range, or if the set is empty."""
        for measured in ranges:
            self._predict(measured.time_s)

            # A delayed range may be older than the set. Its bound then grows by what the person can have walked since.
            bound_m = measured.bound_m + self._site.speed_m_s * (self._time_s - measured.time_s)
            self._filter.measure(measured.anchor, measured.range_m, (bound_m + self._site.longer_m, bound_m))

        if not self._filter.started:
            return None

            # Only a copy is predicted to the present time, because the next ranges may have been measured earlier.
        present = RangeFilter()
        present.restore(self._filter.snapshot())
        present.predict(self._site.speed_m_s * max(time_s - self._time_s, 0.0))
        if (feasible := present.feasible_set()).is_empty:
            return None

        parts = [shapely.Polygon(part.outer, part.holes) for part in feasible.regions]
        return PositionEstimate(feasible.centroid, region=shapely.MultiPolygon(parts))

    def _predict(self, time_s: float) -> None:
        """Grow the set by the distance that the person can have walked until a time."""
        if time_s > self._time_s:
            self._filter.predict(self._site.speed_m_s * (time_s - self._time_s))
            self._time_s = time_s
