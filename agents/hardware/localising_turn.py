"""Turns a robot on the spot if its pose is too uncertain for driving, so that its localiser gets new views.

AMCL improves its estimate only after a move. But a robot whose error exceeds ``pose_error_m`` is lost, and must not
drive. Turning does not move the robot's disc, and the other robots already keep clear of a lost robot.

The robot does not turn without a leader, under an operator's stop order, while it charges, or if its scanner shows that
it has no room (:mod:`agents.hardware.turning_room`).
"""

from __future__ import annotations

import math
from typing import Final

from agents.core.briefing import RobotTraits
from agents.core.scanned import Scanned
from agents.driver import Pose
from agents.hardware.checked_answers import Wrong, checked_pose
from agents.hardware.troubles import Troubles
from agents.hardware.turning_room import TurningRoom

TURNS_S: Final = 20.0
"""The longest time that a robot turns: a full turn and a half at 0.5 rad/s."""

SHORTEST_S: Final = 0.01
"""A remaining turning time below this value counts as zero. Because of rounding, it would never reach exactly zero."""

REGAINED: Final = 0.25
"""Seconds of turning that a robot regains with each second in which it knows its position."""

WELL_BELOW: Final = 0.8
"""A robot keeps turning until its error is below this share of ``pose_error_m``. If its error were only just below the
bound, the robot would be lost again after a few centimetres. Each such loss stops the team for a new plan."""

SETTLES_S: Final = 2.0
"""Longest time for which a robot keeps turning once its error is within ``pose_error_m``."""

NEW_ESTIMATE: Final = 1.5
"""If the error grows by this factor after the robot has given up, the localiser must have got a new initial pose. The
robot then turns again."""

SCAN_S: Final = 1.0
"""Greatest age of a scan that still proves that the robot has room to turn."""


class LocalisingTurn:
    """Decides when a robot turns, and reports why it does or does not.

    Args:
        robot: has the size and the bound on errors of the pose.
        name: the robot's name.
        troubles: receives the reports.
    """

    def __init__(self, robot: RobotTraits, name: str, troubles: Troubles) -> None:
        self.is_unsure = False
        """Whether the last answer was a pose with too large an error."""
        self.settles = False
        """Whether the pose is good enough, but the robot keeps turning to improve it."""
        self._name = name
        self._troubles = troubles
        self._bound_m = robot.pose_error_m
        self._room = TurningRoom(robot)
        self._error_m = math.inf
        self._now_s = -math.inf
        self._left_s = TURNS_S
        self._good_s = math.inf
        self._turns_until_s = -math.inf
        self._has_scanner = robot.scanner
        self._scanned_s = -math.inf
        self._first_scan_s = math.inf
        """The time by which the first scan should have come. That scan may show that the pose is good."""
        self._failure: tuple[str, float] | None = None
        """Why the robot has given up, and its pose error at that time."""

    @property
    def awaits_scan(self) -> bool:
        """Whether the robot still waits for its first scan. That scan may show that the pose is good."""
        return self._has_scanner and self._scanned_s == -math.inf and self._now_s < self._first_scan_s

    def see(self, estimate: Pose | Wrong, scan: Scanned | Wrong | None, now_s: float, *, has_scanner: bool) -> None:
        """Take in the pose and the new scan of a poll, and whether the driver has shown that it has a scanner."""
        passed_s = now_s - self._now_s
        self._left_s -= max(0.0, min(now_s, self._turns_until_s) - self._now_s) if math.isfinite(passed_s) else 0.0
        has_turned = self._turns_until_s > self._now_s
        self._now_s = now_s
        self._has_scanner = self._has_scanner or has_scanner
        self.is_unsure = self.settles = False
        if isinstance(estimate, Wrong):
            return

        self._error_m = estimate.error_m
        self._first_scan_s = min(self._first_scan_s, now_s + SCAN_S)
        self.is_unsure = isinstance(checked_pose(estimate, self._bound_m), Wrong)
        self._good_s = math.inf if self.is_unsure else min(self._good_s, now_s)
        if has_turned and not self.is_unsure and self._left_s >= SHORTEST_S:
            self.settles = self._error_m > WELL_BELOW * self._bound_m and now_s < self._good_s + SETTLES_S

        if not (self.is_unsure or self.settles):
            self._left_s = min(TURNS_S, self._left_s + REGAINED * passed_s)
            self._failure = None
            self._turns_until_s = -math.inf
            for subject in ("turn", "no turn"):
                self._troubles.judge(subject, "", now_s)
            return

        if self._failure is not None and self._error_m > NEW_ESTIMATE * self._failure[1]:
            self._left_s = TURNS_S
            self._failure = None
        place = estimate.x_m, estimate.y_m
        if isinstance(scan, Scanned):
            self._scanned_s = now_s
            self._room.see(scan, place, now_s)

    def grant(self, for_s: float, *, charging: bool, blocked: bool) -> float:
        """Return for how long the robot turns now; zero if it stands.

        Args:
            for_s: the time for which its peer allows turning; zero: not at all.
            charging: whether the robot is on its charger.
            blocked: whether its driver reports that something stops it.
        """
        self._turns_until_s = -math.inf
        if not (self.is_unsure or self.settles):
            return 0.0

        if self._left_s < SHORTEST_S:
            left = f"an error of {self._error_m:.2f} m" if math.isfinite(self._error_m) else "a pose that cannot be"
            self.give_up(f"turning on the spot has left {left}")
        if self._failure is not None:
            remedy = "give its localiser the pose anew, drive it a little by hand, or raise robots.pose_error_m"
            self._troubles.judge("turn", f"{self._failure[0]}; {remedy}", self._now_s)
            return 0.0

        if for_s <= 0.0 or self.awaits_scan:
            return 0.0
        hindrances = {
            "while it charges; take it off its charger": charging,
            "while it is blocked": blocked,
            "while its scanner is silent": self._has_scanner and self._now_s > self._scanned_s + SCAN_S,
            self._room.hindrance: bool(self._room.hindrance),
        }
        if why := next((text for text, holds in hindrances.items() if holds), ""):
            self._troubles.judge("no turn", f"{self._name} does not turn to improve its pose {why}", self._now_s)
            return 0.0

        self._troubles.judge("turn", f"{self._name} turns on the spot to improve its pose", self._now_s)
        for_s = min(for_s, self._left_s)
        self._turns_until_s = self._now_s + for_s
        return for_s

    def give_up(self, why: str) -> None:
        """End the turning, until the robot knows its position or gets a new initial pose."""
        self._failure = self._failure or (why, self._error_m)
