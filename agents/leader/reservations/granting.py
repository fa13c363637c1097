"""Lets the leader grant reserved areas (``ground``).

Every voter runs this component, which is idle while another peer leads.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from typing import Final

from agents.belief.team.election import AT_ONCE_S, Allegiance
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Rates, Team
from agents.core.periodic import Rhythm
from agents.core.records import LogLine
from agents.core.role import Effect, Event, Heard, Publish, Record, Woken
from agents.leader.reservations.accounts import ground_needs
from agents.leader.reservations.reserved_areas import GroundBook
from agents.robot.steering.held_ground import HeldGround
from planning.building import Building
from protocol.messages import Authority, GroundReport, State, Term

IDLE_S: Final = 0.5
"""Time between two ``grants`` messages while no robot asks for an area."""


class GroundDesk:
    """Keeps a :class:`GroundBook` for each term, and publishes it each control period.

    Args:
        team: has the voters, and the robots' traits.
        rates: has the rate of the control loop.
        allegiance: tells whether this peer leads.
        orders: has the tasks, sorted by right of way.
        held: is given this peer's own grants, which the peer does not receive from the network.
        own_report: returns this peer's own last report; None before the first.
        building: the storeys and stairs; None on a single floor.
    """

    hears = frozenset({"state"})

    def __init__(
        self,
        team: Team,
        rates: Rates,
        allegiance: Allegiance,
        orders: StandingOrders,
        held: HeldGround,
        own_report: Callable[[], GroundReport | None],
        building: Building | None = None,
    ) -> None:
        self._building = building
        self._team = team
        self._needs = ground_needs(team, rates)
        self._allegiance = allegiance
        self._orders = orders
        self._held = held
        self._own_report = own_report
        self._voters = frozenset(team.voters.voters)
        self._term: Term | None = None
        self._book: GroundBook | None = None
        self._rhythm = Rhythm(1.0 / rates.control_hz, 0.0)
        self._granted_s = -math.inf
        self._own: GroundReport | None = None
        self._unbounded: list[str] = []
        """The silent robots whose reserved areas are unknown, so that no robot may drive. The log has warned of
        them."""

    @property
    def next_s(self) -> float:
        """When the next message may be due."""
        if self._allegiance.term is not self._term and self._allegiance.term != self._term:
            return AT_ONCE_S
        return math.inf if self._book is None else self._rhythm.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Enter the robots' reports in the book, and answer their requests for areas."""
        allegiance = self._allegiance
        term = self._allegiance.term
        if term is not self._term and term != self._term:
            self._term = term
            self._book = None
            self._own = None
            if term is not None:
                authority = Authority(epoch=term.epoch, leader=term.leader, sequence=0)
                self._book = GroundBook(authority, self._needs, self._team.voters, now_s, self._building)
        if term is None or (book := self._book) is None:
            return ()

        if isinstance(event, Heard) and isinstance(state := event.envelope.body, State):
            if state.ground is not None and event.envelope.sender in self._voters:
                book.hear(event.envelope.sender, event.envelope.incarnation, state.ground, now_s)
        elif isinstance(event, Woken) and self._rhythm.due(now_s) and allegiance.leads(now_s):
            if (own := self._own_report()) is not None and own is not self._own:
                self._own = own
                book.hear(allegiance.name, allegiance.incarnation, own, now_s)
            if book.is_wanted or now_s >= self._granted_s + IDLE_S:
                return self._grant(book, term, now_s)
        return ()

    def _grant(self, book: GroundBook, term: Term, now_s: float) -> Iterable[Effect]:
        """Publish the next grants, and warn of each silent robot that keeps all others from driving."""
        orders = self._orders.in_force(now_s)
        self._granted_s = now_s
        tasks = () if orders is None else orders.tasks
        freed = [one.robot for one in self._orders.instructions if one.what == "free" and one.robot]
        grants = book.grant([task.robot for task in tasks], now_s, freed)
        self._held.take(grants, term, now_s)
        effects: list[Effect] = [Publish(grants)]

        unbounded = [robot for robot in book.unbounded if book.is_silent(robot, now_s)]
        told = self._unbounded
        for robot in (robot for robot in unbounded if robot not in told):
            text = (
                f"no robot may drive: {robot} is silent, and the peers that knew its reserved area have restarted; "
                f"bring it back, or take it off the floor and give the order `sightline order free {robot}`"
            )
            effects.append(Record(LogLine(level="warning", text=text)))
        self._unbounded = unbounded
        return effects
