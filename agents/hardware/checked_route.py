"""Turns the path that a robot has planned into a route for the team, which has few points and begins at the robot.

A planner's path has a point every few centimetres, and may pass the same spot twice. It begins at the robot's position
at the time of planning. Positions are in metres, in the driver's frame.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

import numpy as np
import shapely

from agents.hardware.checked_answers import FARTHEST_M, Wrong
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point
from protocol.messages.bodies import MOST_PATH_POINTS

SMOOTHED_M: Final = 0.05
"""Tolerance of the simplification: points that are this near to a straight line are left out."""

LONGEST_M: Final = 1000.0
"""Greatest length of a path that is used. The rest of a longer path is ignored."""

PITCH_M: Final = 0.1
"""Spacing of the samples along a path, by which the robot's progress is measured."""

ALIKE_M: Final = 0.2
"""If the robot's distances from two parts of a path differ by less than this, the earlier part is chosen."""

OFF_M: Final = 1.0
"""A robot no longer counts as following its path if it is farther from the path than this distance plus its pose
error."""

ARRIVED_M: Final = 0.3
"""Remaining length below which a path counts as finished."""

MOST_CORNERS: Final = 24
"""Greatest number of corners of a route. The route is sent by radio ten times a second."""


class CheckedRoute:
    """Follows a robot along the paths that its driver reports.

    Args:
        error_m: the greatest error of the robot's position.
    """

    def __init__(self, error_m: float) -> None:
        self._off_m = OFF_M + error_m
        self._reported: Floats = np.empty((0, 2))
        self._corners = self._reported
        self._samples = self._reported
        self._corners_m: Floats = np.empty(0)
        """The length of the path up to each corner. Samples are :data:`PITCH_M` apart."""
        self._reached = 0
        """The index of the sample that the robot has reached."""

    def check(self, answer: Any, position: Point) -> tuple[Point, ...] | Wrong:
        """Return the path's corners ahead of the robot, or the fault of the answer. O(n) for n points.

        Args:
            answer: the result of :meth:`agents.driver.AgentDriver.planned_path`.
            position: the robot's position.
        """
        if isinstance(points := _read_points(answer), Wrong):
            return points
        if not len(points):
            self._reported = points
            return ()
        if len(points) == 1:  # a goal, to which the robot drives straight
            return () if np.hypot(*(points[0] - position)) < ARRIVED_M else (_as_point(points[0]),)

        if not np.array_equal(points, self._reported):
            self._begin(points)
        off_m = np.hypot(*(self._samples - position).T)
        if off_m.min() > self._off_m:
            return Wrong(f"the planned path does not lead from the robot, which is {off_m.min():.1f} m away from it")

        # If no sample ahead is near, the robot has driven back, so search from the start.
        first = self._reached if off_m[self._reached :].min() <= self._off_m else 0
        first += int(np.argmax(off_m[first:] <= off_m[first:].min() + ALIKE_M))
        while first + 1 < len(off_m) and off_m[first + 1] < off_m[first]:
            first += 1
        self._reached = first

        done_m = first * PITCH_M
        if self._corners_m[-1] - done_m < ARRIVED_M:
            return ()
        return tuple(map(_as_point, self._corners[self._corners_m > done_m + PITCH_M][:MOST_CORNERS]))

    def _begin(self, points: Floats) -> None:
        line = shapely.simplify(shapely.linestrings(points), SMOOTHED_M, preserve_topology=False)
        corners = shapely.get_coordinates(line)
        lengths_m = np.concatenate([[0.0], np.cumsum(np.hypot(*np.diff(corners, axis=0).T))])

        def walk(along_m: Floats) -> Floats:
            return np.column_stack([np.interp(along_m, lengths_m, values) for values in corners.T])

        end_m = min(float(lengths_m[-1]), LONGEST_M)
        self._corners_m = np.append(lengths_m[lengths_m < end_m], end_m)
        self._corners = walk(self._corners_m)
        self._samples = walk(np.arange(0.0, end_m + PITCH_M, PITCH_M))
        self._reported = points
        self._reached = 0


def cut_at_walls(route: Sequence[Point], floor: Environment) -> Sequence[Point]:
    """Cut a route of two or more points before the first segment that leaves the floor."""
    points = np.array(route)
    is_free = np.asarray(floor.line_of_sight(points[:-1], points[1:]))
    return route if is_free.all() else route[: int(np.argmin(is_free)) + 1]


def _read_points(answer: Any) -> Floats | Wrong:
    """Return the points (n, 2) of an answer as a new array, or the fault of the answer."""
    if isinstance(answer, Wrong):
        return answer
    try:
        if answer is None or not len(answer):
            return np.empty((0, 2))
        if len(answer) > MOST_PATH_POINTS:
            return Wrong(f"planned_path() returned {len(answer)} points, and at most {MOST_PATH_POINTS} count")
        points = np.array(answer, dtype=np.float64).reshape(len(answer), 2)
    except (TypeError, ValueError, OverflowError):
        return Wrong(f"planned_path() returned {answer!r:.60} instead of a list of (x, y)")
    return points if (np.abs(points) <= FARTHEST_M).all() else Wrong("planned_path() returned an impossible position")


def _as_point(point: Floats) -> Point:
    """Round a point to millimetres, to save airtime."""
    return round(float(point[0]), 3), round(float(point[1]), 3)
