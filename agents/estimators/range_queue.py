"""Hands the team's ranges to an estimator: each once, and in the order of their times."""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final

from agents.estimators.estimator import Range

PERIOD_S: Final = 0.25
"""The time between two calls of an estimator."""

FLIGHT_S: Final = 0.05
"""A range is held back for this long, so that an earlier one of another radio can still arrive."""


class RangeQueue:
    """The ranges that an estimator has yet to get. A range is dropped if a later one has been handed over."""

    def __init__(self) -> None:
        self._waiting: set[Range] = set()
        self._handed_s = -math.inf
        """The time of the last range that was handed over."""

    def add(self, ranges: Iterable[Range]) -> None:
        """Take ranges, which may repeat earlier ones."""
        self._waiting.update(measured for measured in ranges if measured.time_s > self._handed_s)

    def pop(self, now_s: float) -> list[Range]:
        """Remove and return the ranges for a call at this mission time, the oldest first."""
        due = [measured for measured in self._waiting if measured.time_s <= now_s - FLIGHT_S]
        due.sort(key=lambda measured: (measured.time_s, measured.radio))

        self._waiting.difference_update(due)
        self._handed_s = due[-1].time_s if due else self._handed_s
        return due
