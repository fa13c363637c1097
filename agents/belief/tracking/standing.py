"""Detects from the ranges whether a person stands still, and where.

The particles of a track cannot tell, because they drift along the ring of one radio's range. But if the person stands,
a single position agrees with all ranges of the last seconds. If the person walks, no position does.

A worn tag's ranges may be far too long, but they repeat while both ends stand. So the wearer stands if every standing
radio keeps reading the same range.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise
from statistics import median
from typing import Final

import numpy as np

from agents.belief.locating.latest_ranges import ReadRange
from agents.belief.tracking.track import find_quantile
from planning.arrays import Bools, Floats
from planning.samples.particles import find_agreeing

WINDOW_S: Final = 3.0
"""Time over which the ranges have to agree with one position."""

AGREEING_SHARE: Final = 0.9
"""Share of the ranges that have to agree. The other ranges may be outliers."""

GAP_PERIODS: Final = 3.5
"""Longest gap between two ranges of the window, in ranging periods."""

LASTS_S: Final = 1.5
"""Time for which the ranges have to keep agreeing. A person who only pauses, or walks past a radio, does not stand."""

REPEATS_M: Final = 0.12
"""A radio stands if its coordinates stay within this distance of their medians. Its range repeats if the range stays
within this distance of its median."""

DRIFT_M = 0.2
"""A *residual* is the distance from a radio to a candidate position, minus the measured range. The residuals drift if
their medians in the two halves of the window differ by more than this. A slow walker stays within the ranges' error
bounds, but makes the residuals drift."""

DRIFT_NOISES = 3.0
"""A drift also has to exceed this multiple of the residuals' noise."""

FEWEST_RANGES = 8
"""Least number of ranges from one radio that are tested for a drift."""


class StandingWatch:
    """Detects whether one person stands. Each radio ranges once in ``period_s``. Call it about twice a second."""

    def __init__(self, period_s: float, *, has_tag: bool = False) -> None:
        self._gap_s = GAP_PERIODS * period_s
        self._since_s = math.inf
        self._has_tag = has_tag

    def find(self, positions: Floats, ranges: Sequence[ReadRange], now_s: float) -> Floats | None:
        """The positions at which the person may have stood for the last seconds; None if they do not stand.

        Args:
            positions: (n, 2), metres: where the person may be now.
            ranges: the ranges of the last :data:`WINDOW_S`, oldest first.
            now_s: the present time.
        """
        stood = positions[:0]
        times_s = [now_s - WINDOW_S, *(reading.time_s for reading in ranges), now_s]
        if ranges and all(later_s - earlier_s <= self._gap_s for earlier_s, later_s in pairwise(times_s)):
            stood = positions[: len(positions) * _repeat(ranges)] if self._has_tag else _agreeing(positions, ranges)

        self._since_s = min(self._since_s, now_s) if len(stood) else math.inf
        return stood if now_s >= self._since_s + LASTS_S else None


def _agreeing(positions: Floats, ranges: Sequence[ReadRange]) -> Floats:
    """The positions, out of (n, 2), that agree with nearly all ranges and whose residuals do not drift."""
    read = np.array([(*reading.anchor, reading.range_m, reading.bound_m) for reading in ranges])
    agreeing: Floats = positions[find_agreeing(positions, read, AGREEING_SHARE)]
    for peer in {reading.peer for reading in ranges}:
        if len(agreeing):
            x, y, range_m, _ = read[[reading.peer == peer for reading in ranges]].T[:, :, None]
            agreeing = agreeing[~_drift(np.hypot(agreeing[:, 0] - x, agreeing[:, 1] - y) - range_m)]
    return agreeing


def _drift(residuals_m: Floats) -> Bools:
    """For which of n positions the residuals (k, n) of one radio drift."""
    if len(residuals_m) < FEWEST_RANGES:
        return np.zeros(residuals_m.shape[1], np.bool_)
    half = (len(residuals_m) + 1) // 2
    earlier_m = find_quantile(residuals_m[:half], 0.5)
    later_m = find_quantile(residuals_m[half:], 0.5)
    noise_m = (residuals_m[1:] - residuals_m[:-1]).std(axis=0) / math.sqrt(2.0)
    return np.asarray(np.abs(later_m - earlier_m) > np.maximum(DRIFT_M, DRIFT_NOISES * noise_m))


def _repeat(ranges: Sequence[ReadRange]) -> bool:
    """Whether at least one radio has stood for half of the window, and all such radios have repeated their ranges."""
    has_stood = False
    for peer in {reading.peer for reading in ranges}:
        own = [(reading.time_s, *reading.anchor, reading.range_m) for reading in ranges if reading.peer == peer]
        times_s, xs, ys, ranges_m = zip(*own, strict=True)
        if max(times_s) - min(times_s) >= 0.5 * WINDOW_S and _is_steady(xs) and _is_steady(ys):
            if not _is_steady(ranges_m):
                return False
            has_stood = True
    return has_stood


def _is_steady(lengths_m: Sequence[float]) -> bool:
    """Whether nearly all of some lengths lie within :data:`REPEATS_M` of their median."""
    middle_m = median(lengths_m)
    return sum(abs(length_m - middle_m) <= REPEATS_M for length_m in lengths_m) / len(lengths_m) >= AGREEING_SHARE
