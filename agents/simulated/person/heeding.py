"""How a simulated person follows the advice: a moment late, and to the letter."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable

from agents.records import Heeded
from agents.rhythm import EARLY_S
from agents.role import Effect, Record
from agents.situation.advice.advice_words import PACES, REACTS_S, Counsel
from protocol.messages import Point


class Heeding:
    """Makes a simulated person follow the advice after a short delay.

    Args:
        advised: returns what the person's device says now.
        waits_at: returns the place where the advice says to wait, metres; None: where the person is.
    """

    def __init__(self, advised: Callable[[], Counsel], waits_at: Callable[[], Point | None] = lambda: None) -> None:
        self.waits_at = waits_at
        self.counsel: Counsel = "wait"
        """What the person follows now."""
        self._advised = advised
        self._latest: Counsel = self.counsel
        self._coming: deque[tuple[float, Counsel]] = deque()
        self._recorded: Heeded | None = None

    @property
    def next_s(self) -> float:
        """When the person reacts next."""
        return self._coming[0][0] if self._coming else math.inf

    @property
    def pace(self) -> float:
        """The share of their speed at which they get on."""
        return PACES[self.counsel]

    def listen(self, now_s: float) -> None:
        """Hear what the device says now, and react to what it has said."""
        if (advised := self._advised()) != self._latest:
            self._latest = advised
            self._coming.append((now_s + REACTS_S, advised))
        while self._coming and now_s >= self._coming[0][0] - EARLY_S:
            self.counsel = self._coming.popleft()[1]

    def record(self, *, has_goal: bool) -> list[Effect]:
        """A record, if what the person does has changed."""
        heeded = Heeded(what=self.counsel if has_goal else None)
        before, self._recorded = self._recorded, heeded
        return [] if heeded == before else [Record(heeded)]
