"""Lets a simulated person enter and leave the building. The person's start position is the door."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final

from agents.core.briefing import Person, Rates, Team
from agents.core.composite_role import Part
from agents.core.periodic import Rhythm
from agents.core.records import Attended
from agents.core.role import Drive, Effect, Event, Heard, Publish, Record, Woken
from agents.simulated.person.tracked_agent import TrackedAgent
from protocol.messages import Goal, GoalReply, Heartbeat, Point

DOOR_M: Final = 0.6
"""A person who leaves is out of the building when within this distance of their start."""

ROOM_M: Final = 0.3
"""A person enters only if the gap to every other body is at least this wide."""

DOOR_CHECK_PERIOD_S: Final = 0.25


def is_there(person: Person, position: Point, now_s: float) -> bool:
    """Whether a simulated person at a position (metres, map frame) has arrived at the building, and not left it."""
    has_left = person.leaves_s is not None and now_s >= person.leaves_s and math.dist(position, person.start) <= DOOR_M
    return not has_left and (not person.enters_s or now_s >= person.enters_s)


class Visit:
    """Holds the components of one person's body, and gives them events only while that person is inside.

    Args:
        team: describes the persons and the robots.
        rates: gives the rate of the heartbeats.
        name: the person's name.
        walking: the components that move the body.
        radio: the components that answer ranges. They also answer at the door, so that robots make room to enter.
        others: returns the positions of the robots and the other persons.
    """

    def __init__(
        self,
        team: Team,
        rates: Rates,
        name: str,
        walking: Sequence[Part],
        radio: Sequence[Part],
        others: Callable[[], Sequence[Point]],
    ) -> None:
        self._team = team
        self._name = name
        self._walking = walking
        self._radio = radio
        self._others = others
        self._traits = team.persons[name]
        self._door = team.starts[name]
        self._beats = Rhythm(1.0 / rates.heartbeat_hz, 0.0)
        self.hears = frozenset({"goal"}).union(*(part.hears for part in (*walking, *radio)))
        self._is_inside = not self._traits.enters_s
        self._is_there = False
        self._next_check_s = -math.inf

    @property
    def next_s(self) -> float:
        """The time at which a component is due, or the person next checks whether to come in."""
        return (
            min((part.next_s for part in self._parts), default=math.inf)
            if self._is_inside
            else min([self._next_check_s, *(part.next_s for part in self._parts)])
        )

    @property
    def _parts(self) -> list[Part]:
        return [*(self._walking if self._is_inside else ()), *(self._radio if self._is_there else ())]

    def handle(self, event: Event, now_s: float) -> Iterator[Effect]:
        """Come in or leave when that is due, and pass the event on."""
        if isinstance(event, Woken):
            yield from self._pass_door(event.position, now_s)
            if not self._is_inside and self._beats.due(now_s):  # otherwise the team would warn of a silent peer
                yield Publish(Heartbeat(role="tracked_agent", mode="waiting"))
        elif isinstance(event, Heard) and isinstance(goal := event.envelope.body, Goal):
            if (goal.agent or self._team.first_person.name) != self._name:
                return
            if not self._is_inside:
                yield Publish(
                    GoalReply(
                        correlation=goal.correlation, accepted=False, reason=f"{self._name} is not in the building"
                    )
                )

        for part in self._parts:
            if not isinstance(event, Heard) or event.address.kind in part.hears:
                yield from part.handle(event, now_s)

    def _pass_door(self, position: Point, now_s: float) -> Iterable[Effect]:
        self._is_there = is_there(self._traits, position, now_s)
        self._next_check_s = now_s + DOOR_CHECK_PERIOD_S
        if self._is_inside and not self._is_there:
            self._is_inside = False
            return Drive((0.0, 0.0)), Record(Attended(inside=False))
        if self._is_there and not self._is_inside and (position != self._door or self._has_room(position)):
            self._is_inside = True
            return (Record(Attended(inside=True)),)
        if self._traits.leaves_s is not None and now_s >= self._traits.leaves_s:
            for walker in (part for part in self._walking if isinstance(part, TrackedAgent) and self._is_inside):
                walker.send(self._door)
        return ()

    def _has_room(self, position: Point) -> bool:
        apart_m = self._traits.radius_m + max(self._team.envelope.radius_m, self._team.person_radius_m) + ROOM_M
        return all(math.dist(position, other) >= apart_m for other in self._others())
