"""Decides when a hold-up of the simulated person begins and ends.

A hold-up begins when the person has to wait for a robot. It ends when the person has got past the robots, or could get
past. So the hold-up goes on while the person steps back, gives up their goal, or walks slowly behind a slow robot.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np
import shapely

from agents.hardware.path_follower import Routes
from planning.arrays import Floats
from planning.environment import Environment
from planning.paths.polyline import length, walk
from protocol.messages import Point

BEYOND_M: Final[Floats] = np.array([3.2, 2.8, 2.4, 2.0])
"""Distances along the path on which the person was stopped. The path is clear if the person can reach the point at any
of these distances. A single robot cannot cover all of these points."""

DETOUR_M: Final = 2.0
"""A detour round the robots has to stay within this distance of the shortest path."""

SPARE_M: Final = 0.05
"""A gap counts as passable only if it has this much room to spare. The person's own search may miss a narrower gap."""

REACHED_M: Final = 0.1
"""A person within this distance of a position behind the robot has got past, however near the robot stands to it."""

SEARCH_PERIOD_S: Final = 0.2
"""Time between two searches for a detour round the robots."""


class BarredWay:
    """Remembers the path on which robots have stopped one person. Positions are metres in the map frame.

    Args:
        free: where the person's centre can be.
        routes: the shortest paths in ``free``.
    """

    def __init__(self, free: Environment, routes: Routes) -> None:
        self._free = free
        self._routes = routes
        self._beyond: list[Point] = []
        """Positions behind the robot, the farthest first. The list is empty while the person is not held up."""
        self._left_m = math.inf
        """The path length to the first position of ``_beyond``, from the farthest position at which the person has
        waited."""
        self._next_search_s = -math.inf

    @property
    def holds_up(self) -> bool:
        """Whether robots hold the person up."""
        return bool(self._beyond)

    def use_floor(self, free: Environment, routes: Routes) -> None:
        """Go on with a floor that has changed. The arguments are as for the class."""
        self._free = free
        self._routes = routes

    def wait(self, path: Sequence[Point]) -> None:
        """Note that the person waits for a robot, and wants to walk along a path that begins at their position."""
        self._next_search_s = -math.inf
        onward = self._find_path(path[0], self._beyond[0]) if self._beyond else None
        if onward is None or length(onward) < self._left_m:
            self._left_m = min(float(BEYOND_M[0]), length(path))
            self._beyond = [(x, y) for x, y in walk(path, np.minimum(BEYOND_M, self._left_m)).tolist()]

    def look(self, position: Point, robots: Sequence[Point], apart_m: float, now_s: float) -> None:
        """End the hold-up if it is over. The person is not waiting, and keeps ``apart_m`` from robots' centres."""
        if any(math.dist(position, end) < REACHED_M for end in self._beyond):
            self._beyond = []
        if not self._beyond or now_s < self._next_search_s:
            return
        self._next_search_s = now_s + SEARCH_PERIOD_S

        paths = [path for end in self._beyond if (path := self._find_path(position, end)) is not None]
        if not paths or any(self._leads_past(path, robots, apart_m) for path in paths):
            self._beyond = []

    def _find_path(self, start: Point, end: Point) -> Floats | None:
        try:
            return self._routes.path(start, end)
        except ValueError:
            return None

    def _leads_past(self, path: Floats, robots: Sequence[Point], apart_m: float) -> bool:
        """Whether the person can get round the robots from one end of a path (m, 2) to the other, on each level."""
        radii_m = [min(apart_m + SPARE_M, math.dist(one, path[0]) - 0.01) for one in robots]
        discs = shapely.union_all(shapely.buffer(shapely.points(np.reshape(robots, (-1, 2))), radii_m))

        for piece in self._free.space.split(path):
            near = self._free.free_part(shapely.LineString([*piece, piece[-1]]).buffer(DETOUR_M))
            parts = shapely.get_parts(shapely.difference(near, discs))
            has_ends = shapely.dwithin(parts[:, None], shapely.points(piece[[0, -1]]), 1e-3)
            if not has_ends.all(axis=1).any():
                return False
        return True
