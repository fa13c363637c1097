"""Keeps one tight set for each slice of the interval in which the common error lies.

The *common error* is the error that all ranges share (:mod:`estimation.measurements.common_error`). Suppose that it is
known to ±0.5 m. Then each range may be off by 0.5 m, but all ranges are off by the same amount. A single set of
possible positions with a bound that is 0.5 m wider does not use this fact. So the interval of the common error is cut
into slices. Each slice has its own set, whose bound is wider by only half a slice, and the target is in one of these
sets. A slice that the ranges contradict is dropped. Until then the set of a wrong slice may drift away, so the single
set is still needed, too.

Let the common error of a range lie within ±``uncertain``, and the rest of its error within ±``own``. The set of slice i
of n then assumes errors within

    uncertain · (2i + 1 − n) / n ± (uncertain / n + own),  clipped to the bound of the single set.
"""

from __future__ import annotations

import math
from copy import deepcopy
from typing import Final

from numpy.typing import ArrayLike

from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.common_error import CERTAIN_SIGMAS, CommonError

SLICES: Final = 3
"""Number of slices. The computing time grows in proportion, and more slices make the sets hardly smaller."""

USUAL_MEAN_RANGES: Final = 10.0
"""The usual length of a range is a running mean over about this many ranges."""


class ErrorSlices:
    """The tight sets of all slices of the common error. The sets overlap.

    Args:
        held: the single set, which contains the target whatever the common error is.
        common: the filter of the common error.
        range_m: a range of usual length.
    """

    def __init__(self, held: TightSet, common: CommonError, range_m: float) -> None:
        self._offset, self._both, self._scale = common.covariance[[4, 4, 5], [4, 5, 5]].tolist()
        self._most_m = max(self._uncertain_m(one.distance_m) for one in common.remainders)
        self._usual_m = range_m
        self._sets: dict[int, TightSet] = {number: deepcopy(held) for number in range(SLICES)}

    @property
    def sets(self) -> tuple[TightSet, ...]:
        """The sets of the remaining slices, one of which contains the target. Empty if ranges have contradicted all."""
        return tuple(self._sets.values())

    def _uncertain_m(self, range_m: float) -> float:
        """By how much the common error of a range of this length can differ from its correction, in metres."""
        variance = self._offset + range_m * (2.0 * self._both + range_m * self._scale)
        return CERTAIN_SIGMAS * math.sqrt(max(variance, 0.0))

    def predict(self, distance_m: float) -> None:
        """Grow all sets by the distance that the target may have moved."""
        for held in self._sets.values():
            held.predict(distance_m)

    def measure(self, anchor_xy: ArrayLike, range_m: float, bound_m: float, least_m: float) -> None:
        """Take a range into account.

        Args:
            anchor_xy: (2,) float, metres, the position of the radio.
            range_m: the range, corrected for the estimated common error.
            bound_m: the bound of its whole error, the uncertainty of the common error included.
            least_m: a lower limit for the bound of the range's own error, which excludes the common error.
        """
        uncertain_m = min(self._uncertain_m(range_m), self._most_m)
        # Part of the common error grows with the range (the scale). So widen the bound by the uncertainty of the scale,
        # times the difference between this range and the usual length.
        own_m = max(bound_m - self._most_m, least_m) + CERTAIN_SIGMAS * math.sqrt(self._scale) * abs(
            range_m - self._usual_m
        )
        self._usual_m += (range_m - self._usual_m) / USUAL_MEAN_RANGES

        for number, held in list(self._sets.items()):
            middle_m = uncertain_m * (2 * number + 1 - SLICES) / SLICES
            low_m = max(middle_m - uncertain_m / SLICES - own_m, -bound_m)
            high_m = min(middle_m + uncertain_m / SLICES + own_m, bound_m)
            if held.measure(anchor_xy, range_m - 0.5 * (low_m + high_m), 0.5 * (high_m - low_m)).restarted:
                del self._sets[number]
