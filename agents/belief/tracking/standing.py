"""Detects from the ranges whether a person stands still, and where.

The particles of a track cannot tell, because they drift along the ring of one radio's range. But if the person stands,
a single position agrees with all ranges of the last seconds. If the person walks, no position does.

A worn tag's ranges may be far too long, but they repeat while both ends stand. So the wearer stands if every standing
radio keeps reading the same range.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.belief.locating.latest_ranges import ReadRange
from planning.arrays import Bools, Floats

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
        if ranges and np.diff([now_s - WINDOW_S, *(one.time_s for one in ranges), now_s]).max() <= self._gap_s:
            stood = positions[: len(positions) * _repeat(ranges)] if self._has_tag else _agreeing(positions, ranges)

        self._since_s = min(self._since_s, now_s) if len(stood) else math.inf
        return stood if now_s >= self._since_s + LASTS_S else None


def _agreeing(positions: Floats, ranges: Sequence[ReadRange]) -> Floats:
    """The positions, out of (n, 2), that agree with nearly all ranges and whose residuals do not drift."""
    x, y, range_m, bound_m = np.array([(*one.anchor, one.range_m, one.bound_m) for one in ranges]).T
    residuals_m = np.hypot(positions[:, :1] - x, positions[:, 1:] - y) - range_m
    rows = np.flatnonzero((np.abs(residuals_m) <= bound_m).mean(axis=1) >= AGREEING_SHARE)
    for peer in {one.peer for one in ranges}:
        rows = rows[~_drift(residuals_m[rows][:, [one.peer == peer for one in ranges]])]
    return np.asarray(positions[rows])


def _drift(residuals_m: Floats) -> Bools:
    """For which of n positions the residuals (n, k) of one radio drift."""
    if not len(residuals_m) or residuals_m.shape[1] < FEWEST_RANGES:
        return np.zeros(len(residuals_m), np.bool_)
    earlier_m, later_m = (np.median(half, axis=1) for half in np.array_split(residuals_m, 2, axis=1))
    noise_m = np.diff(residuals_m).std(axis=1) / math.sqrt(2.0)
    return np.asarray(np.abs(later_m - earlier_m) > np.maximum(DRIFT_M, DRIFT_NOISES * noise_m))


def _repeat(ranges: Sequence[ReadRange]) -> bool:
    """Whether at least one radio has stood for half of the window, and all such radios have repeated their ranges."""
    repeats = []
    for peer in {one.peer for one in ranges}:
        # The columns are time, x, y and range.
        read = np.array([(one.time_s, *one.anchor, one.range_m) for one in ranges if one.peer == peer])
        steady = (np.abs(read - np.median(read, axis=0)) <= REPEATS_M).mean(axis=0) >= AGREEING_SHARE
        if np.ptp(read[:, 0]) >= 0.5 * WINDOW_S and steady[1:3].all():
            repeats.append(bool(steady[3]))
    return bool(repeats) and all(repeats)
