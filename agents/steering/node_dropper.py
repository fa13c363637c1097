"""Leaves a node where the robot stands, when the leader wants it (:mod:`agents.leading.node_drops`)."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence

from agents.records import LogLine
from agents.role import DropNode, Effect, Event, Record
from agents.team.standing_orders import StandingOrders
from agents.wording import describe_place
from planning.environment.named_rooms import Room


class NodeDropper:
    """The part of a robot's mind that does this. It comes before the body, which may drive on at once.

    Args:
        name: of the robot.
        orders: the leader's orders.
        rooms: of the map, to name the place.
    """

    hears = frozenset({"deployment"})
    next_s = math.inf

    def __init__(self, name: str, orders: StandingOrders, rooms: Sequence[Room] = ()) -> None:
        self._prefix, self._orders, self._rooms = f"{name}_node", orders, rooms
        self._dropped: set[str] = set()

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:  # noqa: ARG002 - an order to drop does not age
        """Drop the node that the latest order names, once."""
        latest = self._orders.latest
        node = None if latest is None else latest.drops
        if node is None or node.name in self._dropped or not node.name.startswith(self._prefix):
            return ()
        self._dropped.add(node.name)
        text = f"dropped {node.name} at {describe_place(node.position, self._rooms)}"
        return (DropNode(node.name), Record(LogLine(level="info", text=text)))
