"""Commands a robot whose body cannot stop at once.

The body receives its path up to the farthest point that the robot may reach, so that the body can stop at that point.
If the body has to stop earlier, it brakes along the path. While braking, the robot keeps its ordered motion and reports
its progress. The robot forgets a motion only when its body surely stands.
"""

from __future__ import annotations

import math
from typing import Final

from agents.core.role import Drive
from agents.hardware.path_follower import STANDING, Leg
from agents.thesis.stages.tolerance import BodyTolerance
from protocol.messages import Point

SOON_S: Final = 0.03
"""Least time between two checks of the progress of a body with inertia."""


class Inertia:
    """Turns legs into commands, and knows when the body stands.

    Args:
        braking_s: longest time that the body needs to stand; 0 for a body without inertia.
        tolerance: the body's accuracy.
    """

    def __init__(self, braking_s: float, tolerance: BodyTolerance) -> None:
        self._braking_s = braking_s
        self._look_m = tolerance.look_m
        self._stands_s = -math.inf
        """The latest time at which the body will stand, according to the last commands."""
        self._end: Point | None = None
        """The position at which the body has to stop, unless it may go farther soon."""

    def command(
        self, leg: Leg, position: Point, drives_s: float, now_s: float, upcoming: Point | None = None
    ) -> tuple[Drive, float]:
        """Return the command for a leg, and the time after which to decide anew.

        Args:
            leg: the leg, which begins at ``position``.
            position: the body's pose.
            drives_s: the longest time that the body may drive without a further command.
            now_s: the present time.
            upcoming: the next waypoint. While the body stands, it turns towards that waypoint.
        """
        if not self._braking_s:
            drives_s = min(leg.lasts_s, drives_s)
            return Drive(leg.velocity, drives_s), drives_s
        if leg == STANDING:
            self._end = None
            self._stands_s = min(self._stands_s, now_s + self._braking_s)
            turns = () if upcoming is None or not self.stands(now_s) else (upcoming,)
            return Drive(leg.velocity, drives_s, turns), max(0.0, self._stands_s - now_s)

        drives_s = min(drives_s, leg.at_most_s)
        x, y = position
        u, v = leg.velocity
        way = leg.way or ((x + u * leg.lasts_s, y + v * leg.lasts_s),)
        self._end = way[-1]
        self._stands_s = now_s + drives_s + self._braking_s
        return Drive(leg.velocity, drives_s, way), max(SOON_S, min(drives_s, leg.lasts_s))

    def stands(self, now_s: float) -> bool:
        """Whether a body that was told to stop surely stands by now."""
        return now_s >= self._stands_s

    def slows_down(self, position: Point) -> bool:
        """Whether the body has to slow down unless it may go farther soon."""
        return self._end is not None and math.dist(position, self._end) < self._look_m
