"""Drops a router where the robot is, when the leader wants it (:mod:`agents.leading.node_drops`)."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence

from agents.records import LogLine
from agents.role import DropNode, Effect, Event, Record, Woken
from agents.team.carried_routers import CarriedRouters, PutDown
from agents.team.standing_orders import StandingOrders
from agents.wording import describe_place
from planning.environment.named_rooms import Room


class NodeDropper:
    """Has the body drop a router, and reports that once the body has done it.

    Args:
        name: of the robot.
        orders: the leader's orders.
        carried: knows who carries which router, and publishes the report.
        rooms: of the map, to name the place.
    """

    hears = frozenset({"deployment"})
    next_s = math.inf

    def __init__(self, name: str, orders: StandingOrders, carried: CarriedRouters, rooms: Sequence[Room] = ()) -> None:
        self._name, self._orders, self._carried, self._rooms = name, orders, carried, rooms
        self._ordered: str | None = None

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Try once for each time that the orders begin to name a router of this robot."""
        for router, position in event.dropped if isinstance(event, Woken) else ():
            self._carried.put_down(router, PutDown(now_s, position))
            yield Record(LogLine(level="info", text=f"dropped {router} at {describe_place(position, self._rooms)}"))
        latest, before = self._orders.latest, self._ordered
        self._ordered = latest.drops.name if latest and latest.drops else None
        if self._ordered and before != self._ordered == self._carried.next_of(self._name):
            yield DropNode(self._ordered)
