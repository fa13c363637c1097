"""Hands each of the team's ranges to an estimator exactly once, even if the range arrives late."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from agents.belief.locating.range_message import range_to_wire
from agents.estimators.estimator import Range
from estimation.measurements.range_log import TimedRange

PERIOD_S: Final = 0.25
"""The time between two calls of an estimator."""

REMEMBERED_S: Final = 60.0
"""Age at which a range is forgotten and ignored. The team keeps no range for that long."""


class RangeQueue:
    """The ranges that an estimator has yet to get."""

    def __init__(self) -> None:
        self._waiting: set[Range] = set()
        self._handed: set[Range] = set()

    def add(self, ranges: Iterable[Range]) -> None:
        """Queue ranges. Duplicates of earlier ranges are ignored."""
        self._waiting |= set(ranges) - self._handed

    def pop(self, now_s: float) -> list[Range]:
        """Remove and return the ranges for a call at this mission time, the oldest first.

        A range with a later time stays in the queue. That happens if the clock of its radio is ahead.
        """
        since_s = now_s - REMEMBERED_S
        due = {measured for measured in self._waiting if measured.time_s <= now_s}
        self._waiting -= due
        self._handed = {measured for measured in self._handed | due if measured.time_s > since_s}
        return sorted(due & self._handed, key=lambda measured: (measured.time_s, measured.radio))


def read_range(logged: TimedRange) -> Range:
    """A range of the team's log, as an estimator gets it."""
    wire = range_to_wire(logged)
    return Range(wire.owner, wire.time_s, wire.anchor, wire.range_m, wire.bound_m)
