"""The one state machine of a robot's being held up. ``state`` tells its activity to the leader and to operators.

=========  ===========================================================================================
resting    it wishes to stand, and has no way left
driving    it gets on
waiting    it has a way left, and a limit, a link or a teammate keeps it from moving
blocked    it has not got on for :data:`BLOCKED_S`
stuck      its wheels were told to drive, and it has hardly moved. The others drive round it
=========  ===========================================================================================
"""

from __future__ import annotations

import math
from typing import Final, Literal, TypeAlias

from agents.steering.pilot import Manoeuvre
from protocol.messages import Point

Activity: TypeAlias = Literal["resting", "driving", "waiting", "blocked", "stuck"]

THERE_M: Final = 0.15
"""A robot with no more way left is where it should be."""

GOT_ON_M: Final = 0.3
BLOCKED_S: Final = 3.0
"""A robot is blocked if it has not got so far, beyond the error of its pose, in so long a time."""

STUCK_SHARE: Final = 0.3
"""A robot is stuck if it has covered less than this share of what it was told, over at least the same time."""

IMPATIENCE_S: Final = 1.0
"""With each such time for which a robot is blocked on its way to the same goal, its progress counts once more."""

MOST_HASTE: Final = 12.0


class ActivityWatch:
    """Follows one robot.

    Args:
        pose_error_m: greatest error of its pose.
        speed_m_s: its greatest speed.
    """

    def __init__(self, pose_error_m: float, speed_m_s: float) -> None:
        self.activity: Activity = "resting"
        self._far_m = min(GOT_ON_M, 0.3 * speed_m_s * BLOCKED_S) + pose_error_m
        self._place: Point = (math.inf, math.inf)
        self._since_s = self._noted_s = self._goal_s = 0.0
        """When it was last at another place or had no way left, when it was last watched, and when its goal was new."""
        self._told_m = self._told_m_s = 0.0
        """How far it was told to drive since, less what it was told to reverse; and its last command."""
        self._goal: Point | None = None

    def haste(self, now_s: float) -> float:
        """How much more than usual the robot's progress counts. Else one whose goal needs a break would never go."""
        held_s = now_s - max(self._since_s, self._goal_s) - BLOCKED_S
        return min(1.0 + max(held_s, 0.0) / IMPATIENCE_S, MOST_HASTE)

    def note(self, position: Point, goal: Point | None, manoeuvre: Manoeuvre, now_s: float) -> None:
        """Take one control period. ``goal`` is None for a robot that holds, or follows a person."""
        if goal is None or self._goal is None or math.dist(goal, self._goal) > GOT_ON_M:
            self._goal, self._goal_s = goal, now_s
        command, speed_m_s = manoeuvre.command, math.hypot(*manoeuvre.command.velocity)
        self._told_m += self._told_m_s * min(now_s - self._noted_s, 0.5)
        self._told_m_s, self._noted_s = speed_m_s if command.wheels is None else command.wheels[0], now_s
        is_there = manoeuvre.left_m <= THERE_M
        if math.dist(position, self._place) > self._far_m or (is_there and not speed_m_s):
            self._place, self._since_s, self._told_m = position, now_s, 0.0
        if now_s < self._since_s + BLOCKED_S:
            self.activity = "driving" if speed_m_s else "resting" if is_there else "waiting"
        else:
            self.activity = "stuck" if STUCK_SHARE * abs(self._told_m) > self._far_m else "blocked"
