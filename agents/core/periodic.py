"""Periodic deadlines on a fixed grid, which neither drift nor catch up after a pause."""

from __future__ import annotations

import math

EARLY_S = 1e-6
"""Time by which a wake-up may come too early, because clocks round."""


class Rhythm:
    """A deadline that is due at ``start_s``, and every ``period_s`` after that."""

    def __init__(self, period_s: float, start_s: float) -> None:
        self._period_s = period_s
        self._start_s = start_s
        self._beats = 0
        self.next_s = start_s
        """The time of the next deadline."""

    def due(self, now_s: float) -> bool:
        """Return whether a deadline is due. If so, set the next deadline after ``now_s`` and skip missed ones."""
        if now_s < self.next_s - EARLY_S:
            return False
        self._beats = max(self._beats, math.floor((now_s + EARLY_S - self._start_s) / self._period_s)) + 1
        self.next_s = self._start_s + self._beats * self._period_s
        return True
