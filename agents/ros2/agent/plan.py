"""Reads Nav2's plans, and judges whether the latest one still holds.

Nav2 publishes each new plan. It publishes nothing on that topic when a goal is reached, cancelled or aborted
(``nav2_planner/src/planner_server.cpp``). So the robot's own motion has to tell whether a plan still holds.
"""

from __future__ import annotations

import math
from typing import Any, Final, cast

import shapely

from protocol.messages import Point

PATH: Final = "nav_msgs/Path"

SMOOTHED_M: Final = 0.05
"""Tolerance with which a plan is simplified. Nav2's plans have a pose in each cell of the costmap."""

STALE_S: Final = 3.0
"""Time for which a new plan holds unconditionally. By default Nav2 renews its plan each second, except near the
goal."""

OFF_M: Final = 1.0
"""A plan that is older than :data:`STALE_S` counts as given up if the robot is farther from it than this."""

MOVED_M: Final = 0.1
"""A plan that is older than :data:`STALE_S` counts as given up if the robot has moved less than this in that time."""


def read_plan(message: Any, topic: str, frame: str) -> list[Point]:
    """The positions of a ``nav_msgs/Path``, metres. Raises ValueError unless they are finite and in the map's frame."""
    points = [(one.pose.position.x, one.pose.position.y) for one in message.poses]
    if points and (said := message.header.frame_id.strip("/")) != frame.strip("/"):
        raise ValueError(f"the plan on {topic} is in the frame '{said}', not '{frame}'; name the global plan as plan")
    if not all(math.isfinite(x + y) for x, y in points):
        raise ValueError(f"the plan on {topic} has a position that is not finite; check the node that publishes it")
    return points


class Plan:
    """The latest plan of a robot, until the robot gives it up. Positions are in metres, in the frame of the map."""

    def __init__(self) -> None:
        self._line = shapely.LineString()
        self._planned_s = self._moved_s = -math.inf
        self._moved_to: Point = (math.inf, math.inf)

    def replace(self, points: list[Point], now_s: float) -> None:
        """Store a new plan. An empty list means that the robot has none."""
        line = shapely.LineString(points if len(points) > 1 else [])
        self._line = cast(shapely.LineString, line.simplify(SMOOTHED_M, preserve_topology=False))
        self._planned_s = now_s

    def waypoints(self, position: Point, now_s: float, *, is_held: bool) -> tuple[Point, ...]:
        """Return the whole plan; empty if the robot has given it up.

        Args:
            position: the robot's position.
            now_s: the present time.
            is_held: whether Sightline holds the robot. A held robot may stand still without having given up its plan.
        """
        if is_held or math.dist(position, self._moved_to) >= MOVED_M:
            self._moved_to = position
            self._moved_s = now_s
        stands = now_s > self._moved_s + STALE_S
        if now_s > self._planned_s + STALE_S and (stands or self._line.distance(shapely.Point(position)) > OFF_M):
            self._line = shapely.LineString()
        return tuple((x, y) for x, y in self._line.coords)
