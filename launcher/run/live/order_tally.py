"""Merges the replies to one order into a cautious result. Each partition of a team replies for itself."""

from __future__ import annotations

import math
from typing import Final, Literal, TypeAlias

from launcher.describe.scenario_file.scenario import BASE
from protocol.messages import Instruction, OrderReply

ORDER_WITHIN_S: Final = 8.0
"""Longest wait until the team has a leader, and a majority of the team knows the order."""

STRAGGLERS_S: Final = 2.0
"""Longest time for which an accepted order waits for the voters that have not confirmed it."""

TELLS_S: Final = 1.0
"""Time after which the operator is shown the confirmations so far."""

UNANSWERED: Final = (
    f"no peer has answered within {ORDER_WITHIN_S:g} s, so it is not known whether any robot has the order; "
    "check the link to the team, and try again"
)

Outcome: TypeAlias = Literal["confirmed", "partly", "refused"]
"""The result of an order. ``confirmed`` means that the leader has accepted the order. The robots that have to act
on it must also have confirmed it: all robots for ``close`` and for the team's ``hold``, and the named robot for
``hold``, ``go`` and ``go_on``. ``partly`` means that the order is not confirmed, but some voter has received it."""


class OrderTally:
    """The replies to one order so far.

    Args:
        now_s: when the order was first sent, by any steady clock.
    """

    def __init__(self, now_s: float) -> None:
        self.reply: OrderReply | None = None
        """The merged replies; None before the first."""
        self._begun_s = now_s
        self._accepted_s = math.inf
        self._told: OrderReply | None = None

    def hear(self, reply: OrderReply, now_s: float) -> None:
        """Add a reply."""
        before = self.reply or reply
        confirmed = {*before.confirmed, *reply.confirmed}
        unconfirmed = {*before.unconfirmed, *reply.unconfirmed} - confirmed
        accepted = before.accepted or reply.accepted
        self.reply = OrderReply(
            correlation=reply.correlation,
            accepted=accepted,
            reason="" if accepted else before.reason or reply.reason,
            confirmed=_in_order(confirmed),
            unconfirmed=_in_order(unconfirmed),
            held=reply.held if reply.accepted else before.held,
            taken_back=reply.taken_back if reply.accepted else before.taken_back,
        )
        if accepted:
            self._accepted_s = min(self._accepted_s, now_s)

    def is_over(self, now_s: float) -> bool:
        """Whether to stop repeating the order."""
        if (reply := self.reply) is not None and reply.accepted:
            return not reply.unconfirmed or now_s >= self._accepted_s + STRAGGLERS_S
        return (reply is not None and bool(reply.reason)) or now_s >= self._begun_s + ORDER_WITHIN_S

    def take_news(self, now_s: float) -> OrderReply | None:
        """Return the replies so far if they have new confirmations and :data:`TELLS_S` has passed; otherwise None."""
        reply = self.reply
        told = self._told
        if reply is None or now_s < self._begun_s + TELLS_S or (told is not None and told.confirmed == reply.confirmed):
            return None
        self._told = reply
        return reply


def _in_order(voters: set[str]) -> tuple[str, ...]:
    """Sort voters: the base station first, and robot2 before robot10."""
    return tuple(sorted(voters, key=lambda name: (len(name), name)))


def outcome_of(order: Instruction, reply: OrderReply) -> Outcome:
    """Return the outcome of an order, given its merged replies."""
    if not reply.accepted:
        return "partly" if reply.confirmed else "refused"
    return "partly" if _awaited(order, reply) else "confirmed"


def _awaited(order: Instruction, reply: OrderReply) -> list[str]:
    """Return the robots that have to act on an order, but have not confirmed it."""
    if order.robot is not None and order.what in ("hold", "go", "go_on"):
        return [voter for voter in reply.unconfirmed if voter == order.robot]
    if order.what in ("hold", "close"):
        return [voter for voter in reply.unconfirmed if voter != BASE]
    return []


def describe_effect(order: Instruction, reply: OrderReply, effect: str) -> str:
    """Say what a confirmed order brings about. ``effect`` says what it does if no robot is on hold."""
    held = ", ".join(reply.held)
    if order.robot in reply.held and order.what == "go":
        return f"{effect} only after the team's hold has ended"
    if order.robot in reply.held and order.what == "go_on":
        return f"{order.robot} stands until the team's hold has ended"
    if held and order.what == "meet":
        return f"{effect}, but a hold still stops {held}"
    if order.what == "go_on" and order.robot is None and order.agent is None:
        still = f"a hold still stops {held}"
        if any(cancelled.what == "meet" for cancelled in reply.taken_back):
            return f"the meeting is cancelled, but {still}" if held else f"the meeting is cancelled, and {effect}"
        return still if held else effect
    return effect


def describe_confirmations(reply: OrderReply) -> str:
    """List in sentences which voters have confirmed an order, and which have not; empty without a confirmation."""
    if not reply.confirmed:
        return ""
    text = f"Confirmed by {', '.join(reply.confirmed)}."
    return f"{text} Not confirmed by {', '.join(reply.unconfirmed)}." if reply.unconfirmed else text


def describe_doubt(order: Instruction, reply: OrderReply) -> str:
    """Explain why an order is only partly confirmed, and what follows from that."""
    if reply.accepted and order.robot is not None:
        return f"{order.robot} has not answered, and gets the order only once it runs and is in reach"

    text = "only those that have the order follow it, and the others get it once they are in reach"
    text = text if reply.unconfirmed else "all have the order"
    if reply.reason:
        return f"{text}. Another peer has refused it: {reply.reason}"
    return text if reply.accepted else f"{text}. No leader has accepted it"
