"""Keeps a robot clear of the routers on the floor. They lie below its scanner, so it uses their stated positions.

The position is exact if the scenario has placed the router, or a robot has dropped it. A router that a person has put
down may lie at any wall near their estimated position, or at that position in a hall. If a router's obstacle would
block a passage, it is made smaller or left out. A blocked robot would lose more contact than the team risks when a
robot touches a router.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from typing import Final

import numpy as np
from scipy.spatial.distance import cdist

from agents.robot.perception.body import SteeredBody
from planning.arrays import Floats
from planning.environment import Environment
from planning.segments import NO_CAPSULES, distance_to_capsules, find_clear
from planning.world.router_spots import ROUTER_RADIUS_M, bars_path, list_wall_spots
from protocol.messages import Point, Router

ARM_M: Final = 1.0
"""A router lies within this distance of where the person stood when they put it down."""

WIDEST_M: Final = 1.0
"""In a hall, the error of a router's estimated position is added to its radius, up to this value."""

ROOM_M: Final = 0.05
"""A passage or a goal beside a router needs this much more clearance than a driving route does."""

_ANGLES_RAD: Final = np.linspace(0.0, math.tau, 16, endpoint=False)
_SHIFTS: Final = np.vstack(
    [apart_m * np.column_stack([np.cos(_ANGLES_RAD), np.sin(_ANGLES_RAD)]) for apart_m in np.arange(0.1, 2.0, 0.1)]
)
"""(n, 2): the shifts of a goal that are tried, the shortest first."""


class _Stack:
    """Joins two arrays of capsules. The same arrays give the same object, so that a robot keeps its planned path."""

    def __init__(self) -> None:
        self._first = self._second = self._both = NO_CAPSULES

    def of(self, first: Floats, second: Floats) -> Floats:
        if first is not self._first or second is not self._second:
            self._first = first
            self._second = second
            self._both = np.vstack([first, second]) if len(second) else first
        return self._both


class FloorRouters:
    """Turns the routers on the floor into obstacles for one robot. Positions are metres in the map frame.

    Args:
        routers: returns the routers that have been placed or put down.
    """

    def __init__(self, routers: Callable[[], Sequence[Router]]) -> None:
        self._routers = routers
        self._made_of: tuple[Sequence[Router], Environment | None] = (), None
        self._discs = self._minded = self._islands = NO_CAPSULES
        self._walls = _Stack()
        self._ground = _Stack()

    def look(self, floor: Environment, free: Environment, body: SteeredBody, position: Point) -> None:
        """Begin a control period. ``free`` is where the robot's centre can be on the floor."""
        if not (routers := self._routers()):
            return
        if self._made_of[0] != routers or self._made_of[1] is not free:
            self._made_of = routers, free
            self._discs = np.vstack([NO_CAPSULES, *(d for one in routers for d in _list_discs(one, floor, free, body))])

        # A robot has to be able to drive off a router that it has just dropped.
        minded = self._discs[np.hypot(*(self._discs[:, :2] - position).T) > self._discs[:, 4] + body.box.side_m]
        if not np.array_equal(minded, self._minded):
            is_island = cdist(minded[:, :2], [one.position for one in routers]).min(axis=1) == 0.0
            self._minded = minded
            self._islands = minded[is_island]

    def add_to(self, walls: Floats) -> Floats:
        """The given walls (w, 5), and all discs in which a router may lie."""
        return self._walls.of(walls, self._minded)

    def add_islands_to(self, obstacles: Floats) -> Floats:
        """The given obstacles (o, 5), and the discs of the routers that lie away from walls."""
        return self._ground.of(obstacles, self._islands)

    def move_off(self, goal: Point, free: Environment, body: SteeredBody) -> Point:
        """The position nearest to a goal at which the robot is clear of the routers."""
        if not len(self._discs) or distance_to_capsules(*goal, self._discs) >= body.clear_m:
            return goal
        others = goal + _SHIFTS
        is_fit = find_clear(others, self._discs, body.clear_m + ROOM_M) & free.line_of_sight(np.array(goal), others)
        return next(((x, y) for x, y in others[is_fit].tolist()), goal)


def _list_discs(router: Router, floor: Environment, free: Environment, body: SteeredBody) -> Iterator[Floats]:
    """Groups of discs (n, 5) in which a router may lie."""
    if router.error_m:
        positions, normals = list_wall_spots(floor, router.position, router.error_m + ARM_M)
        # The opposite wall has such discs too.
        positions = positions[free.contains(positions + (3.0 * ROUTER_RADIUS_M + body.clear_m + ROOM_M) * normals)]
        yield np.column_stack([positions, positions, np.full(len(positions), ROUTER_RADIUS_M)])
        if len(normals):
            return
    for error_m in (min(router.error_m, WIDEST_M) or body.pose_error_m, 0.0):
        if not bars_path(free, router.position, ROUTER_RADIUS_M + error_m + body.clear_m):
            yield np.array([[*router.position, *router.position, ROUTER_RADIUS_M + error_m]])
            return
