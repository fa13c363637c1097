"""Decides when the leader plans: in every period in which something has changed, and less often on a slow host.

The plan of a *steady* policy, such as the default, depends only on where the persons and the robots are. So the leader
skips a period if the persons have hardly moved and the same peers measure ranges to them. Other policies are asked
every period.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.belief.tracking.target import Glance
from agents.core.periodic import EARLY_S, Rhythm

MOVED_M: Final = 0.4
"""Distance that a person has to move to need a new plan. A jump of the person's estimated position is ignored until the
person has had time to walk this distance."""

DRIVING_S: Final = 1.0
"""Longest time between two plans while a robot drives. A move lasts about twice as long."""

STANDING_S: Final = 2.0
"""Longest time between two plans while all robots stand. The particle filter advances only with each plan, and would
drop a person's track after a longer pause."""


QUICK_S: Final = 0.1
"""Longest planning time that needs no *allowance*. The allowance is extra motion that the robots may drive while a slow
leader plans (:func:`allow_for_s`)."""

SLOWEST_S: Final = 0.6
"""Greatest allowance for slow planning. It is limited because one slow plan does not mean that the next plan is slow
too."""

OVERRUNS = 3
"""Number of the recent plans that have to overrun the period before the host counts as too slow. A single plan, such as
the first of a term, may overrun."""

RECENT_PLANS = 10
"""Number of recent plans among which overruns are counted."""


def allow_for_s(planning_s: float) -> float:
    """The *allowance* after a plan that took ``planning_s``: the extra seconds of motion to release to the robots.

    No motion is released while the leader plans, nor until all robots have accepted the result. So a slow leader
    releases more motion beforehand, and plans less often. Otherwise robots would stand for most of the time.
    """
    return min(max(planning_s - QUICK_S, 0.0), SLOWEST_S)


class PlanTimer:
    """Times the plans of one term. Times are mission time, in seconds.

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
        # Plan at multiples of the period. The person's feasible set (where they can be) is computed then anyway.
        self._rhythm = Rhythm(period_s, period_s * math.floor(now_s / period_s))
        self._planned_s = -math.inf
        self._glance: Glance | None = None
        self._overran: deque[bool] = deque(maxlen=RECENT_PLANS)
        self.slow_s = 0.0
        """The allowance for the last plan: the time by which it exceeded :data:`QUICK_S`, up to a limit."""
        self.rests_until_s = now_s
        """Until this time, only urgent plans are made."""

    @property
    def next_s(self) -> float:
        """When the next period begins."""
        return self._rhythm.next_s

    def begins_period(self, now_s: float) -> bool:
        """Whether a period begins now in which the leader has time to plan. This is true only once in each period."""
        return self._rhythm.due(now_s) and now_s >= self.rests_until_s

    def has_changed(self, glance: Glance | None, now_s: float, *, driving: bool) -> bool:
        """Whether enough has changed since the last plan.

        Args:
            glance: a summary of what is known of the persons now.
            now_s: the present time.
            driving: whether a robot drives, or waits to drive on.
        """
        before = self._glance
        passed_s = now_s - self._planned_s
        if not self._skips or glance is None or before is None:
            return True
        if passed_s >= (DRIVING_S if driving else STANDING_S) - EARLY_S:
            return True
        if self._person_m_s * passed_s < MOVED_M:  # even if the centre of a feasible set has jumped
            return False
        return glance.differs(before, MOVED_M)

    def note_request(self, glance: Glance | None, now_s: float) -> None:
        """Note that a plan is being made for the persons as ``glance`` shows them."""
        self._glance = glance
        self._planned_s = now_s

    def note_result(self, planning_s: float, now_s: float) -> str:
        """Note how long a plan took. Returns a warning if the leader keeps missing its period; else empty."""
        self.slow_s = allow_for_s(planning_s)
        self.rests_until_s = now_s + 2.0 * self.slow_s
        self._overran.append(planning_s + 2.0 * self.slow_s > self._period_s)
        if sum(self._overran) < OVERRUNS:
            return ""
        return f"this host is too slow for a plan every {self._period_s:g} s, so robots react later"
