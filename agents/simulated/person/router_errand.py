"""Lets a simulated person put a router down when asked: they walk to a wall, bend down, and tap their phone."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable
from typing import Final

import numpy as np

from agents.core.advice_text import REACTS_S
from agents.core.role import DropNode, Effect, Event, SendData, Woken
from agents.leader.advice.router_taps import confirmation_of
from agents.simulated.person.tracked_agent import TrackedAgent
from planning.environment import Environment
from planning.paths.polyline import walk
from planning.world.router_spots import choose_spots
from protocol.carrying.channels import TEXT
from protocol.messages import Advice, Point

STANDS_M = 0.45
"""The person heads for a position at this distance from the router's spot."""

REACH_M = 0.7
"""Distance from which the person can reach the router's spot."""

BENDS_S: Final = 2.0
"""Time that it takes to put a router down and tap the phone. The value is chosen, and not measured."""

AHEAD_M: Final = np.arange(1.0, 20.0)
"""Distances along the path ahead. The person tries to place the router in sight of the points at these distances."""

WALKS_S: Final = 8.0
"""A person who has not reached the wall after this time puts the router at their feet."""


class RouterErrand:
    """Follows the requests for routers, whether or not the person follows other advice.

    Args:
        floor: the true floor.
        shown: returns the advice on the person's device.
        walker: moves the person. It is None if the person replays a track; they then drop routers without stopping.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(self, floor: Environment, shown: Callable[[], Advice | None], walker: TrackedAgent | None) -> None:
        self._floor = floor
        self._shown = shown
        self._walker = walker
        self._router: str | None = None
        self._spot: Point = (0.0, 0.0)
        self._begins_s = self._ends_s = math.inf
        self._trail = deque[Point](maxlen=40)
        """The person's positions, a step apart."""
        self._down: set[str] = set()

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take the next step of the errand."""
        if not isinstance(event, Woken):
            return ()

        if not self._trail or math.dist(self._trail[-1], event.position) > REACH_M:
            self._trail.append(event.position)

        if self._router is None and (shown := self._shown()) and shown.put_down not in (None, *self._down):
            self._router = shown.put_down
            self._begins_s = now_s + REACTS_S
        if self._router is None or now_s < self._begins_s:
            return ()

        if self._ends_s == math.inf:
            self._set_out(event.position, now_s)
        if is_there := math.dist(event.position, self._spot) <= REACH_M:
            self._ends_s = min(self._ends_s, now_s + BENDS_S)
        if now_s < self._ends_s:
            return ()

        router = self._router
        self._router = None
        self._ends_s = math.inf
        if self._walker is not None:
            self._walker.called_to = None
        self._down.add(router)
        return DropNode(router, self._spot if is_there else None), SendData(TEXT, confirmation_of(router).encode())

    def _set_out(self, position: Point, now_s: float) -> None:
        if self._walker is None:
            self._spot = position
            self._ends_s = now_s
            return

        ahead = walk(np.array(self._walker.path_from(position) or [position]), AHEAD_M)
        (x, y), (u, v) = (
            one[0].tolist() for one in choose_spots(self._floor, np.array([position]), self._trail, ahead)
        )
        self._spot = (x, y)
        self._ends_s = now_s + WALKS_S + BENDS_S
        self._walker.called_to = x + STANDS_M * u, y + STANDS_M * v
