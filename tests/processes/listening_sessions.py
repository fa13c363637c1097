"""Sessions of zenoh that keep what they hear."""

from __future__ import annotations

import threading
from collections.abc import Callable, Collection
from contextlib import ExitStack

from protocol.buses.bus import BusEvent, Received
from protocol.buses.zenoh_bus import ZenohBus

TEAM = "office"
PATIENCE_S = 20.0
"""Much longer than anything here takes, even on a busy machine."""


class Ear:
    """Keeps what a bus delivers, and waits for more."""

    def __init__(self) -> None:
        self.heard: list[BusEvent] = []
        self._changed = threading.Condition()

    def __call__(self, event: BusEvent) -> None:
        with self._changed:
            self.heard.append(event)
            self._changed.notify_all()

    def wait_for(self, *events: BusEvent) -> None:
        """Return once all have been heard, in any order."""
        self.wait_until(lambda: all(event in self.heard for event in events), f"{events}")

    def wait_until(self, holds: Callable[[], bool], what: str) -> None:
        """Return once something holds of what was heard."""
        with self._changed:
            assert self._changed.wait_for(holds, PATIENCE_S), f"never heard {what}; heard {self.heard[-10:]}"

    def wait_for_voice(self, peer: str) -> None:
        """Return once a peer has spoken, from now on."""
        seen = len(self.heard)
        key = f"{TEAM}/v1/{peer}/heartbeat"
        self.wait_until(lambda: any(isinstance(e, Received) and e.key == key for e in self.heard[seen:]), key)

    def wait_for_change(self, event: BusEvent, since: int) -> None:
        """Return once an event has been heard among those after the first ``since``."""
        self.wait_until(lambda: event in self.heard[since:], f"{event} again")


def join(
    stack: ExitStack, name: str, endpoints: list[str], index: int | None, kinds: Collection[str] | None = None
) -> tuple[ZenohBus, Ear]:
    ear = Ear()
    listen = None if index is None else endpoints[index]
    bus = ZenohBus.open(TEAM, name, listen, endpoints, ear, operator=index is None, kinds=kinds)
    stack.callback(bus.close)
    return bus, ear
