"""Where robots were when a route by radio failed, so that they do not drive into the same break again."""

from __future__ import annotations

import math
from collections.abc import Mapping, Set
from typing import Final, NamedTuple

from protocol.messages import Point

KEPT_S, HELPS_M = 40.0, 1.5
"""A place is bad for this time, or until another robot has come so much nearer to it."""

MOVED_M: Final = 0.2
"""A robot that had moved less since the route was good has not caused the break."""


class _Failure(NamedTuple):
    at_s: float
    robots: Mapping[str, Point]


class BadPlaces:
    """Keeps the latest bad place of each robot. Positions are metres in the map frame."""

    def __init__(self) -> None:
        self._failures: dict[str, _Failure] = {}
        self._robots: dict[str, Point] = {}
        self._cut_off: Set[str] = frozenset()

    def note(
        self, heard: Mapping[str, Point], cut_off: Set[str], good_teams: Mapping[str, Mapping[str, Point]], now_s: float
    ) -> dict[str, Point]:
        """The bad places, given where robots are, whose routes fail, and where all were when each route was good.

        Either end may have broken a link: the robot that is cut off, or one that has driven away from it.
        """
        robots = self._robots = {**self._robots, **heard}
        for lost in sorted((cut_off - self._cut_off) & robots.keys()):
            for name, then in good_teams.get(lost, {}).items():
                has_left = math.dist(robots[name], robots[lost]) > math.dist(then, robots[lost])
                if math.dist(robots[name], then) >= MOVED_M and (name == lost or has_left):
                    self._failures[name] = _Failure(now_s, robots)
        self._cut_off = cut_off
        for name, (at_s, before) in [*self._failures.items()]:
            gains_m = (math.dist(at, before[name]) - math.dist(robots[one], before[name]) for one, at in before.items())
            if now_s > at_s + KEPT_S or max(gains_m) >= HELPS_M:
                del self._failures[name]
        return {name: one.robots[name] for name, one in self._failures.items()}
