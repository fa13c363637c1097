"""Sends the texts of a simulated person at their times."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Sequence

from agents.core.role import Effect, Event, SendData, Woken
from agents.leader.advice.leaving_taps import says_leaving
from agents.mission import Remark
from protocol.carrying.channels import MAYDAY, TEXT


class Remarks:
    """Sends each text of a simulated person when it is due.

    Args:
        remarks: the texts and their times.
        since_s: texts before this time are skipped, because sending them was the task of an earlier process.
        leave: is called when the person says that they are leaving (True) or staying (False).
    """

    hears = frozenset[str]()

    def __init__(self, remarks: Sequence[Remark], since_s: float, leave: Callable[[bool], None] | None = None) -> None:
        self._leave = leave
        self._coming = deque(sorted((one for one in remarks if one.at_s >= since_s), key=lambda one: one.at_s))

    @property
    def next_s(self) -> float:
        """The time at which the next text is due."""
        return self._coming[0].at_s if self._coming else math.inf

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Send a text that is due."""
        if isinstance(event, Woken) and now_s >= self.next_s:
            remark = self._coming.popleft()
            if self._leave and (is_leaving := says_leaving(remark.text)) is not None:
                self._leave(is_leaving)
            return (SendData(MAYDAY if remark.mayday else TEXT, remark.text.encode()),)
        return ()
