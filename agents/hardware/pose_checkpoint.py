"""Lets through poses that can be: a body does not jump, and knows its place as well as its mission demands.

A single bad pose is left out. A body that stays where it has jumped to has been carried, and is believed after a while.
"""

from __future__ import annotations

import math
from typing import Any, Final

from agents.briefing import RobotTraits
from agents.driver import Pose
from agents.hardware.checked_answers import Wrong, checked_pose
from protocol.messages import Point

FASTER: Final = 1.5
"""A body may be this many times faster than the mission says before its change of position counts as a jump."""

SLACK_M: Final = 0.1
"""A body may move this much farther, besides the errors of two poses, before that counts as a jump."""

STEADY_S: Final = 1.0
"""Time without another jump after which a body is believed to be where it says."""


class PoseCheckpoint:
    """Rejects poses that jump, or whose error is larger than the mission allows.

    Args:
        robot: has the speed and the bound on errors of the pose.
    """

    def __init__(self, robot: RobotTraits) -> None:
        self._speed_m_s = FASTER * robot.speed_m_s
        self._error_m = robot.pose_error_m
        self.known_s = -math.inf
        """Time of the last pose that was believed."""
        self._place: Point = (math.nan, math.nan)
        self._elsewhere: tuple[Point, float, float] | None = None
        """Where the body has jumped to, when it last said so, and since when."""

    def check(self, answer: Any, at_s: float) -> Pose | Wrong:
        """The pose, or what is wrong with the answer.

        Args:
            answer: of :meth:`agents.driver.Driver.pose`.
            at_s: when it was asked.
        """
        pose = checked_pose(answer, self._error_m)
        if isinstance(pose, Wrong):
            return pose
        place = pose.x_m, pose.y_m
        jump_m = math.dist(place, self._place)
        passed_s = at_s - self.known_s
        if jump_m > self._reach_m(passed_s):
            since_s = at_s
            if self._elsewhere is not None and math.dist(place, self._elsewhere[0]) <= self._reach_m(
                at_s - self._elsewhere[1]
            ):
                since_s = self._elsewhere[2]
            self._elsewhere = place, at_s, since_s
            if at_s - since_s < STEADY_S:
                return Wrong(f"the pose jumped {jump_m:.2f} m in {passed_s:.2f} s")
        self._place = place
        self.known_s = at_s
        self._elsewhere = None
        return pose

    def _reach_m(self, passed_s: float) -> float:
        """How far two poses can be apart."""
        return self._speed_m_s * passed_s + 2.0 * self._error_m + SLACK_M
