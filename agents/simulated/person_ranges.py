"""The built-in radio's ranges to the person in virtual time, read off the true world instead of asked over the bus."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable

from agents.rhythm import EARLY_S
from agents.role import Effect, Event, Woken
from agents.sensing.ranging import Ranger
from agents.simulated.transponder import Transponder
from protocol.keys import AGENT
from protocol.messages import Point


class PersonRanges:
    """Ranges the person whenever the ranger is about to ask. Only the reading reaches the ranger.

    Args:
        ranger: of this peer.
        radio: answers as the person's radio would, on the true floor.
        name: of this peer.
        person: whom it ranges.
        is_there: says whether the person, at a position, is at the building.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        ranger: Ranger,
        radio: Transponder,
        name: str,
        person: str = AGENT,
        is_there: Callable[[Point], bool] = lambda _: True,
    ) -> None:
        self.person, self._is_there = person, is_there
        self._ranger, self._radio, self._name = ranger, radio, name
        self.locate: Callable[[], tuple[Point, Point] | None] = lambda: None
        """Returns where this peer and the person truly are, metres, map frame; None if the ranger has to ask over the
        bus. A simulation of both sets it."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Hand the ranger a reading, or the lack of one."""
        if now_s >= self._ranger.next_s - EARLY_S and isinstance(event, Woken) and (ends := self.locate()) is not None:
            self._ranger.take_reading(self._radio.read_m(self._name, *ends) if self._is_there(ends[1]) else None)
        return ()
