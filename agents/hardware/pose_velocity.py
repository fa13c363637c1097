"""The velocity of a robot that reports only poses.

A localiser corrects its pose by jumps, and one jump would look like a burst of speed in any direction. The median of
three successive differences ignores such a jump. The cost is a lag of about 0.15 s.
"""

from __future__ import annotations

import math
from collections import deque
from statistics import median
from typing import Final

from protocol.messages import Point

APART_S: Final = 0.08
"""Least time between the two poses of a difference. Over a shorter time, jitter dominates."""

GAP_S: Final = 0.5
"""Longest gap between two poses. Poses before a longer gap say nothing about the present velocity."""

DIFFERENCES: Final = 3


class PoseVelocity:
    """Estimates a velocity from positions, which are in metres in one frame."""

    def __init__(self) -> None:
        self._last: tuple[Point, float] | None = None
        self._velocities: deque[Point] = deque(maxlen=DIFFERENCES)

    def add(self, position: Point, measured_s: float) -> None:
        """Take in a position, with the time of its measurement."""
        if self._last is not None:
            (x, y), last_s = self._last
            passed_s = measured_s - last_s
            if passed_s < APART_S:
                return
            self._velocities.append(((position[0] - x) / passed_s, (position[1] - y) / passed_s))
            if passed_s > GAP_S:
                self._velocities.clear()
        self._last = position, measured_s

    @property
    def estimate(self) -> Point:
        """The velocity in m/s; zero until there are enough poses."""
        if len(self._velocities) < DIFFERENCES:
            return 0.0, 0.0
        return median(u for u, _ in self._velocities), median(v for _, v in self._velocities)

    @property
    def least_m_s(self) -> float:
        """The least speed among the recent differences; zero until there are enough poses."""
        if len(self._velocities) < DIFFERENCES:
            return 0.0
        return min(math.hypot(*one) for one in self._velocities)
