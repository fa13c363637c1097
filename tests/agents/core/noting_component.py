"""A component that notes the events that it is given."""

from __future__ import annotations

import math
from collections.abc import Iterable

from agents.core.role import Effect, Event, Heard, Publish
from protocol.keys import Address
from protocol.messages import Envelope, Heartbeat


class Puppet:
    """A part that notes what it is given."""

    def __init__(self, hears: str = "", next_s: float = math.inf) -> None:
        self.hears = frozenset(hears.split())
        self.next_s = next_s
        self.events: list[Event] = []
        self.fails = False

    def handle(self, event: Event, _now_s: float) -> Iterable[Effect]:
        self.events.append(event)
        if self.fails:
            raise ZeroDivisionError("planned")
        return (Publish(Heartbeat(role="robot", mode="moving")),)


def heard(kind_role: str = "robot") -> Heard:
    body = Heartbeat(role=kind_role, mode="moving")  # type: ignore[arg-type]
    envelope = Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=0.0, body=body)
    return Heard(Address("team", "base", "heartbeat"), envelope)
