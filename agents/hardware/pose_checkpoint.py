"""Passes only plausible poses: a body does not jump, and its pose error stays within the mission's bound.

A single bad pose is left out. If the pose jumps and then stays at the new position, the body has probably been carried.
The new pose is then accepted after a while.
"""

from __future__ import annotations

import math
from typing import Any, Final

from agents.core.briefing import RobotTraits
from agents.driver import Pose
from agents.hardware.checked_answers import Wrong, checked_pose
from protocol.messages import Point

FASTER: Final = 1.5
"""Factor by which a body may exceed its stated speed before its change of position counts as a jump."""

SLACK_M: Final = 0.1
"""Tolerance of the test for jumps. It is added to the errors of the two poses."""

STEADY_S: Final = 1.0
"""Time without another jump after which a body's new position is accepted."""


class PoseCheckpoint:
    """Rejects poses that jump, or whose error is larger than the mission allows.

    Args:
        robot: has the speed and the bound on errors of the pose.
    """

    def __init__(self, robot: RobotTraits) -> None:
        self._speed_m_s = FASTER * robot.speed_m_s
        self._error_m = robot.pose_error_m
        self.known_s = -math.inf
        """Time of the last accepted pose."""
        self._place: Point = (math.nan, math.nan)
        self._elsewhere: tuple[Point, float, float] | None = None
        """The position to which the body has jumped, the time of its last report there, and the time of the jump."""

    def check(self, answer: Any, at_s: float) -> Pose | Wrong:
        """Return the pose, or the fault of the answer.

        Args:
            answer: the result of :meth:`agents.driver.Driver.pose`.
            at_s: the time at which the driver was asked.
        """
        pose = checked_pose(answer, self._error_m)
        if isinstance(pose, Wrong):
            return pose

        place = pose.x_m, pose.y_m
        jump_m = math.dist(place, self._place)
        passed_s = at_s - self.known_s
        if jump_m > self._reach_m(passed_s):
            since_s = at_s
            if self._elsewhere is not None:
                jumped_to, reported_s, jumped_s = self._elsewhere
                if math.dist(place, jumped_to) <= self._reach_m(at_s - reported_s):
                    since_s = jumped_s
            self._elsewhere = place, at_s, since_s
            if at_s - since_s < STEADY_S:
                return Wrong(f"the pose jumped {jump_m:.2f} m in {passed_s:.2f} s")

        self._place = place
        self.known_s = at_s
        self._elsewhere = None
        return pose

    def _reach_m(self, passed_s: float) -> float:
        """Return the greatest plausible distance between two poses that are ``passed_s`` apart."""
        return self._speed_m_s * passed_s + 2.0 * self._error_m + SLACK_M
