"""Feeds batches of raw readings to the step detector, in mission time.

A phone or a sensor stamps its readings by a clock of its own, which may begin anywhere, drift, stop or jump. Such a
phone or sensor is a *source*. The offset of its clock is estimated as the least value of (arrival time - sending time)
among its latest batches.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from estimation.steps.detector import StepDetector
from estimation.steps.step import MotionReading, Strides

LATE_S: Final = 20.0
"""Readings may arrive this late. That covers a stall of the phone's Wi-Fi, and the time that the phone's web page then
needs to reconnect."""

BATCHES: Final = 12
"""Number of latest batches from which the offset of a clock is estimated."""

SLACK_S: Final = 0.1
"""The offset is updated only if it would change by more than this. So network jitter does not disturb the times between
readings."""

TURN_S: Final = 2.0
"""Only one source is used at a time. When it has been silent for this long, the next source is used instead."""

MOST_SOURCES: Final = 8
"""Number of sources that are remembered. Each reload of the phone's page is a new source."""


@dataclass(slots=True)
class _Source:
    """The clock of one source: a phone's web page, or a sensor."""

    heard_s: float = -math.inf
    offset_s: float = math.inf
    """Mission time minus the source's time."""
    lags_s: deque[float] = field(default_factory=lambda: deque(maxlen=BATCHES))

    def note(self, sent_s: float, now_s: float) -> None:
        """Take the times at which a batch has left the source, and has arrived."""
        self.heard_s = now_s
        self.lags_s.append(now_s - sent_s)
        if abs(min(self.lags_s) - self.offset_s) > SLACK_S:
            self.offset_s = min(self.lags_s)


class StepCounter:
    """Finds one person's steps. Of several sources that send at once, only the one that came first counts."""

    def __init__(self) -> None:
        self._detector = StepDetector()
        self._sources: dict[str, _Source] = {}
        """Name → source, in the order of their first batches."""
        self._counted: _Source | None = None
        self._fed_s = -math.inf
        self._is_regripped = False
        self._found: list[Strides] = []

    def feed(self, name: str, sent_s: float, readings: Sequence[MotionReading], now_s: float) -> bool:
        """Take a batch, and return whether its source is the one in use. Repeated readings are dropped.

        Args:
            name: of the source.
            sent_s: when the source has sent the batch, by the clock of its readings.
            readings: the oldest first, with finite times.
            now_s: the mission time at which the batch has arrived.
        """
        source = self._sources.setdefault(name, _Source())
        source.note(sent_s, now_s)
        if len(self._sources) > MOST_SOURCES:
            del self._sources[min(self._sources, key=lambda one: self._sources[one].heard_s)]

        if source is not next(one for one in self._sources.values() if now_s < one.heard_s + TURN_S):
            return False
        self._is_regripped |= self._counted is not None and self._counted is not source
        self._counted = source

        fresh = []
        for reading in readings:
            if self._fed_s < (time_s := reading.time_s + source.offset_s) and reading.time_s <= sent_s:
                self._fed_s = time_s
                fresh.append(reading._replace(time_s=time_s))
        if fresh:
            self._found += map(self._flagged, self._detector.feed(fresh))
        return True

    def take(self) -> list[Strides]:
        """The steps that have been found since the last call, in mission time."""
        found = self._found
        self._found = []
        return found

    def _flagged(self, strides: Strides) -> Strides:
        """Mark the first step after a change of source, because the new sensor may point in another direction."""
        if not (self._is_regripped and strides.steps):
            return strides
        self._is_regripped = False
        return strides._replace(steps=(strides.steps[0]._replace(is_regripped=True), *strides.steps[1:]))
