"""Measures the share of the time for which a peer's control loop is busy.

A slow processor, a CPU quota and other programs all raise that share. The idle time shows whether the peer can also do
the work of a leader.
"""

from __future__ import annotations

import math
from typing import Final

MEMORY_S: Final = 5.0
"""Time constant of the average."""


class LoadGauge:
    """An exponential moving average over the turns of a loop."""

    def __init__(self) -> None:
        self._busy = self._all = 0.0

    def note(self, slept_s: float, worked_s: float) -> None:
        """Note a turn, in which the loop slept and then worked."""
        asleep = math.exp(-slept_s / MEMORY_S)
        at_work = math.exp(-worked_s / MEMORY_S)
        self._busy = 1.0 - (1.0 - self._busy * asleep) * at_work
        self._all = 1.0 - (1.0 - self._all) * asleep * at_work

    def share(self) -> float | None:
        """Return the busy share of the time, from 0 to 1; None before any time has passed."""
        return self._busy / self._all if self._all > 0.0 else None
