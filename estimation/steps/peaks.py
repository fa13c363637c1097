"""Finds steps in the magnitude of the force on a sensor, which does not depend on the sensor's tilt.

The magnitude is filtered to the band of walking. Each peak of the result is a step. The step's length grows with the
fourth root of the rise from the valley before it (H. Weinberg, Using the ADXL202 in Pedometer and Personal Navigation
Applications, Analog Devices AN-602, 2002).

    smooth = the magnitude after two first-order low-pass filters (SMOOTH_S)
    level  = smooth after a further low-pass filter (LEVEL_S)
    above  = smooth − level, the signal whose peaks and valleys count
    length = min(USUAL_M · ((peak − valley) / USUAL_RISE_M_S2)^¼, LONGEST_M)
"""

from __future__ import annotations

import math
from typing import Final

SMOOTH_S: Final = 0.07
"""Time constant of each of two low-pass filters. They merge the jolts of one step into one peak."""

LEVEL_S: Final = 0.3
"""Time constant of the level from which peaks are measured."""

PEAK_M_S2: Final = 0.3
"""Least height of a step's peak above the level."""

REBOUND: Final = 0.3
"""Least height of a peak, as a share of the preceding valley's depth.

When a walk ends, the filtered signal overshoots once. That false peak is lower than this share.
"""

APART_S: Final = 0.3
"""The shortest time between two steps."""

CONFIRMS_S: Final = 0.15
"""A peak counts as a step once no higher value has come for this time, or once the force falls below the level."""

USUAL_M: Final = 0.7
"""The mean length of a step."""
USUAL_RISE_M_S2: Final = 4.8
"""The rise from valley to peak in a step of mean length, with a phone in the hand."""

LONGEST_M: Final = 0.85
"""Greatest length of a step. The limit is needed because a phone in a pocket is jolted far more than the body."""


class StepPeaks:
    """Finds the peaks of the force's magnitude in readings without a gap. ``first_m_s2`` is the first magnitude."""

    def __init__(self, first_m_s2: float) -> None:
        self._rough_m_s2 = self._smooth_m_s2 = self.level_m_s2 = first_m_s2
        self._peak_m_s2 = self._valley_m_s2 = 0.0
        """The unconfirmed peak and the valley before it, relative to the level; 0 while there is none."""
        self._is_below = False
        self._peak_s = self._stepped_s = -math.inf

    @property
    def peak_s(self) -> float | None:
        """The time of the peak that has yet to be confirmed; None if there is none. A higher one may replace it."""
        return self._peak_s if self._peak_m_s2 else None

    def advance(self, time_s: float, lasts_s: float, force_m_s2: float) -> float | None:
        """Take a magnitude ``lasts_s`` after the last. If it confirms the peak, return that step's length in metres."""
        share = -math.expm1(-lasts_s / SMOOTH_S)
        self._rough_m_s2 += share * (force_m_s2 - self._rough_m_s2)
        self._smooth_m_s2 += share * (self._rough_m_s2 - self._smooth_m_s2)
        self.level_m_s2 += lasts_s / (LEVEL_S + lasts_s) * (self._smooth_m_s2 - self.level_m_s2)
        above_m_s2 = self._smooth_m_s2 - self.level_m_s2

        length_m = None
        least_m_s2 = max(PEAK_M_S2, self._peak_m_s2, -REBOUND * self._valley_m_s2)
        is_new_peak = above_m_s2 > least_m_s2 and time_s > self._stepped_s + APART_S
        is_past_peak = above_m_s2 < 0.0 or time_s > self._peak_s + CONFIRMS_S
        if self._valley_m_s2 and is_new_peak:
            self._peak_m_s2 = above_m_s2
            self._peak_s = time_s
        elif self._peak_m_s2 and is_past_peak:
            length_m = min(USUAL_M * ((self._peak_m_s2 - self._valley_m_s2) / USUAL_RISE_M_S2) ** 0.25, LONGEST_M)
            self._stepped_s = self._peak_s
            self._peak_m_s2 = 0.0
            self._valley_m_s2 = 0.0

        was_below = self._is_below
        self._is_below = above_m_s2 < 0.0
        if self._is_below:
            self._valley_m_s2 = min(self._valley_m_s2, above_m_s2) if was_below else above_m_s2
        return length_m
