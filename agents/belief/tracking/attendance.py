"""Tracks which persons are in the building, and which are on their way out, as one voter believes it.

A person with ``enters_s`` counts as inside from that time on, or as soon as a peer hears them. A person has left when
the instruction ``leave`` applies to them. The leader gives that instruction itself if a person with ``leaves_s`` falls
silent at their start after that time. A person who falls silent anywhere else is lost, and the team searches.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.core.briefing import Person
from agents.core.role import Effect, Event, Heard, Woken
from protocol.messages import Instruction, Leaving

AT_THE_DOOR_M: Final = 4.0
"""A person is at the entrance if all their possible positions lie within this distance of their start."""

HEARD_S: Final = 0.6
"""Time for which a person counts as heard after a range or an announcement."""

SILENT_S: Final = 1.5
"""Time without a range or an announcement after which a person counts as silent."""

NEAR_S: Final = 3.0
"""Time for which robots give way to a person after hearing them, even if the person counts as outside."""


class Attendance:
    """Tells which persons are in the building.

    Args:
        persons: by name.
        sources: person → what this voter knows of their position.
        heard_s: person → returns when they were last ranged or heard; -inf: never.
        instructions: returns the operators' instructions that still apply.
    """

    hears = frozenset({"leaving"})
    next_s = math.inf

    def __init__(
        self,
        persons: Mapping[str, Person],
        sources: Mapping[str, SharedEstimate | AnnouncedPlace],
        heard_s: Mapping[str, Callable[[], float]],
        instructions: Callable[[], Sequence[Instruction]],
    ) -> None:
        self._persons = persons
        self._sources = sources
        self._heard_s = heard_s
        self._instructions = instructions
        self._leaves_s = {name: one.leaves_s for name, one in persons.items() if one.leaves_s is not None}
        self._at_door: set[str] = set()
        """The persons who were at their start when they were last heard."""
        self._is_leaving: dict[str, bool] = {}
        """Peer → the value ``is_leaving`` of its last ``leaving`` message."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Note ``leaving`` messages, and whether each person whose time to leave has come is at the entrance."""
        if isinstance(event, Heard) and isinstance(said := event.envelope.body, Leaving):
            self._is_leaving[event.envelope.sender] = said.is_leaving
        if not isinstance(event, Woken):
            return ()

        for name, leaves_s in self._leaves_s.items():
            if self._has_left(name):
                self._at_door.discard(name)  # so that an operator can take the instruction back
            elif now_s >= leaves_s and now_s < self._heard_s[name]() + HEARD_S:
                known = self._sources[name].where(now_s)
                circle = None if known is None else known[0].circle
                door = self._persons[name].start
                is_there = circle is not None and math.dist(circle[0], door) + circle[1] <= AT_THE_DOOR_M
                self._at_door = self._at_door | {name} if is_there else self._at_door - {name}
        return ()

    def is_inside(self, person: str, now_s: float) -> bool:
        """Whether the team has to keep contact with a person."""
        if self._has_left(person):
            return False
        enters_s = self._persons[person].enters_s
        return not enters_s or now_s >= enters_s or self._heard_s[person]() > -math.inf

    def is_leaving(self, person: str) -> bool:
        """Whether a person has said that they are leaving, and has not taken that back."""
        return self._is_leaving.get(person, False)

    def _has_left(self, person: str) -> bool:
        orders = self._instructions()
        return bool(orders) and any(order.what == "leave" and order.agent == person for order in orders)

    def may_be_near(self, person: str, now_s: float) -> bool:
        """Whether robots have to give way to a person."""
        return self.is_inside(person, now_s) or now_s < self._heard_s[person]() + NEAR_S

    def departed(self, now_s: float) -> list[str]:
        """The persons who have fallen silent at their start since it was time for them to leave."""
        return [name for name in sorted(self._at_door) if now_s > self._heard_s[name]() + SILENT_S]
