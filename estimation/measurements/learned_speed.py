"""How fast a target can be, learned from the way that it goes.

A set grows between ranges by what the target can have moved. If nobody says how fast that is, a brisk walk is assumed,
until the target has surely gone faster. It never falls again: who stands now can run later.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from estimation.measurements.common_error import CommonError

WALK_M_S: Final = 2.0
"""Taken to be the greatest speed until more is seen. Chosen: people walk at up to 1.5 m/s, and faster for a step."""

OVER_S: Final = 2.0
"""Speeds are means over so long: over less, errors of places look like speed."""

SURE: Final = 2.0
"""A way counts less so many standard deviations of its ends."""

MARGIN: Final = 1.25
"""Factor on the speed seen, because the target was faster at moments, and can be faster later."""


class LearnedSpeed:
    """The greatest speed of a target, as far as places have shown it."""

    def __init__(self) -> None:
        self.speed_m_s = WALK_M_S
        """Read only."""
        self._passed: deque[tuple[float, float, float, float]] = deque()

    def take(self, common: CommonError | None) -> bool:
        """Learn from the place of a filter after each range; returns whether the target is faster than was assumed.

        O(1), amortised. A filter that has begun again may be elsewhere, so its earlier places do not count.
        """
        if common is None or not common.remainders:
            self._passed.clear()
            return False
        time_s = common.time_s
        x, y = common.mean[:2].tolist()
        variance = float(common.covariance[0, 0] + common.covariance[1, 1])
        self._passed.append((time_s, x, y, variance))
        while len(self._passed) > 1 and self._passed[1][0] <= time_s - OVER_S:
            self._passed.popleft()
        before_s, before_x, before_y, before = self._passed[0]
        if time_s - before_s < OVER_S:
            return False
        way_m = math.hypot(x - before_x, y - before_y) - SURE * math.sqrt(variance + before)
        seen_m_s = way_m / (time_s - before_s)
        if seen_m_s <= self.speed_m_s:
            return False
        self.speed_m_s = MARGIN * seen_m_s
        return True
