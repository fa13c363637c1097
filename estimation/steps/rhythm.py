"""Tells steps from the jolts of a hand that stows a phone, or takes it out.

Both give peaks of force. While the sensor keeps its tilt, each peak is a step. While the tilt changes, a peak is a step
if the person was walking already, or if it belongs to a run of evenly spaced peaks. Such a peak is held back until the
next peaks decide the question. So no steps are lost if a person starts to walk while stowing the phone.
"""

from __future__ import annotations

import math
from itertools import pairwise
from typing import Final

from estimation.steps.step import Step

WALK_STEPS: Final = 6
"""The number of steps without a rest, or of evenly spaced peaks, that show that the person walks."""

UNEVEN: Final = 1.3
"""In a run of evenly spaced peaks, the longest interval is at most this multiple of the shortest."""

SLOWEST_S: Final = 0.9
"""The longest interval in a run of evenly spaced peaks."""

RESTS_S: Final = 1.2
"""A walk has ended after this time without a peak."""


class Rhythm:
    """Decides which peaks are steps, within a span without a gap. Each peak is passed as a candidate ``Step``."""

    def __init__(self) -> None:
        self._held: list[Step] = []
        """The latest peaks that are not yet accepted as steps. They are evenly spaced."""
        self._peak_s = -math.inf
        self._walked = 0
        """The number of steps since the last rest or dropped peak."""
        self._owes_regrip = False
        """Whether a dropped peak had ``is_regripped`` set. The next step then carries that flag instead."""

    @property
    def held_s(self) -> float:
        """The time of the first peak that is held back; inf if none is."""
        return self._held[0].time_s if self._held else math.inf

    def add(self, peak: Step, *, is_tilting: bool) -> list[Step]:
        """The steps that a further peak confirms, the oldest first."""
        self.wait(peak.time_s)
        self._peak_s = peak.time_s
        self._held.append(peak)
        while not _is_even(self._held):
            self._drop_first()
        if is_tilting and max(self._walked, len(self._held)) < WALK_STEPS:
            return []

        steps = self._held
        steps[0] = steps[0]._replace(is_regripped=steps[0].is_regripped or self._owes_regrip)
        self._held = []
        self._owes_regrip = False
        self._walked += len(steps)
        return steps

    def wait(self, until_s: float) -> None:
        """Note that there has been no further peak before a time."""
        if until_s > self._peak_s + RESTS_S:
            self._walked = 0
            while self._held:
                self._drop_first()

    def _drop_first(self) -> None:
        self._owes_regrip |= self._held.pop(0).is_regripped
        self._walked = 0


def _is_even(peaks: list[Step]) -> bool:
    intervals_s = [later.time_s - peak.time_s for peak, later in pairwise(peaks)]
    return not intervals_s or max(intervals_s) <= min(UNEVEN * min(intervals_s), SLOWEST_S)
