"""The built-in radio's ranges to team members. A peer uses these ranges to check its radio."""

from __future__ import annotations

import math
from collections.abc import Iterable

from agents.belief.locating.ranging import Ranger
from agents.core.role import Effect, Event, Woken
from agents.simulated.transponder import Transponder


class TeammateRanges:
    """Ranges one team member whenever the ranger is about to ask for the person. The ranger gets only the reading.

    Args:
        ranger: this peer's ranger.
        radio: answers as a team member's radio would, on the true floor.
        name: this peer's name.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(self, ranger: Ranger, radio: Transponder, name: str) -> None:
        self._ranger = ranger
        self._radio = radio
        self._name = name

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Give the ranger a reading, or tell it that no answer came."""
        if isinstance(event, Woken) and not event.lost and (member := self._ranger.member_to_range(now_s)) is not None:
            other, position = member
            self._ranger.take_check(other, event.position, self._radio.read_m(self._name, event.position, position))
        return ()
