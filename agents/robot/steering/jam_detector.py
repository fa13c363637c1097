"""Detects jammed wheels, by comparing a robot with a model that has the stated dynamics and gets the same commands.

The comparison uses the farthest distance and the widest turn that the model has reached. Comparing the present poses
would give false alarms. A body that oscillates may be back at its start while the model is not, just because its
latency differs a little from the model's.
"""

from __future__ import annotations

import cmath
import math
from collections import deque
from dataclasses import dataclass, field
from typing import Final

from agents.core.role import Drive
from agents.core.wheel_limits import WheelLimits
from planning.guard.body import Body, next_speed
from protocol.messages import Point

STUCK_SHARE = 0.3
"""A body is behind the model if it has made less than this share of the model's motion."""

STUCK_S = 2.0
"""Least time for which a body has to be told to move before it can count as jammed."""

JUDGED_M = 0.1
"""Distances below this value plus the pose error are too small to compare with the model."""

JUDGED_RAD = 0.5
"""Turns below this angle are too small to compare with the model."""

LAG_S: Final = 0.8
"""A body counts as jammed only after it has been behind the model for this long. It may just obey later than usual."""

TURNS_RAD_S: Final = 0.5
"""Least turning rate that is assumed for a driver that accepts paths as commands. Such a driver may first turn towards
its path, by half a circle at most. The time for that turn is added to ``STUCK_S``."""

_STAND: Final = Drive((0.0, 0.0), math.inf)


class _Model:
    """A body that obeys with the usual latency, within the stated speeds and accelerations."""

    def __init__(self, body: Body) -> None:
        self._body = body
        self._wheels = WheelLimits(wheel_m_s=body.dynamics.wheel_m_s, axle_m=body.dynamics.axle_m or None)
        self._commands = deque([(0.0, _STAND)])
        """The command in force and the later ones, each with the time at which it takes effect."""
        self._speed_m_s = self._turning_rad_s = 0.0

    def tell(self, drive: Drive, now_s: float) -> None:
        self._commands.append((now_s + self._body.usual_s, drive))

    def advance(self, from_s: float, until_s: float, heading_rad: float | None) -> tuple[complex, float]:
        """The model's displacement (complex metres, map frame) and its turn (radians) between two times.

        If the body accepts velocities as commands and ``heading_rad`` is known, the model drives along that heading, so
        that its direction cannot drift from the robot's. Otherwise the model drives in the commanded direction.
        """
        commands = self._commands
        step = 0j
        turn_rad = 0.0
        while from_s < until_s:
            # Find the command in force, and the time until which it stays in force.
            while len(commands) > 1 and commands[1][0] <= from_s:
                commands.popleft()
            begins_s, drive = commands[0]
            to_s = min(commands[1][0], until_s) if len(commands) > 1 else until_s
            if from_s < (ends_s := begins_s + drive.for_s):
                to_s = min(to_s, ends_s)
            else:
                drive = _STAND

            self._obey(drive, to_s - from_s)
            if self._body.takes == "velocities" and heading_rad is not None:
                step += cmath.rect(self._speed_m_s * (to_s - from_s), heading_rad)
            elif velocity := complex(*drive.velocity):
                step += abs(self._speed_m_s) * (to_s - from_s) * velocity / abs(velocity)
            turn_rad = turn_rad + self._turning_rad_s * (to_s - from_s)
            from_s = to_s
        return step, turn_rad

    def _obey(self, drive: Drive, for_s: float) -> None:
        dynamics = self._body.dynamics
        speed_m_s, turning_rad_s = drive.wheels or (math.hypot(*drive.velocity), 0.0)
        speed_m_s = max(-self._body.most_reverse_m_s, min(speed_m_s, dynamics.top_m_s))
        speed_m_s, turning_rad_s = self._wheels.within_wheels(speed_m_s, _within(turning_rad_s, dynamics.turning_rad_s))
        if dynamics.gain_m_s2 < math.inf:
            speed_m_s = next_speed(self._speed_m_s, speed_m_s, dynamics.gain_m_s2, dynamics.brake_m_s2, for_s)
        self._speed_m_s = speed_m_s
        self._turning_rad_s += _within(turning_rad_s - self._turning_rad_s, dynamics.turn_gain_rad_s2 * for_s)


@dataclass(slots=True)
class _Sweep:
    """The range of a body's past headings. The fields are the angles from its present heading to both ends."""

    left_rad: float = 0.0
    right_rad: float = 0.0

    def turn(self, by_rad: float) -> float:
        """Add a turn, and return the whole angle that has been swept."""
        self.left_rad = max(self.left_rad - by_rad, 0.0)
        self.right_rad = max(self.right_rad + by_rad, 0.0)
        return self.left_rad + self.right_rad


@dataclass(slots=True)
class _Trial:
    """What model and body have done since the body last showed that it drives."""

    place: Point
    step: complex = 0j
    """The sum of the model's displacements."""
    farthest_m: float = 0.0
    """The greatest length that ``step`` has had."""
    model_sweep: _Sweep = field(default_factory=_Sweep)
    body_sweep: _Sweep = field(default_factory=_Sweep)
    told_s: float = 0.0
    """For how long the body was told to move."""
    behind_s: float = 0.0
    """For how long the body has been behind the model."""


class JamWatch:
    """Detects a jam of one body, whose pose is off by ``pose_error_m`` at most."""

    def __init__(self, body: Body, pose_error_m: float) -> None:
        self._model = _Model(body)
        self._pose_error_m = pose_error_m
        self._trial: _Trial | None = None
        self._last: tuple[Drive, float | None, float] | None = None
        """The command, the heading and the time of the last period."""

    def forget(self) -> None:
        """Judge the body afresh from the next period on."""
        self._trial = None

    def note(self, position: Point, heading_rad: float | None, drive: Drive, now_s: float) -> bool:
        """Take the pose and the new command of one control period, and return whether the body is jammed."""
        told, before_rad, before_s = self._last or (_STAND, None, now_s)
        step, turn_rad = self._model.advance(before_s, now_s, heading_rad)
        self._model.tell(drive, now_s)
        self._last = (drive, heading_rad, now_s)
        passed_s = min(now_s - before_s, told.for_s)

        # Compare the distances. A body that has driven far enough starts a new trial.
        trial = self._trial = self._trial or _Trial(position)
        trial.step += step
        trial.farthest_m = max(trial.farthest_m, abs(trial.step))
        due_m = STUCK_SHARE * trial.farthest_m
        moved_m = math.dist(position, trial.place)
        # The speed that is sent with a path is only an upper limit, and the driver may go much slower in a bend.
        # So in a bend any measurable distance counts as far enough.
        is_in_bend = bool(told.way) and trial.body_sweep.turn(0.0) >= JUDGED_RAD
        if moved_m >= max(0.0 if is_in_bend else due_m, JUDGED_M + self._pose_error_m):
            self._trial = _Trial(position)
            return False

        # Compare the turns.
        due_rad = swept_rad = 0.0
        if heading_rad is not None and before_rad is not None:
            due_rad = STUCK_SHARE * trial.model_sweep.turn(turn_rad)
            swept_rad = trial.body_sweep.turn(math.remainder(heading_rad - before_rad, math.tau))
        if told.wheels and swept_rad >= max(due_rad, JUDGED_RAD):
            # The body has turned as commanded. Measure both angles anew, or this turn would hide a later jam.
            trial.model_sweep, trial.body_sweep = _Sweep(), _Sweep()

        lacks_distance = due_m > max(moved_m, JUDGED_M) + self._pose_error_m
        lacks_turn = due_rad > max(swept_rad, JUDGED_RAD)
        is_behind = lacks_distance or lacks_turn
        trial.behind_s = trial.behind_s + passed_s if is_behind else 0.0
        trial.told_s += passed_s * any(told.wheels or told.velocity)
        turns_s = 0.0 if told.wheels else min(swept_rad, math.pi) / TURNS_RAD_S
        return trial.told_s >= STUCK_S + turns_s and trial.behind_s >= LAG_S


def _within(value: float, bound: float) -> float:
    return max(-bound, min(value, bound))
