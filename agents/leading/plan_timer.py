"""When the leader plans: every period in which something has changed, and less often on a slow host.

The plan of a steady policy, such as the default, depends only on where the persons and the robots are. So the leader
skips a period if the persons have hardly moved and are ranged by the same peers. Other policies are asked every period.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.rhythm import EARLY_S, Rhythm
from agents.tracking.target import Glance

MOVED_M: Final = 0.4
"""A person who has moved so far since the last plan needs another one. One who cannot have does not, while in sight."""

DRIVING_S: Final = 1.0
"""Longest time between two plans while a robot drives. A move lasts about twice as long."""

STANDING_S: Final = 2.0
"""Longest time between two plans while all robots stand. The particle filter, which advances with each plan, drops an
older track."""


QUICK_S: Final = 0.1
"""Plans that take no longer need no allowance."""

SLOWEST_S: Final = 0.6
"""The greatest allowance: one long search says little of the next plan."""

OVERRUNS = 3
RECENT_PLANS = 10
"""A host is too slow if so many of the recent plans cost a period. A single one, such as a term's first, may do so."""


def allow_for_s(planning_s: float) -> float:
    """How much more to release, seconds, after a plan that took so long.

    Nothing is released while the leader plans, nor until all have accepted the result. So a slow leader releases more
    beforehand, and plans less often: else robots would stand for most of the time.
    """
    return min(max(planning_s - QUICK_S, 0.0), SLOWEST_S)


class PlanTimer:
    """The timer of one term. Times are mission time, seconds.

    Args:
        period_s: least time between two plans that are not urgent.
        person_m_s: greatest speed of the person.
        now_s: when the term begins.
        skips: whether periods without a change go without a plan.
    """

    def __init__(self, period_s: float, person_m_s: float, now_s: float, *, skips: bool) -> None:
        self._period_s = period_s
        self._person_m_s = person_m_s
        self._skips = skips
        # At multiples of the period, as then the set of the person is worked out for the reports anyway.
        self._rhythm = Rhythm(period_s, period_s * math.floor(now_s / period_s))
        self._planned_s = -math.inf
        self._glance: Glance | None = None
        self._overran: deque[bool] = deque(maxlen=RECENT_PLANS)
        self.slow_s = 0.0
        """By how much the last plan took too long."""
        self.rests_until_s = now_s
        """Until then only urgent plans are made."""

    @property
    def next_s(self) -> float:
        """When the next period begins."""
        return self._rhythm.next_s

    def begins_period(self, now_s: float) -> bool:
        """Whether a period begins now in which the leader has time to plan. True once for each."""
        return self._rhythm.due(now_s) and now_s >= self.rests_until_s

    def has_changed(self, glance: Glance | None, now_s: float, *, driving: bool) -> bool:
        """Whether enough has changed since the last plan.

        Args:
            glance: at the person now.
            now_s: the present time.
            driving: whether a robot drives, or waits to drive on.
        """
        before = self._glance
        passed_s = now_s - self._planned_s
        if not self._skips or glance is None or before is None:
            return True
        if passed_s >= (DRIVING_S if driving else STANDING_S) - EARLY_S:
            return True
        if self._person_m_s * passed_s < MOVED_M:  # though the middle of a set may have jumped
            return False
        return glance.differs(before, MOVED_M)

    def note_request(self, glance: Glance | None, now_s: float) -> None:
        """A plan is being made for the person as they are now."""
        self._glance = glance
        self._planned_s = now_s

    def note_result(self, planning_s: float, now_s: float) -> str:
        """A plan has taken so long; returns a sentence if the leader keeps missing its period, else nothing."""
        self.slow_s = allow_for_s(planning_s)
        self.rests_until_s = now_s + 2.0 * self.slow_s
        self._overran.append(planning_s + 2.0 * self.slow_s > self._period_s)
        if sum(self._overran) < OVERRUNS:
            return ""
        return f"this host is too slow for a plan every {self._period_s:g} s, so robots react later"
