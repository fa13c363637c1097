"""Finds the robots that have made no progress for a while, whatever activity they report.

A robot with somebody in its way stands, creeps, backs off to let them pass, and tries again. So its speed at one moment
says little, and neither does the distance that it drives.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Final, NamedTuple

from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

STANDSTILL_S: Final = 5.0
"""A robot that has not gained ``STANDSTILL_M`` for this long makes no progress."""

STANDSTILL_M: Final = 0.5
"""A robot has to get nearer to its goal by more than this to make progress. Without a goal, any direction counts."""


class _Attempt(NamedTuple):
    """What a robot has done since it last made progress."""

    start: Point
    since_s: float
    farthest: Point
    """The position at which the robot was nearest to its goal."""


class Standstill:
    """Finds the robots that have made no progress for a while.

    Args:
        path_m: returns the length of the shortest path between two positions, metres.
        space: measures straight distances.
    """

    def __init__(self, path_m: Callable[[Point, Point], float], space: Space = ONE_FLOOR) -> None:
        self._path_m = path_m
        self._apart_m = space.from_above_m
        self._attempts: dict[str, _Attempt] = {}

    def look(self, places: Mapping[str, Point], goals: Mapping[str, Point], now_s: float) -> dict[str, Point]:
        """The robots that make no progress, and how far they have got.

        Args:
            places: robot → its position now, metres. The caller should report it about once a second.
            goals: robot → the position to which an operator has sent it, metres.
            now_s: the present time.
        """
        for robot, place in places.items():
            start, since_s, farthest = self._attempts.get(robot, (place, now_s, place))
            if (goal := goals.get(robot)) is None:
                gained_m = self._apart_m(start, place)
                farthest = place
            else:
                left_m = self._path_m(place, goal)
                gained_m = self._path_m(start, goal) - left_m
                farthest = place if left_m < self._path_m(farthest, goal) else farthest

            has_got_on = gained_m > STANDSTILL_M
            self._attempts[robot] = _Attempt(place, now_s, place) if has_got_on else _Attempt(start, since_s, farthest)

        attempts = {robot: self._attempts[robot] for robot in places}
        return {robot: one.farthest for robot, one in attempts.items() if now_s >= one.since_s + STANDSTILL_S}
