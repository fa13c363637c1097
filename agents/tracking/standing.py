"""Whether a person stands still, and where.

Particles cannot tell: they drift along the ring that one radio's ranges leave. But a person who stands has answered all
ranges of the last seconds from one position, and a person who walks has not.

A worn tag's ranges may be far too long, but they repeat while both ends stand. So its wearer stands if the radios that
stand read the same all the time.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.sensing.latest_ranges import ReadRange
from planning.arrays import Bools, Floats

WINDOW_S: Final = 3.0
"""The ranges of so long a time have to agree with one position."""

AGREEING: Final = 0.9
"""So large a share of them has to agree. The others may be outliers."""

GAP: Final = 3.5
"""They may leave no gap of more than so many ranging periods."""

LASTS_S: Final = 1.5
"""The ranges have to go on agreeing for so long. A person who only pauses, or walks past a radio, does not stand."""

REPEATS_M: Final = 0.12
"""A radio stands if its positions stay so near to their median, and the same goes for the ranges that it repeats."""

DRIFT_M = 0.2
DRIFT_NOISES = 3.0
FEWEST = 8
"""A slow walker stays within the bounds, but the residuals of a radio with so many ranges drift. They do if the halves
of the window differ by this distance, and by so many times their noise."""


class StandingWatch:
    """Watches one person, whom each radio ranges once in ``period_s``. It should be asked about twice a second."""

    def __init__(self, period_s: float, *, has_tag: bool = False) -> None:
        self._gap_s = GAP * period_s
        self._since_s = math.inf
        self._has_tag = has_tag

    def find(self, positions: Floats, ranges: Sequence[ReadRange], now_s: float) -> Floats | None:
        """The positions at which the person may have stood for the last seconds; None if they do not stand.

        Args:
            positions: (n, 2), metres: where the person may be now.
            ranges: of the last :data:`WINDOW_S`, oldest first.
            now_s: the present time.
        """
        stood = positions[:0]
        if ranges and np.diff([now_s - WINDOW_S, *(one.time_s for one in ranges), now_s]).max() <= self._gap_s:
            stood = positions[: len(positions) * _repeat(ranges)] if self._has_tag else _agreeing(positions, ranges)
        self._since_s = min(self._since_s, now_s) if len(stood) else math.inf
        return stood if now_s >= self._since_s + LASTS_S else None


def _agreeing(positions: Floats, ranges: Sequence[ReadRange]) -> Floats:
    """Those of some positions (n, 2) that nearly all ranges agree with."""
    x, y, range_m, bound_m = np.array([(*one.anchor, one.range_m, one.bound_m) for one in ranges]).T
    residuals_m = np.hypot(positions[:, :1] - x, positions[:, 1:] - y) - range_m
    rows = np.flatnonzero((np.abs(residuals_m) <= bound_m).mean(axis=1) >= AGREEING)
    for peer in {one.peer for one in ranges}:
        rows = rows[~_drift(residuals_m[rows][:, [one.peer == peer for one in ranges]])]
    return np.asarray(positions[rows])


def _drift(residuals_m: Floats) -> Bools:
    """For which of n positions the residuals (n, k) of one radio drift."""
    if not len(residuals_m) or residuals_m.shape[1] < FEWEST:
        return np.zeros(len(residuals_m), np.bool_)
    earlier_m, later_m = (np.median(half, axis=1) for half in np.array_split(residuals_m, 2, axis=1))
    noise_m = np.diff(residuals_m).std(axis=1) / math.sqrt(2.0)
    return np.asarray(np.abs(later_m - earlier_m) > np.maximum(DRIFT_M, DRIFT_NOISES * noise_m))


def _repeat(ranges: Sequence[ReadRange]) -> bool:
    """Whether some radio has stood for most of the time, and all such radios have repeated their ranges."""
    repeats = []
    for peer in {one.peer for one in ranges}:
        read = np.array([(one.time_s, *one.anchor, one.range_m) for one in ranges if one.peer == peer])
        steady = (np.abs(read - np.median(read, axis=0)) <= REPEATS_M).mean(axis=0) >= AGREEING
        if np.ptp(read[:, 0]) >= 0.5 * WINDOW_S and steady[1:3].all():
            repeats.append(bool(steady[3]))
    return bool(repeats) and all(repeats)
