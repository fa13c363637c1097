"""The path that a simulated person has walked, so that they can go back along it."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Final

import numpy as np

from agents.hardware.path_follower import PathFollower, Routes, Unreachable
from planning.building import Building
from planning.paths.polyline import length, walk
from protocol.messages import Point

STEP_M: Final = 1.0
STEPS: Final = 200
"""Spacing and number of the positions that the person remembers."""

BEHIND_M: Final = 2.0
"""The direction back is the direction to an earlier position. That position is at least this far away."""

RECENT_STEPS: Final = 10
"""Number of the latest such positions that count as directions back. The very latest may lie on a side trip."""


class WayCome:
    """Remembers a simulated person's path, so that they can walk back along it.

    Args:
        routes: the person's shortest paths.
        speed_m_s: the person's speed.
    """

    def __init__(self, routes: Routes, speed_m_s: float, building: Building | None = None) -> None:
        self._places: deque[Point] = deque(maxlen=STEPS)
        self._routes = routes
        self.follower = PathFollower(routes, speed_m_s, building)
        """Leads the person while they go back or aside."""
        self._has_left_path = False
        """Whether the person has gone back or aside since they last walked towards their goal."""
        self._turned_at: Point = (math.inf, math.inf)
        """The position at which the person last began to go back."""
        self.entrance: Point | None = None
        """The position at which the person came in."""
        self.left_limit: Point | None = None
        """The position at which the person turned back because the team was at its limit; None after they are told to
        go on."""

    def forward(self, position: Point) -> bool:
        """Note a position at which the person is not going back. Return whether they had left their path."""
        self.entrance = self.entrance or position
        if not self._places or math.dist(position, self._places[-1]) >= STEP_M:
            self._places.append(position)

        had_left_path = self._has_left_path
        self._has_left_path = False
        self.follower.stop()
        return had_left_path

    def leads_back(self, position: Point, path: Sequence[Point]) -> bool:
        """Whether a path sets off towards where the person came from, and avoids the position of their last turn.

        A person who has turned back last came from the position at which the team was at its limit. For that person,
        any path that leads away from this position counts as leading back.
        """
        behind = [one for one in self._places if math.dist(one, position) >= BEHIND_M][-RECENT_STEPS:]
        ahead = walk(np.array([position, *path]), STEP_M * np.arange(1.0, 8.0, 0.5))
        if not behind or np.hypot(*(ahead - self._turned_at).T).min() < 0.5 * STEP_M:
            return False

        x, y = ahead[2].tolist()
        path_to = self._routes.path
        limit = self.left_limit
        try:  # compare path lengths, because a room beside the corridor lies in the same direction as the corridor
            if limit is not None and math.dist(position, limit) >= STEP_M:
                return length(path_to((x, y), limit)) > length(path_to(position, limit))
            return any(length(path_to((x, y), one)) < length(path_to(position, one)) for one in behind)
        except ValueError:
            return False

    def towards(self, position: Point, place: Point) -> PathFollower:
        """Return the follower that leads the person to the position at which they are told to wait; metres."""
        self._has_left_path = True
        if self.follower.target != place:
            with suppress(Unreachable):
                self.follower.go(position, place)
        return self.follower

    def back(self, position: Point, place: Point | None, is_taken: Callable[[Point], bool]) -> PathFollower:
        """Return the follower that leads the person back to ``place``, or along the remembered path if it is None.

        The person skips a remembered position that ``is_taken`` by a robot, and so walks round that robot.
        """
        self._turned_at = self._turned_at if self._has_left_path else position
        self._has_left_path = True
        if place is not None:
            while self._places and math.dist(position, self._places[-1]) < BEHIND_M:
                self._places.pop()
            return self.towards(position, place)

        follower = self.follower
        while self._places and (follower.target is None or follower.arrived or is_taken(follower.target)):
            with suppress(Unreachable):
                follower.go(position, self._places.pop())
        return follower
