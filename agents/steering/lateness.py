"""Notices that a robot's control periods come late, as on a slow computer.

A command that runs out before the next one makes the robot brake. So such a robot gives commands that last longer. The
guard judges each for its whole duration, and the robot keeps more distance instead.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.scene.body import LASTS_PERIODS

DURATIONS: Final = (LASTS_PERIODS, 2.0, 3.0, 5.0)
"""A command lasts one of these numbers of control periods. A longer gap is a stall, through which no robot drives."""

LATE_GAPS = 3
REMEMBERED_S = 10.0
"""A duration is too short if so many gaps within this time have come near to it."""

NEAR: Final = (0.9, 0.7, 0.7, 1.0)
"""A gap comes near to each duration if it exceeds this share of it. The gaps of an overloaded computer vary widely."""


class LatenessWatch:
    """Watches the control periods of one robot, which should be ``period_s`` apart."""

    def __init__(self, period_s: float) -> None:
        self._period_s = period_s
        self._last_s = -math.inf
        self._late: deque[tuple[float, float]] = deque()
        """The end of each long gap, and its length in periods."""

    def note(self, now_s: float) -> float:
        """Take the beginning of a period. Returns for how many periods its command should last."""
        gap = (now_s - self._last_s) / self._period_s
        self._last_s = now_s
        if NEAR[0] * DURATIONS[0] < gap <= DURATIONS[-1]:
            self._late.append((now_s, gap))
        while self._late and self._late[0][0] < now_s - REMEMBERED_S:
            self._late.popleft()
        pairs = zip(DURATIONS, NEAR, strict=True)
        return next(one for one, near in pairs if sum(gap > near * one for _, gap in self._late) < LATE_GAPS)
