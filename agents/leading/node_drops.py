"""When a relay leaves a node behind, and is free again.

A node is a small router that a robot carries. It does what a standing relay does, so it saves a robot where the chain
needs one for long. Nobody knows how long that will be. But who has stood for a while mostly stays, where the chain goes
round a corner on the way back. So if no robot is to spare, the relay next to the base station that has stood for
:data:`LONG_S` leaves a node, and the next plan does without the robot.

The leader counts with a node once the robot has heard the order to drop it, which it does at once. Orders name all
nodes, so the next leader knows them.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any, Final

from agents.leading.orders import has_heard
from protocol.messages import Authority, DeploymentOrder, Plan, Point, Router, State

LONG_S: Final = 8.0
"""Time for which a relay has stood. Chosen: in that time the person gets as far as plans look ahead."""

STILL_M: Final = 0.02
"""A robot counts as standing while each reported position is within this distance of the one before."""

APART_M: Final = 1.0
"""A node does not stand nearer to another router."""


class NodeDrops:
    """Decides when a relay leaves a node behind.

    Args:
        nodes_per_robot: how many each robot carries at the start.
        routers: name → position of those on the map.
        order: the last one, of whatever leader.
    """

    def __init__(self, nodes_per_robot: int, routers: Mapping[str, Point], order: DeploymentOrder) -> None:
        self._carried, self._fixed = nodes_per_robot, routers
        self._nodes, self._drops = order.nodes, order.drops
        self._asked: Authority | None = None
        """The first order of this leader to drop the node."""
        self._stood: dict[str, tuple[Point, float]] = {}
        """Robot → where it stands, and since when."""

    @property
    def news(self) -> dict[str, Any]:
        """What orders have to say of nodes."""
        return {"nodes": self._nodes, "drops": self._drops}

    @property
    def routers(self) -> dict[str, Point]:
        """All routers to plan with."""
        return {**self._fixed} | {node.name: node.position for node in self._nodes}

    def note_order(self, authority: Authority) -> None:
        """Note the authority under which the leader has just given an order."""
        if self._asked is None and self._drops is not None:
            self._asked = authority

    def look(self, plan: Plan | None, states: Mapping[str, State], now_s: float) -> bool:
        """Look who could leave a node, or has; whether there is something new to order.

        Args:
            plan: the one that stands.
            states: latest report of each robot that takes part.
            now_s: the present time.
        """
        if not self._carried:
            return False
        for robot, state in states.items():
            place, _ = self._stood.get(robot, (None, 0.0))
            if place is None or math.dist(place, state.position) > STILL_M:
                self._stood[robot] = state.position, now_s
        if self._drops is None:
            self._drops = self._choose(plan, now_s)
            return self._drops is not None
        dropper = states.get(self._drops.name.rpartition("_")[0])
        if dropper is not None and (self._asked is None or not has_heard(dropper, self._asked)):
            return False
        if dropper is not None:  # otherwise nobody knows whether the node is there
            self._nodes += (self._drops,)
        self._drops = self._asked = None
        return True

    def _choose(self, plan: Plan | None, now_s: float) -> Router | None:
        """The node to drop next."""
        if plan is None or any(placement.spare for placement in plan.placements):
            return None
        for relay in plan.relays:
            place, since_s = self._stood.get(relay.robot, (relay.position, now_s))
            dropped = sum(node.name.startswith(f"{relay.robot}_node") for node in self._nodes)
            if (
                now_s - since_s > LONG_S
                and dropped < self._carried
                and math.dist(place, relay.position) < APART_M
                and all(math.dist(place, router) > APART_M for router in self.routers.values())
            ):
                return Router(name=f"{relay.robot}_node{dropped + 1}", position=place)
        return None
