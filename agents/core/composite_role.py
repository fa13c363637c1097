"""A role that is composed of components with one concern each, such as obeying a leader, driving, or leading.

The role is a :class:`Mind`, and each component is a :class:`Part`. A component receives events and returns effects. It
receives the kinds of messages that it subscribes to, scans if its attribute ``takes_scans`` is true, and all other
events. Components run in a fixed order and need not know each other. If component A needs the state of component B, the
factory passes B to A (:mod:`agents.peer.composition`), and B runs before A.

A component requests wake-ups through its :attr:`~Part.next_s`. To be woken immediately, it sets ``next_s`` to a time in
the past. It does so if it finds work while it handles another event.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from typing import Protocol

from agents.core.role import RETRY_S, Effect, Event, Heard, Scanned, WakeAt, Woken
from protocol.messages import Point


class Part(Protocol):
    """One component of a peer's role. It does no input or output, like a :class:`~agents.core.role.Role`."""

    @property
    def hears(self) -> frozenset[str]:
        """The kinds of messages that the component receives."""

    @property
    def next_s(self) -> float:
        """Mission time of the component's next wake-up, or infinity. The component may be woken at other times too."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Return the effects of one event, without a :class:`~agents.core.role.WakeAt`.

        The first event is a :class:`~agents.core.role.Woken`.
        """


class Mind:
    """A role that consists of components.

    Args:
        parts: the components, in the order in which they receive events.
    """

    def __init__(self, parts: Sequence[Part]) -> None:
        self.parts = tuple(parts)
        self.hears = frozenset[str]().union(*(part.hears for part in parts))
        self._hearers = {kind: tuple(part for part in parts if kind in part.hears) for kind in self.hears}
        self._scan_takers = tuple(part for part in parts if getattr(part, "takes_scans", False))
        self._wakers = tuple(part for part in parts if getattr(type(part), "next_s", None) != math.inf)
        """The components that may request wake-ups. Most components do."""

    def start(self, now_s: float, position: Point) -> Iterable[Effect]:
        """Wake all components for the first time."""
        return self.handle(Woken(position), now_s)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Yield the effects of all components, and the earliest wake-up that any of them requests.

        A component that fails does not stop the others. Its exception is raised after all of them have run.
        """
        failure: Exception | None = None
        failed: tuple[Part, ...] = ()
        for part in self._hearers.get(event.address.kind, ()) if isinstance(event, Heard) else self._takers(event):
            try:
                effects = part.handle(event, now_s)
                if effects:
                    yield from effects
            except Exception as problem:
                failure = problem
                failed = (*failed, part)

        wake_s = now_s + RETRY_S if failed else math.inf
        for part in self._wakers:  # read only now, because a component may have given work to an earlier component
            next_s = math.inf if failed and part in failed else part.next_s
            if next_s < wake_s:
                wake_s = next_s
        yield WakeAt(wake_s if wake_s > now_s else now_s)
        if failure is not None:
            raise failure

    def _takers(self, event: Event) -> Iterable[Part]:
        """Return the components that receive an event which is not a message."""
        return self._scan_takers if isinstance(event, Scanned) else self.parts
