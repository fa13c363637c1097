"""Gives the leader the targets of all persons who are in the building, the highest priority first.

A *target* is all that a tracker tells the planner about one person.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Protocol

from agents.belief.tracking.attendance import Attendance
from agents.belief.tracking.target import Glance, Target
from agents.core.briefing import Person
from protocol.messages import Instruction


class PersonTracker(Protocol):
    """Follows one person for the leader (:mod:`agents.belief.tracking.tracker`)."""

    def goal(self) -> object:
        """A value that changes when the person announces another goal."""

    def glance(self, now_s: float) -> Glance | None:
        """A rough position of the person, which is cheap to get; None if it is unknown."""

    def target(self, now_s: float) -> Target | None:
        """The person's present target, for planning; None if there is nothing to plan for."""

    def latest(self, now_s: float) -> Target | None:
        """The person's target without a new update; None if neither a track nor a path is known."""


def rank_persons(persons: Mapping[str, Person], instructions: Sequence[Instruction]) -> list[str]:
    """The persons by falling priority.

    Persons who have called for help come first, the earliest call first. Next come the persons whom an operator
    prefers, the latest order first. The others follow by ``priority``, and then in the order of the scenario.
    """
    calling = [one.agent for one in instructions if one.what == "mayday"]
    preferred = [one.agent for one in reversed(instructions) if one.what == "prefer"]
    others = sorted(persons, key=lambda name: -persons[name].priority)
    return [name for name in dict.fromkeys((*calling, *preferred, *others)) if name is not None and name in persons]


class CrewTracker:
    """Collects the targets of all persons in the building, by falling priority.

    Args:
        persons: by name.
        trackers: person → their tracker.
        attendance: tells which persons are inside.
    """

    def __init__(
        self,
        persons: Mapping[str, Person],
        trackers: Mapping[str, PersonTracker],
        attendance: Attendance,
    ) -> None:
        self._persons = persons
        self._trackers = trackers
        self.attendance = attendance

    def goal(self) -> object:
        """A value that changes when anybody announces another goal, or says that they are leaving."""
        return tuple((tracker.goal(), self.attendance.is_leaving(name)) for name, tracker in self._trackers.items())

    def latest(self, person: str, now_s: float) -> Target | None:
        """One person's target without a new update; None if neither a track nor a path is known."""
        return self._trackers[person].latest(now_s)

    def glance(self, now_s: float) -> Glance | None:
        """The rough positions of the persons inside; None if any of them is unknown, or nobody is inside."""
        inside = (tracker for name, tracker in self._trackers.items() if self.attendance.is_inside(name, now_s))
        glances = [tracker.glance(now_s) for tracker in inside]
        known = [glance for glance in glances if glance is not None]
        return known[0]._replace(others=tuple(known[1:])) if known and len(known) == len(glances) else None

    def targets(self, instructions: Sequence[Instruction], now_s: float) -> tuple[Target, ...]:
        """The targets of the persons inside. If nobody is inside, the team waits at the first person's start."""
        ranked = rank_persons(self._persons, instructions)
        urgent = {one.agent for one in instructions if one.what in ("mayday", "prefer")}
        inside = [name for name in ranked if self.attendance.is_inside(name, now_s)]
        if not inside:
            return (Target(name=ranked[0], announced_path=(self._persons[ranked[0]].start,), is_meeting_place=True),)

        found = (self._trackers[name].target(now_s) for name in inside)
        exits = {name: self._persons[name].start for name in inside if self.attendance.is_leaving(name)}
        return tuple(replace(one, is_urgent=one.name in urgent, leaves_at=exits.get(one.name)) for one in found if one)
