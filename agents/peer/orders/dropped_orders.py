"""Tells an operator of orders that this voter has dropped because of a bad envelope or sequence number.

Orders overtake each other, so a dropped order may well arrive again and be valid. An immediate refusal would make the
operator stop repeating the order. So the refusal is delayed. It is withdrawn if the order arrives in a valid envelope
meanwhile.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from agents.core.role import Publish
from protocol.messages import OperatorOrder, OrderReply
from protocol.orders.ledger import Ledger

WAITS_S: Final = 2.0
"""Time from the first dropped message of an order to its refusal."""

MOST_WAITING: Final = 64
"""Greatest number of delayed refusals. A further order gets its reply only when it is repeated later."""


class _Dropped(NamedTuple):
    order: OperatorOrder
    why: str
    due_s: float


class DroppedOrders:
    """The delayed refusals, by the ids of their orders."""

    def __init__(self) -> None:
        self._waiting: dict[str, _Dropped] = {}

    def __bool__(self) -> bool:
        return bool(self._waiting)

    def add(self, order: OperatorOrder, why: str, now_s: float) -> None:
        """Note that a message with an order was dropped."""
        if len(self._waiting) < MOST_WAITING:
            self._waiting.setdefault(order.correlation, _Dropped(order, why, now_s + WAITS_S))

    def withdraw(self, correlation: str) -> None:
        """Note that an order has arrived in a valid envelope."""
        self._waiting.pop(correlation, None)

    def refuse(self, ledger: Ledger, now_s: float) -> Iterator[Publish]:
        """Send the refusals that are due, except for orders that another voter has entered in the ledger."""
        for order, why, _ in [one for one in self._waiting.values() if now_s >= one.due_s]:
            del self._waiting[order.correlation]
            if not ledger.entries_of(order):
                yield Publish(OrderReply(correlation=order.correlation, accepted=False, reason=why[:500]))
