"""Finds the robots that have made no progress for a while, whatever activity they report.

A robot with somebody in its way stands, creeps and tries again. So its speed at one moment says little.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

STANDSTILL_S: Final = 5.0
"""A robot that has stayed within ``STANDSTILL_M`` for this long makes no progress."""

STANDSTILL_M: Final = 0.5
"""A robot has to move farther than this to make progress."""


class Standstill:
    """Finds the robots that have made no progress for a while."""

    def __init__(self, space: Space = ONE_FLOOR) -> None:
        self._apart_m = space.from_above_m
        self._since: dict[str, tuple[Point, float]] = {}
        """Robot → its position when it last made progress, and that time."""

    def look(self, places: Mapping[str, Point], now_s: float) -> dict[str, Point]:
        """The robots that make no progress, and where they are.

        Args:
            places: robot → its position now, metres. The caller should report it about once a second.
            now_s: the present time.
        """
        for robot, place in places.items():
            if self._apart_m(self._since.setdefault(robot, (place, now_s))[0], place) > STANDSTILL_M:
                self._since[robot] = place, now_s
        return {robot: place for robot, place in places.items() if now_s >= self._since[robot][1] + STANDSTILL_S}
