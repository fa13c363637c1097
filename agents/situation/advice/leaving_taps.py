"""Turns the taps by which a person says that they are leaving, or staying, into the message ``leaving``.

The phone sends a tap as a text, as it does for a router (:mod:`agents.situation.advice.router_taps`). The message is
repeated for the rest of the mission, so a new leader knows of it, and so does a team that was out of contact.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from typing import Final

from agents.role import Effect, Event, Publish, Woken
from protocol.carrying.notices import PastText
from protocol.messages import Leaving

LEAVING: Final = "I am leaving"
STAYING: Final = "I am staying"
"""The texts of the two taps. The phone's page has the same words."""

REPEAT_S: Final = 1.0
"""Time between two messages."""

_MEANINGS: Final = {LEAVING.casefold(): True, STAYING.casefold(): False}


def says_leaving(text: str) -> bool | None:
    """Whether a text says that its sender is leaving, or staying; None if it says neither. It may have been typed."""
    return _MEANINGS.get(text.casefold().strip(" .!"))


class LeavingTaps:
    """Looks for the last such tap among the texts of a person's peer, and tells the team.

    Args:
        texts: returns those that the peer has sent and received, the oldest first.
    """

    hears = frozenset[str]()

    def __init__(self, texts: Callable[[], Sequence[PastText]]) -> None:
        self._texts = texts
        self.is_leaving = False
        """What the person has said last."""
        self.next_s = math.inf
        """When the message is repeated; never before the first tap."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Publish a new tap at once, and repeat the last."""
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
