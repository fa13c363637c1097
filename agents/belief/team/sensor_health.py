"""Peers tell the voters which of their sensors have failed: message ``sensor_faults``.

A peer repeats its faults while they last, so a lost message or a new leader changes nothing. A peer without faults
publishes nothing.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping
from typing import Final

from agents.core.role import Effect, Event, Heard, Publish, Woken
from protocol.messages import SensorFault, SensorFaults
from protocol.messages.contact import MOST_SENSOR_FAULTS

REPEAT_S: Final = 2.0
"""Time between two messages of a peer whose faults stay the same."""

VOID_S: Final = 5.0 * REPEAT_S
"""Age at which a message of faults expires."""

LONGEST: Final = 300
"""Greatest number of characters in a sensor's name, and in the text of its fault."""


class SensorHealth:
    """Publishes the faults of this peer's sensors, and keeps the faults that the other peers report.

    This component needs no wake-ups of its own, because a peer is woken often for its body anyway.

    Args:
        name: this peer's name.
        listens: whether this peer is a voter, and so may have to raise the alarms.
    """

    next_s = math.inf

    def __init__(self, name: str, *, listens: bool = False) -> None:
        self.hears = frozenset({"sensor_faults"} if listens else ())
        self.sources: list[Callable[[], Mapping[str, str]]] = []
        """Functions that each return some failed sensors of this peer, with the text of each fault."""
        self._name = name
        self._published = frozenset[str]()
        self._published_s = -math.inf
        self._reports: dict[str, tuple[tuple[SensorFault, ...], float]] = {}
        """Peer → its faults, and when they were last reported."""

    def faults(self, now_s: float) -> dict[str, tuple[SensorFault, ...]]:
        """Each peer that has failed sensors at a mission time → their faults."""
        return {peer: faults for peer, (faults, at_s) in self._reports.items() if faults and now_s <= at_s + VOID_S}

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note another peer's faults, and publish this peer's own faults when they are due."""
        if isinstance(event, Heard) and isinstance(message := event.envelope.body, SensorFaults):
            self._reports[event.envelope.sender] = message.faults, now_s

        if not (self.sources and isinstance(event, Woken)):
            return ()
        failed = {sensor: text for source in self.sources for sensor, text in source().items()}
        if failed.keys() == self._published and not (failed and now_s >= self._published_s + REPEAT_S):
            return ()
        own = tuple(SensorFault(sensor=sensor[:LONGEST], text=text[:LONGEST]) for sensor, text in failed.items())
        self._published = frozenset(failed)
        self._published_s = now_s
        self._reports[self._name] = (own, now_s)
        return (Publish(SensorFaults(faults=own[:MOST_SENSOR_FAULTS])),)
