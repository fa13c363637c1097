"""Turns the taps by which a person says that they are leaving, or staying, into the message ``leaving``.

The phone sends a tap as a text, as it does for a router (:mod:`agents.leader.advice.router_taps`). The message is
repeated for the rest of the mission, so that it also reaches a new leader, or a team that was out of contact.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from typing import Final

from agents.core.role import Effect, Event, Publish, Woken
from protocol.carrying.notices import PastText
from protocol.messages import Leaving

LEAVING: Final = "I am leaving"
"""The text of the tap for leaving. The phone's page has the same words."""

STAYING: Final = "I am staying"
"""The text of the tap for staying. The phone's page has the same words."""

REPEAT_S: Final = 1.0
"""Time between two repetitions of the message."""

_MEANINGS: Final = {LEAVING.casefold(): True, STAYING.casefold(): False}
"""The text of a tap in lower case → whether it means that the person is leaving."""


def says_leaving(text: str) -> bool | None:
    """True if a tapped or typed text says that its sender is leaving, False for staying, and None for neither."""
    return _MEANINGS.get(text.casefold().strip(" .!"))


class LeavingTaps:
    """Finds the last tap for leaving or staying among the texts of a person's peer, and tells the team.

    Args:
        texts: returns the texts that the peer has sent and received, the oldest first.
    """

    hears = frozenset[str]()

    def __init__(self, texts: Callable[[], Sequence[PastText]]) -> None:
        self._texts = texts
        self.is_leaving = False
        """Whether the person's last tap has said that they are leaving."""
        self.next_s = math.inf
        """When the message is repeated; never before the first tap."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Publish a new tap at once, and repeat the last tap."""
        if not isinstance(event, Woken):
            return ()

        taps = (says_leaving(one.text) for one in reversed(self._texts()) if one.state != "received")
        last = next((one for one in taps if one is not None), None)
        if last is not None and (last != self.is_leaving or self.next_s == math.inf):
            self.is_leaving = last
            self.next_s = now_s

        if now_s < self.next_s:
            return ()
        self.next_s = now_s + REPEAT_S
        return (Publish(Leaving(is_leaving=self.is_leaving)),)
