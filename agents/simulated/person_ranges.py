"""The built-in radio's ranges to the person, read from the true world instead of requested over the bus."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable

from agents.belief.locating.ranging import Ranger
from agents.core.periodic import EARLY_S
from agents.core.role import Effect, Event, Woken
from agents.simulated.transponder import Transponder
from protocol.keys import AGENT
from protocol.messages import Point


class PersonRanges:
    """Ranges the person whenever the ranger is about to ask. The ranger gets the reading, but no true position.

    Args:
        ranger: this peer's ranger.
        radio: answers as the person's radio would, on the true floor.
        name: this peer's name.
        person: the name of the person who is ranged.
        is_there: says whether a person at a given position has arrived at the building, and not left it.
        last_place: returns the person's true position a moment ago; None if it is unknown. A live run reads the range
            from that position, so that the range does not depend on the radio that carries messages.
        age_s: the greatest age of that position.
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
        last_place: Callable[[], Point | None] = lambda: None,
        age_s: float = 0.0,
    ) -> None:
        self.person = person
        self._is_there = is_there
        self._ranger = ranger
        self._radio = radio
        self._name = name
        self._last_place = last_place
        self._age_s = age_s
        self.locate: Callable[[], tuple[Point, Point] | None] | None = None
        """Returns the true positions of this peer and the person (metres, map frame); None if the ranger has to ask
        over the bus. A simulation that contains both peers sets this function."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Give the ranger a reading, or tell it that no answer came."""
        if now_s < self._ranger.next_s - EARLY_S or not isinstance(event, Woken):
            return ()
        if self.locate is not None:
            if (ends := self.locate()) is not None:
                self._read(*ends, 0.0)
        elif (position := self._last_place()) is not None:
            self._read(event.position, position, self._age_s)
        return ()

    def _read(self, anchor: Point, position: Point, age_s: float) -> None:
        range_m = self._radio.read_m(self._name, anchor, position) if self._is_there(position) else None
        self._ranger.take_reading(range_m, age_s)
