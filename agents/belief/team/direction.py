"""Decides whose tasks this voter follows, and whether it acts as the leader of a partition that has none.

While a voter obeys an elected leader, only that leader's tasks count. Otherwise, if the team may drive in partitions,
one voter becomes the acting leader, without any vote:

- A leader that loses its lease goes on as the acting leader. Otherwise, among the voters that hear no acting leader,
  the first in the roster becomes the acting leader.
- A voter follows an acting leader only if that leader's message names the voter. So no voter waits for a leader that
  cannot hear it.
- A voter stays with its acting leader until that leader falls silent.
- An acting leader yields to an elected leader at once. It also yields to an acting leader that is earlier in the
  roster, once the two have heard each other for a while.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final, NamedTuple

from agents.belief.links.silences import Silences
from agents.belief.team.election import Allegiance
from agents.belief.team.standing_orders import StandingOrders
from agents.core.briefing import Team
from agents.core.records import LogLine
from agents.core.role import Effect, Event, Heard, Publish, Record
from protocol.messages import ActingTasks, DeploymentOrder, Gap, MapArea, RobotTask, Term

EXPIRES_S: Final = 2.0
"""Time for which tasks stay valid after they have arrived, if the team may drive in partitions."""

KEPT_S: Final = 1.0
"""A voter stays with an acting leader until that leader has been silent for this time."""

YIELDS_S: Final = 3.0
"""Time after which an acting leader yields to a voter that is earlier in the roster. The delay keeps an intermittent
link from changing the leader."""

DEFERS_S: Final = 0.6
"""Time that a voter waits before it acts. Its last leader, or a voter that is earlier in the roster, may begin to act
in this time."""

BEGINS_S: Final = 2.5
"""Time after a voter's start during which it does not act. An election takes less time."""


class Directive(NamedTuple):
    """The tasks that a leader or an acting leader has given."""

    term: Term
    """The leader's term. An acting leader's term has the epoch 0."""
    tasks: tuple[RobotTask, ...]
    gap: Gap | None
    given_s: float
    """The time at which the tasks arrived."""
    areas: tuple[MapArea, ...] = ()
    """The obstacles that an acting leader's partition has found."""


class _Offer(NamedTuple):
    """The tasks that another voter, as an acting leader, gives to this voter."""

    directive: Directive
    sequence: int
    since_s: float


class Direction:
    """Chooses between the leader's order and the tasks of acting leaders. Times are this peer's, in seconds.

    This component needs no wake-ups of its own, because a peer is woken often for its body anyway.

    Args:
        team: gives the roster.
        allegiance: says who leads.
        orders: gives the leader's order.
        silences: says which voters are heard.
        now_s: the present time.
        drives_in_parts: whether any voter may become an acting leader.
    """

    hears = frozenset({"acting_tasks", "deployment"})
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        allegiance: Allegiance,
        orders: StandingOrders,
        silences: Silences,
        now_s: float,
        *,
        drives_in_parts: bool,
    ) -> None:
        self.drives_in_parts = drives_in_parts
        self.acts = False
        self.areas: tuple[MapArea, ...] = ()
        """The obstacles that this voter publishes with its tasks (:mod:`agents.mapping.part_map`)."""
        self._allegiance = allegiance
        self._orders = orders
        self._silences = silences
        self._voters = team.voters.voters
        self._base = team.base
        self._own = Term(epoch=0, leader=allegiance.name, incarnation=allegiance.incarnation)
        self._last: Directive | None = None
        self._order: DeploymentOrder | None = None
        """The last order that was followed. It is not followed again after an acting leader's tasks, although another
        message of its leader may renew the lease before the next order arrives."""
        self._offers: dict[str, _Offer] = {}
        self._begins_s = now_s + BEGINS_S
        self._directed_s = now_s
        self._sequence = 0

    @property
    def term(self) -> Term | None:
        """The term in which this voter leads or acts; None while it does neither."""
        return self._allegiance.term or (self._own if self.acts else None)

    @property
    def last(self) -> Directive | None:
        """The tasks that this voter followed last, however long ago."""
        return self._last

    def granter(self) -> Term | None:
        """Return the term of the leader whose grants this voter accepts."""
        if not self.drives_in_parts:
            return self._allegiance.followed
        return self.term or (self._allegiance.followed if self._last is None else self._last.term)

    def directs(self, now_s: float) -> bool:
        """Whether this voter holds a lease, or acts."""
        return self.acts or self._allegiance.leads(now_s)

    def is_led(self, now_s: float) -> bool:
        """Whether the order of an elected leader is in force."""
        return self._orders.in_force(now_s) is not None

    def is_heard(self, now_s: float) -> bool:
        """Whether others hear this voter: it obeys a leader, or its partition answers it. To act alone is no proof."""
        if self._allegiance.obeyed(now_s) is not None:
            return True
        if self.acts:
            return self._silences.is_answered(self._own.leader, now_s)
        return any(self._is_offered(one, now_s) for one in self._offers)

    def current(self, now_s: float) -> tuple[Directive, float] | None:
        """Return the tasks to follow, and the time for which they stay valid; None if this voter must hold still."""
        left_s = 0.0
        if (order := self._orders.in_force(now_s)) is not None:
            left_s = self._allegiance.obeyed_until_s - now_s
            term = self._allegiance.followed
            if order is not self._order and term is not None:
                self._order = order
                self._last = Directive(term, order.tasks, order.gap, now_s)
        if self.drives_in_parts and self._last is not None:
            left_s = max(left_s, self._last.given_s + EXPIRES_S - now_s)
        return (self._last, left_s) if self._last is not None and left_s > 0.0 else None

    def give(self, tasks: tuple[RobotTask, ...], gap: Gap | None, now_s: float) -> ActingTasks:
        """Return the message in which this acting leader gives tasks to itself and to all voters that it hears."""
        self._last = Directive(self._own, tasks, gap, now_s)
        unheard = self._silences.names(now_s)
        return self._message(tuple(one for one in self._voters if one not in unheard), tasks, gap)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take the tasks of an acting leader, and begin or cease to act."""
        self.current(now_s)
        if not self.drives_in_parts:
            return ()

        if isinstance(event, Heard) and isinstance(body := event.envelope.body, ActingTasks):
            self._receive(
                Term(epoch=0, leader=event.envelope.sender, incarnation=event.envelope.incarnation), body, now_s
            )
        if self._allegiance.term is not None or self.is_led(now_s):
            self._directed_s = now_s
            return self._yield("a leader is elected") if self.acts else ()

        offers = [self._offers[one] for one in self._voters if self._is_offered(one, now_s)]
        if self.acts:
            earlier = [one for one in offers if self._is_earlier(one.directive.term.leader)]
            if not earlier or now_s < earlier[0].since_s + YIELDS_S:
                return ()
            self._follow(earlier[0], now_s)
            return self._yield(f"{earlier[0].directive.term.leader} acts")

        has_led = self._last is not None and self._last.term.leader == self._own.leader
        if offers and not has_led:
            kept = (one for one in offers if self._last is not None and _is_same(one.directive.term, self._last.term))
            self._follow(next(kept, offers[0]), now_s)
        elif has_led or self._should_act(now_s):
            self.acts = True
            return (Record(LogLine(level="info", text="acting as the leader of those who can be reached")),)
        return ()

    def _receive(self, term: Term, message: ActingTasks, now_s: float) -> None:
        if term.leader not in self._voters:
            return
        if (before := self._offers.get(term.leader)) is not None:
            latest = before.directive.term.incarnation, before.sequence
            if (term.incarnation, message.sequence) <= latest:
                return
        since_s = before.since_s if before is not None and self._is_offered(term.leader, now_s) else now_s
        given_s = now_s if self._own.leader in message.members else -math.inf
        self._offers[term.leader] = _Offer(
            Directive(term, message.tasks, message.gap, given_s, message.areas), message.sequence, since_s
        )

    def _is_offered(self, voter: str, now_s: float) -> bool:
        return voter in self._offers and now_s < self._offers[voter].directive.given_s + KEPT_S

    def _is_earlier(self, voter: str) -> bool:
        return self._voters.index(voter) < self._voters.index(self._own.leader)

    def _follow(self, offer: _Offer, now_s: float) -> None:
        self._last = offer.directive
        self._directed_s = now_s

    def _should_act(self, now_s: float) -> bool:
        heard = {*self._voters} - {*self._silences.names(now_s)}
        # A robot that is switched on before the others has nothing to do on its own.
        has_team = self._last is not None or self._allegiance.is_restarted or self._base in heard
        if now_s < self._begins_s or not has_team:
            return False
        defers = any(map(self._is_earlier, heard)) or (self._last is not None and self._last.term.leader in heard)
        return not defers or now_s >= self._directed_s + DEFERS_S

    def _yield(self, reason: str) -> Iterable[Effect]:
        """Stop acting. The last message names no members, so that the followers turn to another leader at once."""
        self.acts = False
        return Publish(self._message((), (), None)), Record(LogLine(level="info", text=f"no longer acting: {reason}"))

    def _message(self, members: tuple[str, ...], tasks: tuple[RobotTask, ...], gap: Gap | None) -> ActingTasks:
        self._sequence += 1
        return ActingTasks(sequence=self._sequence, members=members, tasks=tasks, gap=gap, areas=self.areas)


def _is_same(one: Term, other: Term) -> bool:
    """Whether two terms belong to the same process."""
    return (one.leader, one.incarnation) == (other.leader, other.incarnation)
