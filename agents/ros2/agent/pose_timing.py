"""Detects that the poses of an agent's ROS 2 robot are always late, or too rare.

The robot's driver and ``doctor`` both use this module. From the stamps alone, a delay looks the same as an offset
between clocks. So the message names both causes.
"""

from __future__ import annotations

from collections import deque
from itertools import pairwise
from statistics import median
from typing import Final, NamedTuple

from agents.core.briefing import POSE_AGE_S

SAME_CLOCK_S: Final = 0.1
"""The robot's clock counts as equal to this machine's clock once any stamp has matched the local time within this
tolerance."""

OTHER_CLOCK_S: Final = 30.0
"""Longest delay that a queue can cause. Stamps that are farther behind come from another clock."""

STEADY_S: Final = 2.0
"""Length of the period whose poses are judged."""


class _Seen(NamedTuple):
    stamp_s: float
    lag_s: float
    """Local time minus the stamp, at the first poll that found the pose."""
    was_awaited: bool
    """Whether the previous poll had found no new pose. If this is False, the polls may be slower than the poses."""


class PoseTiming:
    """Follows the stamps of the newest pose. Times are in seconds."""

    def __init__(self) -> None:
        self.shares_clock = False
        """Whether the stamps have agreed with the local clock, so that they show a pose's age."""
        self._seen: deque[_Seen] = deque()
        self._is_waiting = False

    def note(self, stamp_s: float, now_s: float) -> None:
        """Record the newest pose's stamp at each poll. ``now_s`` is by the clock that the robot is meant to share."""
        self.shares_clock |= abs(now_s - stamp_s) <= SAME_CLOCK_S
        if self._seen and stamp_s == self._seen[-1].stamp_s:
            self._is_waiting = True
            return

        if self._seen and stamp_s < self._seen[-1].stamp_s:  # the robot's clock was set back
            self._seen.clear()
        self._seen.append(_Seen(stamp_s, now_s - stamp_s, self._is_waiting))
        self._is_waiting = False
        while len(self._seen) > 4 and self._seen[1].stamp_s <= stamp_s - STEADY_S:
            self._seen.popleft()

    @property
    def fault(self) -> str:
        """The problem, and a remedy after a semicolon; empty if there is none, or if that is not known yet."""
        seen = self._seen
        if len(seen) < 4 or seen[-1].stamp_s - seen[0].stamp_s < STEADY_S:
            return ""

        lag_s = min(one.lag_s for one in seen)
        if POSE_AGE_S < lag_s < OTHER_CLOCK_S:
            return (
                f"its poses arrive {lag_s:.2f} s after their stamps, which is a delay of over {POSE_AGE_S:g} s unless "
                "the clocks differ; remove the delay from its localiser or network, or synchronise the clocks"
            )

        interval_s = median((one.stamp_s - before.stamp_s) * one.was_awaited for before, one in pairwise(seen))
        if interval_s > POSE_AGE_S:
            return (
                f"its poses arrive at {1.0 / interval_s:.1f} Hz, and none counts after {POSE_AGE_S:g} s; publish them "
                "at 10 Hz or more, for example by odometry between those of the localiser"
            )
        return ""
