"""Finds steps and turns in the readings of an accelerometer and a gyroscope, however these are tilted.

Each step is a peak in the magnitude of the force. Its length grows with the fourth root of that peak's height (H.
Weinberg, Using the ADXL202 in Pedometer and Personal Navigation Applications, Analog Devices AN-602, 2002). The heading
is the integral of the turning rate about gravity.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final

import numpy as np

from estimation.steps.step import MotionReading, Step, Strides

GAP_S: Final = 0.5
SMOOTH_S: Final = 0.05
LEVEL_S: Final = 0.6
UP_S: Final = 1.0
PEAK_M_S2: Final = 0.45
APART_S: Final = 0.3
CONFIRMS_S: Final = 0.3


class StepDetector:
    """Takes the readings of one sensor in their order."""

    def __init__(self) -> None:
        self._read_s = self._until_s = self._stepped_s = -math.inf
        self._turned_rad = 0.0

    def _begin(self, reading: MotionReading) -> None:
        size = math.hypot(*reading.force_m_s2)
        self._up = np.array(reading.force_m_s2) / max(size, 1e-6)
        self._smooth, self._level, self._low = [size, size], size, 0.0
        self._peak = None
        self._until_s = reading.time_s

    def feed(self, readings: Iterable[MotionReading]) -> list[Strides]:
        """The steps that some further readings confirm."""
        steps = []
        for one in readings:
            dt = one.time_s - self._read_s
            if dt <= 0.0:
                continue
            self._read_s = one.time_s
            if dt > GAP_S:
                self._begin(one)
                continue
            force, turning = np.array(one.force_m_s2), np.array(one.turning_rad_s)
            up = self._up - dt * np.cross(turning, self._up)
            up += dt / UP_S * (force / 9.81 - up)
            self._up = up / np.linalg.norm(up)
            self._turned_rad += dt * float(turning @ self._up)
            size, k = math.hypot(*one.force_m_s2), -math.expm1(-dt / SMOOTH_S)
            self._smooth[0] += k * (size - self._smooth[0])
            self._smooth[1] += k * (self._smooth[0] - self._smooth[1])
            self._level += dt / LEVEL_S * (size - self._level)
            shake = self._smooth[1] - self._level
            self._low = min(self._low, shake)
            if shake > PEAK_M_S2 and (self._peak is None or shake > self._peak[0]):
                compass = None if one.compass_deg is None else math.radians(90.0 - one.compass_deg)
                self._peak = shake, one.time_s, self._turned_rad, compass
            elif self._peak is not None and shake < 0.0:
                height, time_s, turned, compass = self._peak
                if time_s > self._stepped_s + APART_S:
                    steps.append(Step(time_s, 0.7 * ((height - self._low) / 4.5) ** 0.25, turned, compass))
                    self._stepped_s, self._low = time_s, 0.0
                self._peak = None
        since_s, self._until_s = self._until_s, max(self._until_s, self._read_s - CONFIRMS_S, self._stepped_s)
        return [Strides(since_s, self._until_s, tuple(steps))]
