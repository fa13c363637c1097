"""An operator's orders to the team, and the leader's replies."""

from __future__ import annotations

from typing import Annotated

import msgspec

from protocol.messages.leading import Instruction
from protocol.messages.wire_types import Correlation, MessageBody, Point, Text


class OperatorOrder(MessageBody, Instruction, frozen=True, kw_only=True, tag="order"):
    """An operator's order to the team. The operator sends it to all peers, and repeats it until the leader replies."""

    correlation: Correlation
    area: Annotated[tuple[Point, ...], msgspec.Meta(min_length=3, max_length=64)] | None = None
    """The vertices of a polygon, for ``close`` and ``open``."""
    keeps_walls: bool = False
    """For ``open``: the plan's walls in the area stay, also if nothing else blocks it."""
    only_seen: bool = False
    """For ``open``: it opens only the plan's walls that scanners see through. Things, closed areas and other walls
    stay. This answers an area of the kind ``seen_through`` in ``map_corrections``."""


class UnreadableOrder(OperatorOrder, frozen=True, kw_only=True, tag="order"):
    """A received order that does not fit the schema. It is never sent. The reply to it says what is wrong."""

    fault: str


class OrderReply(MessageBody, frozen=True, kw_only=True, tag="order_reply"):
    """The leader's reply to an ``order``. A repeated order gets the same reply.

    The leader accepts an order once a majority of the team knows it, so that the order survives a change of leader.
    From then on, ``deployment`` lists the order in ``instructions``, and ``state`` shows what each robot does.
    """

    correlation: Correlation
    accepted: bool
    reason: Text = ""
    """Why the order was refused."""
