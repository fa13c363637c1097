"""The operators' orders of a mission, and what the team replied."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

import msgspec

from agents.core.wording import list_robots
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.shown_positions import tell_position
from launcher.wording import printable
from planning.space import Space
from protocol.messages import OperatorOrder, OrderReply


class GivenOrder(msgspec.Struct, frozen=True, kw_only=True):
    """An order that has reached the team."""

    at_s: float
    """Mission time at which the first voter received the order."""
    operator: str
    text: str
    """The order in the words of ``sightline order``."""
    outcome: str
    """What the team replied, in words. Voters that got the order after the last reply are not counted."""


def list_orders(trace: MissionTrace) -> tuple[GivenOrder, ...]:
    """Return each order once, by time."""
    replies = defaultdict[str, list[OrderReply]](list)
    orders = dict[str, GivenOrder]()
    for reply in trace.order_replies:
        replies[reply.correlation].append(reply)
    for at_s, received in trace.received_orders:
        if (name := received.order.correlation) not in orders:
            text = _tell_order(received.order, trace.space)
            outcome = _tell_outcome(replies[name])
            orders[name] = GivenOrder(at_s=at_s, operator=received.operator, text=text, outcome=outcome)
    return tuple(orders.values())


def _tell_order(order: OperatorOrder, space: Space) -> str:
    points = order.area or (() if order.place is None else (order.place,))
    more = f" and {len(points) - 4} more" if len(points) > 4 else ""
    places = ", ".join(tell_position(point, space, unit="") for point in points[:4]) + more
    return " ".join(filter(None, (order.what, order.robot, order.agent, places)))


def _tell_outcome(replies: Sequence[OrderReply]) -> str:
    """Return the replies in words. Each partition replies for itself, so the confirmations of all replies count."""
    confirmed = {voter for reply in replies for voter in reply.confirmed}
    if not confirmed:
        return next((f"refused: {printable(reply.reason)}" for reply in replies if reply.reason), "no reply")
    lacking = sorted({voter for reply in replies for voter in reply.unconfirmed} - confirmed)
    return f"not confirmed by {list_robots(lacking)}" if lacking else "confirmed"
