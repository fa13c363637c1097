"""Detects that a robot's control periods come late, as on a slow computer, and lengthens its commands.

If a command runs out before the next command arrives, the robot brakes. So a robot with late periods gives commands
that last longer. The guard judges each command for its whole duration, so the robot then keeps more distance. In this
module, a *gap* is the time between the starts of two periods.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.robot.perception.body import LASTS_PERIODS

DURATIONS: Final = (LASTS_PERIODS, 2.0, 3.0, 5.0)
"""A command lasts one of these numbers of control periods. In a still longer gap, the robot brakes."""

LATE_GAPS = 3
"""A duration is too short if this many recent gaps were nearly as long, or longer."""

REMEMBERED_S = 10.0
"""Time for which a gap counts as recent."""

NEAR_SHARES: Final = (0.9, 0.7, 0.7, 1.0)
"""For each of :data:`DURATIONS`: a gap above this share of the duration counts as nearly as long. The shares are well
below 1 for the middle durations, because gaps vary widely under overload."""


class LatenessWatch:
    """Watches the control periods of one robot, which should be ``period_s`` apart."""

    def __init__(self, period_s: float) -> None:
        self._period_s = period_s
        self._last_s = -math.inf
        self._late: deque[tuple[float, float]] = deque()
        """The end of each long gap, and its length in periods."""

    def note(self, now_s: float) -> float:
        """Record the start of a control period. Returns for how many periods its command should last."""
        gap = (now_s - self._last_s) / self._period_s
        self._last_s = now_s
        if NEAR_SHARES[0] * DURATIONS[0] < gap <= DURATIONS[-1]:
            self._late.append((now_s, gap))
        while self._late and self._late[0][0] < now_s - REMEMBERED_S:
            self._late.popleft()

        if len(self._late) < LATE_GAPS:
            return DURATIONS[0]
        pairs = zip(DURATIONS, NEAR_SHARES, strict=True)
        return next(one for one, near in pairs if sum(gap > near * one for _, gap in self._late) < LATE_GAPS)
