"""The standing order: the last deployment that this peer has accepted, and whether that order is in force.

This component checks every deployment once, including those that this peer gives. So all components follow the same
order.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Iterable
from typing import Final

from agents.belief.team.election import Allegiance
from agents.belief.team.order_ledger import OrderBook
from agents.core.records import LogLine, Taken
from agents.core.role import Effect, Event, Heard, Record
from protocol.messages import Authority, DeploymentOrder, Instruction, OrderedMotion, Term
from protocol.orders.subjects import stops_robots

KIND = "deployment"

REMEMBERED: Final = 200
"""Number of orders whose times are remembered."""

UNEASY_S: Final = 5.0
"""After a peer has missed an order, it assumes for this time that its own messages get lost, too."""


class StandingOrders:
    """Keeps the last deployment that this peer has accepted.

    Args:
        allegiance: tells whose orders count.
        began_s: when the run began, seconds since 1970.
    """

    hears = frozenset({KIND})
    next_s = float("inf")

    def __init__(self, allegiance: Allegiance, began_s: float = 0.0) -> None:
        self.latest: DeploymentOrder | None = None
        """The last accepted order, in force or not. It is this peer's latest knowledge of the team's plan."""
        self.motions: dict[str, tuple[int, OrderedMotion]] = {}
        """Robot → the epoch and the latest revision of the last motion that includes the robot. An unheard robot may
        still follow that motion, and know of no later order."""
        self.book = OrderBook(allegiance, began_s)
        """The ledger of the operators' orders."""
        self._allegiance = allegiance
        self._term: Term | None = None
        self._given: deque[tuple[int, int, float]] = deque(maxlen=REMEMBERED)
        """The epoch and sequence of each accepted order, and a lower bound on the time at which it was given."""
        self._missed_s = -math.inf
        """The last time at which this peer found that it had missed an order."""
        self._refused: tuple[str, str] = ("", "")
        """Sender of the last order refused, and why."""

    @property
    def instructions(self) -> tuple[Instruction, ...]:
        """The operators' instructions in force. They apply under any leader, and also without a leader."""
        return self.book.ledger.instructions

    def holds(self, robot: str) -> bool:
        """Whether an operator has stopped the team or this robot."""
        return any(stops_robots(one) and one.robot in (None, robot) for one in self.instructions)

    def in_force(self, now_s: float) -> DeploymentOrder | None:
        """Return the order to follow. None means hold still: this peer has no leader, or no order from its leader."""
        term = self._allegiance.obeyed(now_s)
        return self.latest if term is not None and term == self._term else None

    def is_calm(self, now_s: float) -> bool:
        """Whether orders are in force, and no order has been missed lately."""
        return now_s > self._missed_s + UNEASY_S and self.in_force(now_s) is not None

    def given_after_s(self, authority: Authority | None) -> float:
        """Return a lower bound on the time at which an order was given, by this peer's clock; -inf if none is known.

        If this peer has not accepted that order itself, the bound comes from the last accepted order before it.
        """
        if authority is None:
            return -math.inf
        order = (authority.epoch, authority.sequence)
        return next((given_s for *known, given_s in reversed(self._given) if tuple(known) <= order), -math.inf)

    def give(self, orders: DeploymentOrder, now_s: float) -> str:
        """Check this peer's own order. Return the reason why it is refused; empty if it is accepted."""
        return self._judge(orders, self._allegiance.name, self._allegiance.incarnation, now_s)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Accept an order, or log once why it is refused. An order that arrives after a newer order is not logged."""
        if not isinstance(event, Heard) or not isinstance(event.envelope.body, DeploymentOrder):
            return ()

        envelope = event.envelope
        orders = event.envelope.body
        before = self.latest
        overtaken = self._term == _term(orders, envelope.sender, envelope.incarnation)
        until_s = self._allegiance.obeyed_until_s
        refusal = self._judge(orders, envelope.sender, envelope.incarnation, now_s)
        if not refusal and not (overtaken and before is not None and _identity(before) == _identity(orders)):
            return (*self._allegiance.note_obeyed(until_s, now_s), Record(_describe(orders, envelope.sent_at_s)))

        if not refusal or overtaken or (envelope.sender, refusal) == self._refused:
            return ()
        self._refused = envelope.sender, refusal
        text = f"refused an order of {envelope.sender} in epoch {orders.authority.epoch}: {refusal}"
        return (Record(LogLine(level="info", text=text)),)

    def _judge(self, orders: DeploymentOrder, sender: str, incarnation: int, now_s: float) -> str:
        refusal = self._allegiance.take(KIND, orders.authority, sender, incarnation, orders.warrant, now_s)
        if orders.motion is not None and (self.latest is None or _revision(self.latest) != _revision(orders)):
            self._learn(orders.authority.epoch, orders.motion)
        if not refusal:
            if self.latest is not None and orders.authority.sequence > self.latest.authority.sequence + 1:
                self._missed_s = now_s
            self.latest = orders
            self._term = _term(orders, sender, incarnation)
            self._refused = ("", "")
            given_s = self._allegiance.given_after_s(orders.warrant)
            self._given.append((orders.authority.epoch, orders.authority.sequence, given_s))
        return refusal

    def _learn(self, epoch: int, motion: OrderedMotion) -> None:
        """Remember where robots are sent. An order that this peer refuses counts too, as others may have followed it.

        A peer that comes back receives the last order even if that order has expired, because the peer may become the
        next leader.
        """
        for way in motion.ways:
            before = self.motions.get(way.member)
            known = (-1,) if before is None else (before[0], before[1].plan, before[1].revision)
            if way.scheduled and (epoch, motion.plan, motion.revision) > known:
                self.motions[way.member] = epoch, motion


def _identity(orders: DeploymentOrder) -> tuple[int, tuple[int, int] | None]:
    """The decision, and the motion's plan and revision. All repetitions of an order share these."""
    motion = orders.motion
    return orders.decision, None if motion is None else (motion.plan, motion.revision)


def _revision(orders: DeploymentOrder) -> tuple[int, ...]:
    """The epoch, plan and revision, which all orders of one revision of a motion share."""
    motion = orders.motion
    return (orders.authority.epoch, *(() if motion is None else (motion.plan, motion.revision)))


def _describe(orders: DeploymentOrder, sent_at_s: float) -> Taken:
    """Return the record of an accepted order."""
    decision, motion = _identity(orders)
    authority = orders.authority
    return Taken(
        epoch=authority.epoch,
        leader=authority.leader,
        sequence=authority.sequence,
        decision=decision,
        motion=motion,
        lease_s=orders.warrant.lease_s,
        sent_at_s=sent_at_s,
    )


def _term(orders: DeploymentOrder, sender: str, incarnation: int) -> Term:
    """The term in which an order claims to have been given."""
    return Term(epoch=orders.authority.epoch, leader=sender, incarnation=incarnation)


def task_of(orders: DeploymentOrder | None, *, moves: bool) -> tuple[int, ...]:
    """Return the part of an order to whose change a robot must react at once. Other repetitions only prolong the order.

    A moving robot need not know of newly released stages before it reaches the end of its leg.
    """
    if orders is None or orders.motion is None:
        return () if orders is None else (orders.authority.epoch,)
    motion = orders.motion
    task = (orders.authority.epoch, motion.plan, motion.revision)
    return task if moves else (*task, motion.released, motion.first_stage)
