"""The part of Nav2's plan that still lies ahead of the robot.

Nav2 publishes each new plan, but nothing on that topic when a goal is reached, cancelled or aborted
(``nav2_planner/src/planner_server.cpp``). So the robot's own motion has to tell whether a plan still holds.
"""

from __future__ import annotations

import math
from typing import Any, Final

import shapely
from shapely.ops import substring

from protocol.messages import Point

PATH: Final = "nav_msgs/Path"

SMOOTHED_M: Final = 0.05
"""A plan has a pose in each cell of the costmap. Those that are this near to a straight line are left out."""

ARRIVED_M: Final = 0.3
"""A plan with less left is finished. Nav2's default goal tolerance is 0.25 m."""

OFF_M: Final = 1.0
"""A robot that is farther from its plan does not follow it."""

AHEAD_M: Final = 2.0
"""The robot is looked for only so far beyond its last position on the plan, which may pass the same spot again."""

STALE_S: Final = 3.0
"""A plan that is neither renewed nor followed for so long is given up. Nav2 renews it each second by default."""

PROGRESS_M: Final = 0.1
"""A robot that gets on by so much follows its plan. Less may be the noise of its pose."""


def read_plan(message: Any, topic: str, frame: str) -> list[Point]:
    """The positions of a ``nav_msgs/Path``, metres. Raises ValueError unless they are finite and in the map's frame."""
    points = [(one.pose.position.x, one.pose.position.y) for one in message.poses]
    if points and (said := message.header.frame_id.strip("/")) != frame.strip("/"):
        raise ValueError(f"the plan on {topic} is in the frame '{said}', not '{frame}'; name the global plan as plan")
    if not all(math.isfinite(x + y) for x, y in points):
        raise ValueError(f"the plan on {topic} has a position that is not finite; check the node that publishes it")
    return points


class Plan:
    """Follows a robot along the latest of its plans. Positions are in metres, in the frame of the map."""

    def __init__(self) -> None:
        self._line: shapely.LineString | None = None
        self._done_m = self._confirmed_m = 0.0
        """How far along the plan the robot is, and was at :attr:`_confirmed_s`."""
        self._confirmed_s = -math.inf
        """When the plan has last proved to hold."""

    def replace(self, points: list[Point], now_s: float) -> None:
        """Take a new plan; without points, the robot has none."""
        line = shapely.LineString(points if len(points) > 1 else []).simplify(SMOOTHED_M)
        self._line = line if line.length >= ARRIVED_M else None
        self._done_m, self._confirmed_m, self._confirmed_s = 0.0, 0.0, now_s

    def remaining(self, position: Point, now_s: float, *, is_held: bool = False) -> tuple[Point, ...]:
        """The waypoints ahead of the robot; empty if it follows no plan.

        Args:
            position: of the robot.
            now_s: the present time.
            is_held: whether Sightline holds the robot, whose standstill then says nothing about its plan.
        """
        if (line := self._line) is None:
            return ()
        here = shapely.Point(position)
        skipped_m = here.distance(line.interpolate(self._done_m))
        near = substring(line, self._done_m, self._done_m + skipped_m + AHEAD_M)
        if near.distance(here) > OFF_M:
            return ()
        self._done_m += near.project(here)
        if line.length - self._done_m < ARRIVED_M:
            self._line = None
            return ()
        if self._done_m >= self._confirmed_m + PROGRESS_M or (is_held and now_s <= self._confirmed_s + STALE_S):
            self._confirmed_m, self._confirmed_s = self._done_m, now_s
        if now_s > self._confirmed_s + STALE_S:
            return ()
        return tuple((x, y) for x, y in substring(line, self._done_m, line.length).coords[1:])
