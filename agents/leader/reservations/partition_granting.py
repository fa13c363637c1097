"""Grants reserved areas (``ground``) in a team whose partitions may drive without an elected leader.

Every voter runs this component, which is idle unless the voter is the leader or an acting leader.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable

from agents.belief.team.direction import Direction
from agents.belief.team.election import AT_ONCE_S
from agents.core.briefing import Rates, Team
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Heard, Publish, Woken
from agents.leader.reservations.accounts import ground_needs
from agents.leader.reservations.granting import IDLE_S
from agents.leader.reservations.partition_areas import PartBook
from agents.robot.steering.held_ground import HeldGround
from planning.building import Building
from protocol.messages import ActingGrants, Authority, Grants, GroundReport, State


class PartDesk:
    """Keeps a :class:`~agents.leader.reservations.partition_areas.PartBook`, and publishes it each control period.

    An elected leader publishes the book as ``grants``, and an acting leader as ``acting_grants``.

    Args:
        team: has the robots' traits.
        rates: has the rate of the control loop.
        direction: tells whether this peer is the leader or an acting leader, and has the tasks.
        held: is given this peer's own grants, which the peer does not receive from the network.
        own_report: returns this peer's own last report; None before the first.
        building: the storeys and stairs; None on a single floor.
    """

    hears = frozenset({"state"})

    def __init__(
        self,
        team: Team,
        rates: Rates,
        direction: Direction,
        held: HeldGround,
        own_report: Callable[[], GroundReport | None],
        building: Building | None,
    ) -> None:
        self._needs = ground_needs(team, rates)
        self._direction = direction
        self._held = held
        self._building = building
        self._own_report = own_report
        self._rhythm = Rhythm(1.0 / rates.control_hz, 0.0)
        self._granted_s = -math.inf
        self._book: PartBook | None = None
        self._own: GroundReport | None = None
        self._reports: dict[str, tuple[int, GroundReport, float]] = {}
        """Robot → its incarnation, its last report, and when that arrived. A new book starts from these reports."""

    @property
    def next_s(self) -> float:
        """When the next message may be due."""
        if self._book is None:
            return math.inf if self._direction.term is None else AT_ONCE_S
        return self._rhythm.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Enter the robots' reports in the book, and answer their requests for areas."""
        if isinstance(event, Heard):
            envelope = event.envelope
            if isinstance(envelope.body, State) and envelope.body.ground is not None and envelope.sender in self._needs:
                self._reports[envelope.sender] = report = envelope.incarnation, envelope.body.ground, now_s
                if self._book is not None:
                    self._book.hear(envelope.sender, *report)
        if not isinstance(event, Woken):
            return ()

        if (term := self._direction.term) is None:
            self._book = None
            return ()
        if (book := self._book) is None:
            book = PartBook(term.leader, self._needs, now_s, self._building)
            self._granted_s = -math.inf
            self._book = book
            self._own = None
            for robot, report in self._reports.items():
                book.hear(robot, *report)

        if not (self._rhythm.due(now_s) and self._direction.directs(now_s)):
            return ()
        if (own := self._own_report()) is not None and own is not self._own:
            self._own = own
            book.hear(term.leader, term.incarnation, own, now_s)
        if not (book.is_wanted or now_s >= self._granted_s + IDLE_S):
            return ()

        current = self._direction.current(now_s)
        self._granted_s = now_s
        holdings = book.grant([] if current is None else [task.robot for task in current[0].tasks], now_s)
        authority = Authority(epoch=term.epoch, leader=term.leader, sequence=book.sequence)
        grants = Grants(authority=authority, holdings=holdings)
        self._held.take(grants, term, now_s)
        return (Publish(ActingGrants(authority=authority, holdings=holdings) if self._direction.acts else grants),)
