"""Which peers need every state of a voter. Where peers relay, the others get one now and then."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping
from typing import Final

from agents.briefing import Team
from agents.role import Effect, Event, Woken
from agents.team.direction import Direction
from agents.team.latest_reports import LatestReports
from agents.team.standing_orders import StandingOrders
from planning.space import Space
from protocol.messages import Point

NEAR_M: Final = 8.0
"""Two robots that are farther apart do not meet within the time for which each plans its motion."""

LOOK_S: Final = 0.29


class ClosePeers:
    """Keeps the names of those who direct a voter, who are near it, or whom the plan links to it.

    It needs no wake-ups of its own: every body wakes its mind often.

    Args:
        team: has the peers.
        name: of this voter.
        direction: knows who grants it ground.
        orders: has the planned links.
        reports: has the others' positions.
        is_near: each simulated person → whether they may be within a distance of a position at a time. Such a person
            sees robots by their states.
        space: of the positions.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        name: str,
        direction: Direction,
        orders: StandingOrders,
        reports: LatestReports,
        is_near: Mapping[str, Callable[[float, Point, float], bool]],
        space: Space,
    ) -> None:
        self._apart_m = space.from_above_m
        self.names: tuple[str, ...] = team.peers
        """Replaced whole, so that other threads may read it."""
        self._name, self._robots = name, [robot for robot in team.robots if robot != name]
        self._direction, self._orders, self._reports, self._is_near = direction, orders, reports, is_near
        self._near: list[str] = []
        self._looks_s = -math.inf

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Look who is close now."""
        if not isinstance(event, Woken):
            return ()
        if now_s >= self._looks_s:
            self._looks_s, here, order = now_s + LOOK_S, event.position, self._orders.latest
            places = ((robot, self._reports.heard_at(robot)) for robot in self._robots)
            self._near = [robot for robot, place in places if place is None or self._apart_m(here, place) <= NEAR_M]
            self._near += [person for person, is_near in self._is_near.items() if is_near(NEAR_M, here, now_s)]
            edges = () if order is None else order.edges
            self._near += [end for ends in edges if self._name in ends for end in ends]
        granter = self._direction.granter()
        self.names = (*self._near, *(() if granter is None else (granter.leader,)))
        return ()
