"""The one state machine of a robot's being held up. ``state`` tells its activity to the leader and to operators.

=========  ===========================================================================================
resting    it wishes to stand, and has no way left
driving    it gets on
waiting    it has a way left, and a limit, a link or a teammate keeps it from moving
blocked    it has not got on for :data:`BLOCKED_S`
stuck      it has done little of what its wheels were told, or its scanner has blocked it. Others take over
=========  ===========================================================================================

A blocked robot is also *stalled* if it has long had no reason to wait. It keeps its task, and the operator is told.
"""

from __future__ import annotations

import math
from typing import Final, Literal, TypeAlias

from agents.steering.commander import Command
from agents.steering.jam_watch import JamWatch
from agents.steering.pilot import Manoeuvre
from planning.guard.body import Body
from protocol.messages import Point

Activity: TypeAlias = Literal["resting", "driving", "waiting", "blocked", "stuck"]

NO_PATH_LEFT_M: Final = 0.15
"""A robot with no more way left is where it should be."""

GOT_ON_M: Final = 0.3
BLOCKED_S: Final = 3.0
"""A robot is blocked if it has not got so far, beyond the error of its pose, in so long a time."""

STALLED_S: Final = 7.0
"""A robot is stalled once it has been at one place for so much longer without a reason to wait than with one. It also
gets the time to drive to the edge of that place and back across it, as when its goal changes."""

REASONS: Final = frozenset({"lease", "operator", "person", "stairs"})
"""The limits for which a robot may wait however long."""

STANDS: Final = 0.02
"""A robot that is told less than this share of its greatest speed does not count as driving."""

IMPATIENCE_S: Final = 1.0
"""With each such time for which a robot is blocked on its way to the same goal, its progress counts once more."""

MOST_HASTE: Final = 12.0


class ActivityWatch:
    """Follows one robot.

    Args:
        body: as it is stated.
        pose_error_m: greatest error of its pose.
    """

    def __init__(self, body: Body, pose_error_m: float) -> None:
        self.activity: Activity = "resting"
        self.is_stalled = False
        self._body = body
        self._jams = JamWatch(body, pose_error_m)
        self._far_m = min(GOT_ON_M, 0.3 * body.top_m_s * BLOCKED_S) + pose_error_m
        self._patience_s = STALLED_S + 3.0 * self._far_m / body.top_m_s
        self._place: Point = (math.inf, math.inf)
        self._since_s = self._noted_s = self._goal_s = 0.0
        """When it was last at another place or had no way left, when it was last watched, and when its goal was new."""
        self._idle_s = 0.0
        """The time that counts towards :data:`STALLED_S`."""
        self._scan_s = 0.0
        """For how long its scanner has kept it standing since it was last at another place."""
        self._goal: Point | None = None

    def haste(self, now_s: float) -> float:
        """How much more than usual the robot's progress counts. Else one whose goal needs a break would never go."""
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
        """Take one control period.

        ``goal`` is None for a robot that holds, or escorts. ``holder`` is the teammate for whose ground it waits.
        ``is_unanswered`` says that the guard has long held the robot back, because its poses lack its motion.
        """
        if goal is None or self._goal is None or math.dist(goal, self._goal) > GOT_ON_M:
            self._goal = goal
            self._goal_s = now_s
        passed_s = min(now_s - self._noted_s, self._body.lasts_s)
        self._noted_s = now_s
        drives = math.hypot(*command.drive.velocity) > STANDS * self._body.top_m_s
        is_jammed = self._jams.note(position, heading_rad, command.drive, now_s) or is_unanswered
        self._scan_s += passed_s * (command.limit == "scan" and not (drives or command.yields_to_passer_by))
        may_wait = (
            manoeuvre.left_m <= self._far_m or holder is not None or _has_reason(command, manoeuvre, drives=drives)
        )
        self._idle_s = max(self._idle_s - passed_s, 0.0) if may_wait else min(self._idle_s + passed_s, self._patience_s)
        is_there = manoeuvre.left_m <= NO_PATH_LEFT_M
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
        else:
            self.activity = "driving" if drives else "resting" if is_there else "waiting"


def _has_reason(command: Command, manoeuvre: Manoeuvre, *, drives: bool) -> bool:
    """Whether a robot waits for somebody, or keeps a link. Its wish does not count while another limit stops it."""
    if command.limit in REASONS or command.yields_to_passer_by or manoeuvre.waits_for is not None:
        return True
    return manoeuvre.defers and (drives or not command.limit)
