"""Lets a simulated person follow the advice exactly, after a short delay."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable
from typing import Final

from agents.core.advice_text import LATE, PACES, REACTS_S, STEP_BACK, WAY_OUT, Counsel
from agents.core.periodic import EARLY_S
from agents.core.records import Heeded
from agents.core.role import Effect, Record
from protocol.messages import Advice, Point

ROBOT_REACTS_S: Final = 0.1
"""Delay with which a simulated robot follows the advice: one cycle of its controller."""


class Heeding:
    """Makes a simulated person follow the advice after a short delay.

    Args:
        advised: returns what the person's device says now.
        waits_at: returns the position at which the advice says to wait, in metres; None to wait on the spot.
        shown: returns the whole advice on the device.
        reacts_s: the person's reaction time.
        puts_routers_down: whether the person puts a router down when asked, instead of turning back.
    """

    def __init__(
        self,
        advised: Callable[[], Counsel],
        waits_at: Callable[[], Point | None] = lambda: None,
        shown: Callable[[], Advice | None] = lambda: None,
        reacts_s: float = REACTS_S,
        *,
        puts_routers_down: bool = False,
    ) -> None:
        self._waits_at = waits_at
        self._shown = shown
        self._reacts_s = reacts_s
        self._puts_routers_down = puts_routers_down
        self.steps_back = False
        """Whether the last advice to go back only lets a robot out of a door. Otherwise the person retraces their
        steps."""
        self.leaves = False
        """Whether the person has been told to take the shortest path out, and has not walked on since."""
        self.returns_to: Point | None = None
        """The position named in the last advice to go back, in metres."""
        self._has_turned = False
        self.counsel: Counsel = "wait"
        """The advice that the person follows now."""
        self._advised = advised
        self._latest: Counsel = self.counsel
        self._coming: deque[tuple[float, Counsel]] = deque()
        self._recorded: Heeded | None = None

    @property
    def next_s(self) -> float:
        """The time of the person's next reaction."""
        return self._coming[0][0] if self._coming else math.inf

    @property
    def pace(self) -> float:
        """The share of their speed at which the person walks on."""
        return PACES[self.counsel]

    @property
    def is_at_limit(self) -> bool:
        """Whether the person waits because the team is at its limit or late, and has not turned back yet."""
        return self.counsel == "wait" and not self._has_turned and self._may_turn()

    @property
    def is_free(self) -> bool:
        """Whether the device lets the person go on in any direction."""
        return bool(PACES[self._advised()])

    def _may_turn(self) -> bool:
        shown = self._shown()
        if shown is None or (shown.put_down and self._puts_routers_down):
            return False
        return shown.is_at_limit or shown.text == LATE

    @property
    def expects_robot(self) -> bool:
        """Whether the device says how long the wait will last."""
        return (shown := self._shown()) is not None and shown.for_s is not None

    def waits_at(self) -> Point | None:
        """Return the position to which the advice sends the person, in metres.

        The result is None if the advice names no position, or if the person has yet to react to an advice to go back.
        """
        return None if self._latest == "back" and self.counsel != "back" else self._waits_at()

    def turn_back(self) -> None:
        """Note that the person turns back because the team is at its limit. The advice allows such a turn."""
        self._has_turned = True

    def listen(self, now_s: float) -> None:
        """Read the device's present advice, and react to earlier advice whose delay has passed."""
        self._has_turned &= self._may_turn()
        advised: Counsel = "go" if self._has_turned else self._advised()
        if advised == "back":
            text = "" if (shown := self._shown()) is None else shown.text
            self.steps_back = text == STEP_BACK
            self.returns_to = self._waits_at()
            self.leaves |= text == WAY_OUT
        elif self.pace:
            self.leaves = False

        if advised != self._latest:
            self._latest = advised
            self._coming.append((now_s + self._reacts_s, advised))
        while self._coming and now_s >= self._coming[0][0] - EARLY_S:
            self.counsel = self._coming.popleft()[1]

    def record(self, *, has_goal: bool) -> list[Effect]:
        """Return a record of the advice that the person follows, if that advice has changed."""
        heeded = Heeded(what=self.counsel if has_goal else None)
        before = self._recorded
        self._recorded = heeded
        return [] if heeded == before else [Record(heeded)]
