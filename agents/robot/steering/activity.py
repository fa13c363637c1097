"""The state machine that says whether a robot makes progress.

``state`` reports this *activity* to leader and operators.

=========  ===========================================================================================
resting    the robot stands, and has no path left that is worth driving
driving    the robot is told to move
waiting    the robot has a path left, but a limit, a link or a teammate keeps it from moving
blocked    the robot has made no progress for :data:`BLOCKED_S`
stuck      the robot has made little of the commanded motion, or an obstacle blocks it. Others take over
=========  ===========================================================================================

A blocked robot is also stalled if it has long had no reason to wait. It keeps its task, and the operator is told.
"""

from __future__ import annotations

import math
from typing import Final, Literal, TypeAlias

from agents.robot.steering.commander import Command
from agents.robot.steering.jam_detector import JamWatch
from agents.robot.steering.pilot import Manoeuvre
from planning.guard.body import Body
from protocol.messages import Point

Activity: TypeAlias = Literal["resting", "driving", "waiting", "blocked", "stuck"]

NO_PATH_LEFT_M: Final = 0.15
"""A robot with at most this length of path left has arrived."""

PROGRESS_M: Final = 0.3
"""Distance that counts as progress, beyond the error of the pose. A goal that moves farther counts as a new goal."""

BLOCKED_S: Final = 3.0
"""A robot is blocked if it has made no progress for this long."""

STALLED_S: Final = 7.0
"""Time without progress after which a robot is stalled. The timer runs up while the robot has no reason to wait, and
down while it has a reason. The time to drive three times the progress distance is added, because a robot may drive that
far when its goal changes."""

REASONS: Final = frozenset({"lease", "operator", "person", "stairs"})
"""The limits of the guard (the collision monitor) that are a good reason to wait, for any length of time."""

STANDING_SHARE: Final = 0.02
"""A robot whose command is below this share of its top speed does not count as driving."""

IMPATIENCE_S: Final = 1.0
"""While a robot is blocked and keeps its goal, :meth:`ActivityWatch.haste` rises by 1 in this time."""

MOST_HASTE: Final = 12.0
"""Upper bound of :meth:`ActivityWatch.haste`."""


class ActivityWatch:
    """Determines the activity of one robot from its poses and commands.

    Args:
        body: the robot's body, with its stated limits.
        pose_error_m: greatest error of the robot's pose.
    """

    def __init__(self, body: Body, pose_error_m: float) -> None:
        self.activity: Activity = "resting"
        self.is_stalled = False
        self._body = body
        self._jams = JamWatch(body, pose_error_m)
        self._far_m = min(PROGRESS_M, 0.3 * body.top_m_s * BLOCKED_S) + pose_error_m
        self._patience_s = STALLED_S + 3.0 * self._far_m / body.top_m_s
        self._place: Point = (math.inf, math.inf)
        self._since_s = self._noted_s = self._goal_s = 0.0
        """When the robot last made progress or rested, when :meth:`note` last ran, and when the goal last changed."""
        self._idle_s = 0.0
        """The time that counts towards :data:`STALLED_S`."""
        self._scan_s = 0.0
        """For how long the scanner has kept the robot standing since its last progress."""
        self._goal: Point | None = None

    def haste(self, now_s: float) -> float:
        """The factor, at least 1, on the robot's cost of progress. It rises while the robot is blocked.

        Without this factor, a robot that has to break a link to reach its goal would never go.
        """
        held_s = now_s - max(self._since_s, self._goal_s) - BLOCKED_S
        return min(1.0 + max(held_s, 0.0) / IMPATIENCE_S, MOST_HASTE)

    def note(
        self,
        position: Point,
        heading_rad: float | None,
        goal: Point | None,
        command: Command,
        manoeuvre: Manoeuvre,
        holder: str | None,
        now_s: float,
        *,
        is_unanswered: bool = False,
    ) -> None:
        """Update the activity with one control period.

        ``goal`` is None for a robot that is told to hold, and for an escort. ``holder`` is the teammate whose reserved
        area the robot waits for. ``is_unanswered`` says that the guard has long held the robot back, because its poses
        do not show the commanded motion.
        """
        if goal is None or self._goal is None or math.dist(goal, self._goal) > PROGRESS_M:
            self._goal = goal
            self._goal_s = now_s

        passed_s = min(now_s - self._noted_s, self._body.lasts_s)
        self._noted_s = now_s
        drives = math.hypot(*command.drive.velocity) > STANDING_SHARE * self._body.top_m_s
        is_jammed = self._jams.note(position, heading_rad, command.drive, now_s) or is_unanswered

        # Count the time for which the scanner blocks the robot, and the time without a reason to wait.
        self._scan_s += passed_s * (command.limit == "scan" and not (drives or command.yields_to_passer_by))
        may_wait = (
            manoeuvre.left_m <= self._far_m or holder is not None or _has_reason(command, manoeuvre, drives=drives)
        )
        self._idle_s = max(self._idle_s - passed_s, 0.0) if may_wait else min(self._idle_s + passed_s, self._patience_s)

        # Resting or progress restarts these counts. A pilot may choose to stay a little short of its goal.
        is_there = manoeuvre.left_m <= (self._far_m if manoeuvre.intention is None else NO_PATH_LEFT_M)
        if rests := is_there and not drives:
            self._jams.forget()
        if rests or math.dist(position, self._place) > self._far_m:
            self._place = position
            self._since_s = now_s
            self._scan_s = 0.0
            self._idle_s = 0.0
        self.is_stalled = self._idle_s >= self._patience_s * (0.5 if self.is_stalled else 1.0)

        if (is_jammed and not rests) or self._scan_s >= BLOCKED_S:
            self.activity = "stuck"
        elif now_s >= self._since_s + BLOCKED_S:
            self.activity = "blocked"
        elif drives:
            self.activity = "driving"
        else:
            self.activity = "resting" if is_there else "waiting"


def _has_reason(command: Command, manoeuvre: Manoeuvre, *, drives: bool) -> bool:
    """Whether a robot waits for a good reason: for a limit in :data:`REASONS`, for somebody, or to keep a link.

    The pilot (the local planner) may hold back for others. That does not count while another limit stops the robot.
    """
    if command.limit in REASONS or command.yields_to_passer_by or manoeuvre.waits_for is not None:
        return True
    return manoeuvre.defers and (drives or not command.limit)
