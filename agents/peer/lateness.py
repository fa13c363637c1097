"""Measures how late a peer's process wakes for its work. That shows whether the host keeps up."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from agents.core.records import Lateness

GATHERED_S: Final = 1.0
"""Span of mission time whose wake-ups are gathered in one record."""

_DIGITS: Final = 5
"""Number of decimal places of a recorded delay. The last place is about the time needed to read the clock."""


class LatenessGauge:
    """Compares the due time of each wake-up with its actual time.

    Args:
        record: stores a record with its mission time.
    """

    def __init__(self, record: Callable[[float, Lateness], None]) -> None:
        self._record = record
        self._late_s: list[float] = []
        self._since_s = 0.0

    def woke(self, due_s: float, now_s: float) -> None:
        """Note a wake-up that was due at ``due_s``, both in mission time."""
        if not self._late_s:
            self._since_s = now_s
        self._late_s.append(round(max(now_s - due_s, 0.0), _DIGITS))
        if now_s - self._since_s >= GATHERED_S:
            self._record(now_s, Lateness(late_s=tuple(self._late_s)))
            self._late_s.clear()
