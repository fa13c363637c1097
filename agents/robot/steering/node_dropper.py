"""Drops a router at the robot's position when the leader orders it (:mod:`agents.leader.node_drops`)."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence

from agents.belief.links.carried_routers import CarriedRouters, PutDown
from agents.belief.team.standing_orders import StandingOrders
from agents.core.records import LogLine
from agents.core.role import DropNode, Effect, Event, Record, Woken
from agents.core.wording import describe_place
from planning.environment.named_rooms import Room


class NodeDropper:
    """Tells the body to drop a router, and reports the drop once the body has done it.

    Args:
        name: the robot's name.
        orders: the leader's orders.
        rooms: the named rooms of the map, for the log line.
        carried: knows who carries which router, and publishes the report. If None, the robot carries only the routers
            whose names begin with ``<name>_node``.
    """

    hears = frozenset({"deployment"})
    next_s = math.inf

    def __init__(
        self, name: str, orders: StandingOrders, rooms: Sequence[Room] = (), carried: CarriedRouters | None = None
    ) -> None:
        self._name = name
        self._orders = orders
        self._carried = carried
        self._rooms = rooms
        self._ordered: str | None = None

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Report finished drops. Try one drop when the orders newly name a router that this robot carries."""
        for router, position in event.dropped if isinstance(event, Woken) else ():
            if self._carried is not None:
                self._carried.put_down(router, PutDown(now_s, position))
            yield Record(LogLine(level="info", text=f"dropped {router} at {describe_place(position, self._rooms)}"))

        latest = self._orders.latest
        before = self._ordered
        self._ordered = latest.drops.name if latest and latest.drops else None
        if self._ordered and self._ordered != before and self._carries(self._ordered):
            yield DropNode(self._ordered)

    def _carries(self, router: str) -> bool:
        if self._carried is None:
            return router.startswith(f"{self._name}_node")
        return router == self._carried.next_of(self._name)
