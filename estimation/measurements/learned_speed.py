"""Learns the greatest speed of a target from its estimated positions.

Between ranges, the set of possible positions grows by the distance that the target can have moved. If no speed is
stated, a brisk walk is assumed until the target has certainly moved faster. The learned speed never falls, because a
person who stands now can run later.

For two positions p₀ and p₁ with the covariances P₀ and P₁, at least :data:`MEAN_OVER_S` apart in time:

    seen = (|p₁ − p₀| − SURE_SIGMAS · √(tr P₀ + tr P₁)) / Δt
    speed ← SPEED_FACTOR · seen,  if seen > speed
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from estimation.measurements.common_error import CommonError

WALK_M_S: Final = 2.0
"""The assumed greatest speed, until a higher one is seen. People walk at up to 1.5 m/s, and briefly faster."""

MEAN_OVER_S: Final = 2.0
"""Speeds are means over this time. Over a shorter time, errors of the position look like speed."""

SURE_SIGMAS: Final = 2.0
"""The distance between two estimated positions is reduced by this many standard deviations of their difference."""

SPEED_FACTOR: Final = 1.25
"""Safety factor for the speed seen. That speed is only a mean, and the target can be faster later."""


class LearnedSpeed:
    """The greatest speed of a target, as far as its estimated positions have shown it."""

    def __init__(self) -> None:
        self.speed_m_s = WALK_M_S
        """The learned speed. Read only."""
        self._passed: deque[tuple[float, float, float, float]] = deque()
        """Time, x, y and variance of the latest positions, the oldest first."""

    def take(self, common: CommonError | None) -> bool:
        """Learn from the filter's position after a range. Return whether the target is faster than was assumed.

        O(1), amortised. A restarted filter may have jumped, so its earlier positions are dropped.
        """
        if common is None or not common.remainders:
            self._passed.clear()
            return False

        time_s = common.time_s
        x, y = common.mean[:2].tolist()
        variance = float(common.covariance[0, 0] + common.covariance[1, 1])
        self._passed.append((time_s, x, y, variance))
        while len(self._passed) > 1 and self._passed[1][0] <= time_s - MEAN_OVER_S:
            self._passed.popleft()

        before_s, before_x, before_y, before_variance = self._passed[0]
        if time_s - before_s < MEAN_OVER_S:
            return False
        moved_m = math.hypot(x - before_x, y - before_y) - SURE_SIGMAS * math.sqrt(variance + before_variance)
        seen_m_s = moved_m / (time_s - before_s)
        if seen_m_s <= self.speed_m_s:
            return False
        self.speed_m_s = SPEED_FACTOR * seen_m_s
        return True
