"""The one state machine of a robot's being held up. ``state`` tells its activity to the leader and to operators.

=========  ===========================================================================================
resting    it wishes to stand, and has no way left
driving    it gets on
waiting    it has a way left, and a limit, a link or a teammate keeps it from moving
blocked    it has not got on for :data:`BLOCKED_S`
stuck      it has done little of what its wheels were told, or its scanner has blocked it. Others take over
=========  ===========================================================================================
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

from agents.role import Drive
from agents.steering.commander import Command
from protocol.messages import Point

Activity: TypeAlias = Literal["resting", "driving", "waiting", "blocked", "stuck"]

THERE_M: Final = 0.15
"""A robot with no more way left is where it should be."""

GOT_ON_M: Final = 0.3
BLOCKED_S: Final = 3.0
"""A robot is blocked if it has not got so far, beyond the error of its pose, in so long a time."""

STUCK_SHARE, STUCK_S = 0.3, 2.0
"""A robot is stuck if it has covered less than this share of what it was told, over at least so long a time."""

JUDGED_M, JUDGED_RAD = 0.1, 0.5
"""That share has to be at least so much beyond the error of its pose, or so large a turn."""

LAG_S: Final = 0.8
"""A robot has to be behind its commands for so long, because it obeys each of them late."""

STANDS: Final = 0.02
"""A robot that is told less than this share of its greatest speed does not count as driving."""

TURNS_RAD_S: Final = 0.5
"""A driver that takes paths may first turn towards its path, at this rate at least, and by half a circle at most."""

IMPATIENCE_S: Final = 1.0
"""With each such time for which a robot is blocked on its way to the same goal, its progress counts once more."""

MOST_HASTE: Final = 12.0


@dataclass(slots=True)
class _Trial:
    """What a robot was told and what it has done, since it last showed that its wheels obey."""

    place: Point
    told: complex = 0j
    """The sum of the steps that it was told; metres, map frame."""
    told_rad: float = 0.0
    turned_rad: float = 0.0
    told_s: float = 0.0
    """For how long it was told to move."""
    behind_s: float = 0.0
    """For how long it has done too little of that."""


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
        self._pose_error_m, self._command = pose_error_m, Drive((0.0, 0.0))
        self._stands_m_s = STANDS * speed_m_s
        self._trial: _Trial | None = None
        self._heading_rad: float | None = None
        self._scan_s = 0.0
        """For how long its scanner has kept it standing since it was last at another place."""
        self._goal: Point | None = None

    def haste(self, now_s: float) -> float:
        """How much more than usual the robot's progress counts. Else one whose goal needs a break would never go."""
        held_s = now_s - max(self._since_s, self._goal_s) - BLOCKED_S
        return min(1.0 + max(held_s, 0.0) / IMPATIENCE_S, MOST_HASTE)

    def note(
        self, position: Point, heading_rad: float | None, goal: Point | None, command: Command, left_m: float,
        now_s: float,
    ) -> None:  # fmt: skip
        """Take one control period with so much way left. ``goal`` is None for a robot that holds, or escorts."""
        if goal is None or self._goal is None or math.dist(goal, self._goal) > GOT_ON_M:
            self._goal, self._goal_s = goal, now_s
        passed_s = min(now_s - self._noted_s, self._command.for_s)
        drives = math.hypot(*command.drive.velocity) > self._stands_m_s
        has_failed = self._has_failed(position, heading_rad, passed_s)
        self._command, self._noted_s, self._heading_rad = command.drive, now_s, heading_rad
        self._scan_s += passed_s * (command.limit == "scan" and not (drives or command.yields_to_passer_by))
        is_there = left_m <= THERE_M
        if is_there and not drives:
            self._trial, has_failed = None, False
        if math.dist(position, self._place) > self._far_m or self._trial is None:
            self._place, self._since_s, self._scan_s = position, now_s, 0.0
        if has_failed or self._scan_s >= BLOCKED_S:
            self.activity = "stuck"
        elif now_s >= self._since_s + BLOCKED_S:
            self.activity = "blocked"
        else:
            self.activity = "driving" if drives else "resting" if is_there else "waiting"

    def _has_failed(self, position: Point, heading_rad: float | None, passed_s: float) -> bool:
        """Whether the body has done too little of what it was told, up to the last command."""
        trial = self._trial = self._trial or _Trial(position)
        velocity, wheels = complex(*self._command.velocity), self._command.wheels
        turning_rad_s = 0.0 if wheels is None else wheels[1]
        trial.told, trial.told_rad = trial.told + passed_s * velocity, trial.told_rad + passed_s * turning_rad_s
        trial.told_s += passed_s * bool(velocity or turning_rad_s)
        if heading_rad is not None and self._heading_rad is not None:
            trial.turned_rad += math.remainder(heading_rad - self._heading_rad, math.tau)
        due_m, due_rad = STUCK_SHARE * abs(trial.told), STUCK_SHARE * abs(trial.told_rad)
        moved_m = math.dist(position, trial.place)
        if moved_m >= max(due_m, JUDGED_M + self._pose_error_m):
            self._trial = _Trial(position)
            return False
        turns_s = min(abs(trial.turned_rad), math.pi) / TURNS_RAD_S if self._command.way else 0.0
        is_behind = due_m > max(moved_m, JUDGED_M) + self._pose_error_m
        is_behind |= due_rad > max(abs(trial.turned_rad), JUDGED_RAD)
        trial.behind_s = trial.behind_s + passed_s if is_behind else 0.0
        return trial.told_s >= STUCK_S + turns_s and trial.behind_s >= LAG_S
