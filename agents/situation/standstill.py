"""Which robots have not got on for a while, whatever they say that they do.

A robot before somebody in its way stands, creeps and tries again. So its speed at one moment says little.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

STANDS_S: Final = 5.0
"""A robot that has moved by no more than the following in this time does not get on."""

HARDLY_M: Final = 0.5


class Standstill:
    """Finds the robots that have made no progress for a while."""

    def __init__(self, space: Space = ONE_FLOOR) -> None:
        self._apart_m = space.from_above_m
        self._since: dict[str, tuple[Point, float]] = {}
        """Where each robot was first of all places that are so near to its present one, and when."""

    def look(self, places: Mapping[str, Point], now_s: float) -> dict[str, Point]:
        """The robots that make no progress, and where they are.

        Args:
            places: robot → its position now, metres. To be told every second or so.
            now_s: the present time.
        """
        for robot, place in places.items():
            if self._apart_m(self._since.setdefault(robot, (place, now_s))[0], place) > HARDLY_M:
                self._since[robot] = place, now_s
        return {robot: place for robot, place in places.items() if now_s >= self._since[robot][1] + STANDS_S}
