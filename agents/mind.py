"""A peer's mind, composed of parts with one concern each: whom it obeys, what its body does, how it leads.

Every part receives every event and answers with effects; of messages it receives only the kinds that it hears. Parts
take their turns in a fixed order and need not know each other. A part that needs another's knowledge receives that
other part when the mind is composed (:mod:`agents.peer.composition`), and comes after it in the order.

A part requests wake-ups through its :attr:`~Part.next_s`. A part that finds work during another event sets this to a
time in the past, which wakes it immediately.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import Protocol

from agents.role import RETRY_S, Effect, Event, Heard, WakeAt, Woken
from protocol.messages import Point


class Part(Protocol):
    """One concern of a peer's mind. Pure, as a :class:`~agents.role.Role` is."""

    @property
    def hears(self) -> frozenset[str]:
        """Kinds of messages that it receives."""

    @property
    def next_s(self) -> float:
        """Mission time of its next wake-up; infinite: none wanted. It may be woken at other times too."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Effects of one event, without a :class:`~agents.role.WakeAt`.

        The first event is a :class:`~agents.role.Woken`.
        """


class Mind:
    """A role that consists of parts.

    Args:
        parts: in the order in which they receive events.
    """

    def __init__(self, parts: Sequence[Part]) -> None:
        self.parts = tuple(parts)
        self.hears = frozenset[str]().union(*(part.hears for part in parts))
        self._hearers = {kind: tuple(part for part in parts if kind in part.hears) for kind in self.hears}
        self._wakers = tuple(part for part in parts if getattr(type(part), "next_s", None) != math.inf)
        """The parts that may want wake-ups, as most do."""

    def start(self, now_s: float, position: Point) -> Iterable[Effect]:
        """Wake all parts for the first time."""
        return self.handle(Woken(position), now_s)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Effects of all parts, and the earliest wake-up that any of them wants.

        A part that fails does not stop the others: its exception is raised after all have had their turn.
        """
        failure: Exception | None = None
        failed: tuple[Part, ...] = ()
        for part in self._hearers.get(event.address.kind, ()) if isinstance(event, Heard) else self._takers(event):
            try:
                effects = part.handle(event, now_s)
                if effects:
                    yield from effects
            except Exception as problem:
                failure, failed = problem, (*failed, part)
        wake_s = now_s + RETRY_S if failed else math.inf
        for part in self._wakers:  # only now, because a part may have given work to an earlier one
            next_s = math.inf if failed and part in failed else part.next_s
            if next_s < wake_s:
                wake_s = next_s
        yield WakeAt(wake_s if wake_s > now_s else now_s)
        if failure is not None:
            raise failure

    def _takers(self, event: Event) -> Iterable[Part]:  # noqa: ARG002 - a live peer's mind tells events apart
        """The parts that get an event which is no message."""
        return self.parts
