"""Turns the tap by which a person confirms a router into the message ``router_down``.

The phone sends the tap as a text. So the operator reads the confirmation too, and the confirmation outlasts a restart
of the person's peer.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence

from agents.belief.links.carried_routers import CarriedRouters, PutDown
from agents.core.role import Effect, Event, Woken
from protocol.carrying.notices import PastText


def confirmation_of(router: str) -> str:
    """The text that confirms a router. The phone's page has the same words."""
    return f"I have put {router} down."


class RouterTaps:
    """Looks for confirmations among the texts of a person's peer.

    Args:
        person: the name of the person.
        carried: knows who carries which router, and publishes the reports.
        texts: returns the texts that the peer has sent and received.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(self, person: str, carried: CarriedRouters, texts: Callable[[], Sequence[PastText]]) -> None:
        self._carried = carried
        self._texts = texts
        self._routers = {confirmation_of(name): name for name, by in carried.carriers.items() if by == person}

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002 - each text has its own time
        """Note the routers that the person has confirmed."""
        for text in self._texts() if isinstance(event, Woken) and self._routers else ():
            if text.state != "received" and (router := self._routers.pop(text.text, None)):
                self._carried.put_down(router, PutDown(text.at_s))
        return ()
