"""Applies the operators' instructions to a plan, and gives the instructions that the team issues by itself.

The desk has no state and needs no term. It reads and writes the voter's ledger of orders
(:mod:`agents.belief.team.order_ledger`).
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable
from typing import Final, Literal

from agents.belief.team.standing_orders import StandingOrders
from agents.belief.tracking.target import Target
from agents.core.briefing import PlanningChoices, Team
from protocol.messages import Instruction, Point
from protocol.orders.subjects import stops_robots

HOLD: Final = Instruction(what="hold")
"""The instruction that stops all robots."""

MET_M: Final = 2.0
"""A person within this distance of the meeting place has arrived."""

FRESH_S: Final = 1.0
"""A person's arrival counts only if a radio has measured a range to the person within this time."""


class OperatorDesk:
    """The instructions in force, in the form that planning needs.

    Args:
        team: the members of the mission.
        planning: gives the number of chains to a meeting place.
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
        """The robots that an instruction has stopped, and that therefore take part in no plan."""
        return tuple(one.robot for one in self.standing if one.robot and stops_robots(one))

    @property
    def sent(self) -> dict[str, Point]:
        """Robot → the position to which an operator has sent it."""
        return {order.robot: order.place for order in self.standing if order.robot and order.place}

    def expect(self, persons: tuple[Target, ...], now_s: float) -> tuple[Target, ...]:
        """The targets of the chains: each person, or a meeting place at which that person has yet to arrive.

        The meeting ends when the person has arrived.

        Args:
            persons: the persons of whom anything is known, the highest priority first.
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
        """Give an instruction without an operator, for each of ``persons`` who belongs to the crew."""
        for person in persons:
            if person in self._crew:
                self._book.give(Instruction(what=what, agent=person), now_s)

    def note_return(self, robots: Collection[str]) -> None:
        """End the order ``free`` for robots that report again.

        That order releases the reserved area of a silent robot. If the robot falls silent once more, its area has to
        stay reserved.
        """
        for order, entry in self._book.ledger.standing:
            if order.what == "free" and order.robot in robots:
                self._book.finish([entry])


def _is_at(agent: Target, place: Point, now_s: float) -> bool:
    """Whether a recent position of the person is within :data:`MET_M` of ``place``."""
    fresh = agent.is_heard if agent.region is None else now_s < agent.region.newest_s + FRESH_S
    return fresh and agent.position is not None and math.dist(agent.position, place) < MET_M
