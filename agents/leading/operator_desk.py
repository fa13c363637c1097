"""What the operators' instructions mean for a plan, and the instructions that the team gives by itself.

The desk keeps nothing and needs no term: it reads and writes the voter's ledger (:mod:`agents.team.order_book`).
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable
from typing import Final, Literal

from agents.briefing import PlanningChoices, Team
from agents.team.standing_orders import StandingOrders
from agents.tracking.target import Target
from protocol.messages import Instruction, Point
from protocol.orders.subjects import stops_robots

HOLD: Final = Instruction(what="hold")
"""Everybody is to hold."""

MET_M: Final = 2.0
"""A person within this distance of the meeting place has arrived."""

FRESH_S: Final = 1.0
"""The arrival counts only if the person has been ranged within this time."""


class OperatorDesk:
    """The standing instructions, as a voter that plans needs them.

    Args:
        team: the members of the mission.
        planning: says how many chains a meeting place gets.
        orders: has the instructions.
    """

    def __init__(self, team: Team, planning: PlanningChoices, orders: StandingOrders) -> None:
        self._agent = team.first_person.name
        self._crew = team.named_persons
        self._chains = planning.redundancy
        self._orders = orders
        self._book = orders.book

    @property
    def standing(self) -> tuple[Instruction, ...]:
        """The instructions to plan with."""
        return self._orders.instructions

    @property
    def excused(self) -> tuple[str, ...]:
        """Robots that take part in no plan."""
        return tuple(one.robot for one in self.standing if one.robot and stops_robots(one))

    @property
    def sent(self) -> dict[str, Point]:
        """Robots that are to go somewhere, and where to."""
        return {order.robot: order.place for order in self.standing if order.robot and order.place}

    def expect(self, persons: tuple[Target, ...], now_s: float) -> tuple[Target, ...]:
        """What to make the chains to: each person, or a meeting place to which that person has yet to come.

        A person who has come ends the meeting.

        Args:
            persons: those of whom anything is known, by falling priority.
            now_s: the present time.
        """
        meeting = next((order for order in self.standing if order.what == "meet"), None)
        if meeting is None or meeting.place is None:
            return persons
        name = meeting.agent or self._agent
        if any(person.name == name and _is_at(person, meeting.place, now_s) for person in persons):
            self._book.finish(self._book.ledger.live("meet"))
            return persons
        place = Target(name=name, announced_path=(meeting.place,), is_meeting_place=True, chains=self._chains)
        return tuple(({one.name: one for one in persons} | {name: place}).values())

    def note(self, what: Literal["mayday", "leave"], persons: Iterable[str], now_s: float) -> None:
        """Give an instruction for some persons of the crew without an operator."""
        for person in persons:
            if person in self._crew:
                self._book.give(Instruction(what=what, agent=person), now_s)

    def note_return(self, robots: Collection[str]) -> None:
        """Let freed robots that report a position again keep their ground, also when they next fall silent."""
        for order, entry in self._book.ledger.standing:
            if order.what == "free" and order.robot in robots:
                self._book.finish([entry])


def _is_at(agent: Target, place: Point, now_s: float) -> bool:
    """Whether the person is surely near a place."""
    fresh = agent.is_heard if agent.region is None else now_s < agent.region.newest_s + FRESH_S
    return fresh and agent.position is not None and math.dist(agent.position, place) < MET_M
