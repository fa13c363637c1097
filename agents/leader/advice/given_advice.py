"""Remembers the advice of the last seconds, so that the leader knows how fast a person who follows it is walking."""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.core.advice_text import PACES, Counsel

RESTLESS_CHANGES: Final = 3
"""The advice is *restless* if it has changed at least this many times within ``RESTLESS_WINDOW_S``."""

RESTLESS_WINDOW_S: Final = 20.0
"""Length of the time window in which changes of the advice are counted."""


class GivenAdvice:
    """Remembers the advice of the last seconds.

    Times are mission time, seconds.
    """

    def __init__(self) -> None:
        self.counsel: Counsel = "go"
        """The advice in force."""
        self.since_s = -math.inf
        """When the advice in force was first given."""
        self.released_s = -math.inf
        """When a person who had to wait or go back was last told to walk on, at any pace."""
        self._changes = deque([(self.since_s, 1.0)], maxlen=16)
        """The time and the new pace of each recent change, the oldest first."""

    def give(self, counsel: Counsel, now_s: float) -> None:
        """Note the advice that the person is given now."""
        if counsel != self.counsel:
            if PACES[counsel] and not PACES[self.counsel]:
                self.released_s = now_s
            self.counsel = counsel
            self.since_s = now_s
            self._changes.append((now_s, PACES[counsel]))

    def is_restless(self, now_s: float) -> bool:
        """Whether the advice has changed often in the last seconds."""
        return sum(now_s < given_s + RESTLESS_WINDOW_S for given_s, _ in self._changes) >= RESTLESS_CHANGES

    def mean_pace(self, from_s: float, until_s: float) -> float:
        """The mean advised pace, as a share of the person's speed, over an interval of positive length."""
        walked_s = 0.0
        end_s = until_s
        for given_s, pace in reversed(self._changes):
            begin_s = min(max(given_s, from_s), end_s)
            walked_s = walked_s + pace * (end_s - begin_s)
            end_s = begin_s
        return walked_s / (until_s - from_s)
