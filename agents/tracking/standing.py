"""Whether a person stands still, and where.

Particles cannot tell: they drift along the ring that one radio's ranges leave. But a person who stands has answered all
ranges of the last seconds from one position, and a person who walks has not.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np

from agents.sensing.latest_ranges import ReadRange
from planning.arrays import Floats

WINDOW_S: Final = 3.0
"""The ranges of so long a time have to agree with one position."""

AGREEING: Final = 0.9
"""So large a share of them has to agree. The others may be outliers."""

GAP: Final = 3.5
"""They may leave no gap of more than so many ranging periods."""

LASTS_S: Final = 1.5
"""The ranges have to go on agreeing for so long. A person who only pauses, or walks past a radio, does not stand."""


class StandingWatch:
    """Watches one person, whom each radio ranges once in ``period_s``. It should be asked about twice a second."""

    def __init__(self, period_s: float) -> None:
        self._gap_s, self._since_s = GAP * period_s, math.inf

    def find(self, positions: Floats, ranges: Sequence[ReadRange], now_s: float) -> Floats | None:
        """The positions at which the person may have stood for the last seconds; None if they do not stand.

        Args:
            positions: (n, 2), metres: where the person may be now.
            ranges: of the last :data:`WINDOW_S`, oldest first.
            now_s: the present time.
        """
        stood = positions[:0]
        if ranges and np.diff([now_s - WINDOW_S, *(one.time_s for one in ranges), now_s]).max() <= self._gap_s:
            x, y, range_m, bound_m = np.array([(*one.anchor, one.range_m, one.bound_m) for one in ranges]).T
            agree = np.abs(np.hypot(positions[:, :1] - x, positions[:, 1:] - y) - range_m) <= bound_m
            stood = positions[agree.mean(axis=1) >= AGREEING]
        self._since_s = min(self._since_s, now_s) if len(stood) else math.inf
        return stood if now_s >= self._since_s + LASTS_S else None
