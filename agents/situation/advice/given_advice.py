"""The advice of the last seconds, from which the leader knows how fast a person who heeds is walking."""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.situation.advice.advice_words import PACES, Counsel

RESTLESS_CHANGES: Final = 3
LATELY_S: Final = 20.0
"""The advice is restless if it has changed so often within this time."""


class GivenAdvice:
    """Remembers the advice of the last seconds.

    Times are mission time, seconds.
    """

    def __init__(self) -> None:
        self.counsel: Counsel = "go"
        self.since_s = -math.inf
        """The advice that stands, and since when."""
        self.released_s = -math.inf
        """When a person who had to wait or go back was last told to walk on, at any pace."""
        self._changes = deque([(self.since_s, 1.0)], maxlen=16)

    def give(self, counsel: Counsel, now_s: float) -> None:
        """Note an advice."""
        if counsel != self.counsel:
            if PACES[counsel] and not PACES[self.counsel]:
                self.released_s = now_s
            self.counsel = counsel
            self.since_s = now_s
            self._changes.append((now_s, PACES[counsel]))

    def is_restless(self, now_s: float) -> bool:
        """Whether the advice has changed often of late."""
        return sum(now_s < given_s + LATELY_S for given_s, _ in self._changes) >= RESTLESS_CHANGES

    def mean_pace(self, from_s: float, until_s: float) -> float:
        """The mean share of their speed that was advised during an interval, which is not empty."""
        walked_s = 0.0
        end_s = until_s
        for given_s, pace in reversed(self._changes):
            begin_s = min(max(given_s, from_s), end_s)
            walked_s = walked_s + pace * (end_s - begin_s)
            end_s = begin_s
        return walked_s / (until_s - from_s)
