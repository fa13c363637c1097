"""Estimates how a robot's body moves, from its poses and its commands. The faster of the two motions counts.

Two poses give a speed that is noisy and late. So the poses are compared with a body that obeys its commands as the
scenario says (:mod:`agents.robot.perception.command_log`). Where the poses show more motion than that body, beyond
their error, the excess counts. Where they show less, the body may be stuck or slipping, and may grip again at any
moment. Or the poses are late (:mod:`agents.robot.perception.odometry_check`).
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final, NamedTuple

from agents.robot.perception.body import SteeredBody
from agents.robot.perception.brake_check import BrakeCheck
from agents.robot.perception.command_log import CommandLog
from agents.robot.perception.odometry_check import OdometryCheck
from planning.guard.body import BodyState
from planning.guard.scene import Motion
from planning.space import ONE_FLOOR, Space
from protocol.messages import Point

SPEED_WINDOW_S: Final = 0.35
"""Least time between the two poses from which the speed is measured."""

ROUNDING_M: Final = 0.02
"""Measured and commanded travel may differ by the pose error plus this distance. No body obeys with exactly the usual
delay."""


class _Step(NamedTuple):
    """The move from one pose to the next: metres along the heading, and to the left of it."""

    from_s: float
    forth_m: float
    left_m: float
    told_m: float
    """The travel along the heading that the commands explain."""


class MotionWatch:
    """Follows the poses and the commands of one robot.

    Args:
        body: the robot's body, as the scenario and the driver state it. It stands still at first.
        space: the floor or the building in which the positions lie.
    """

    def __init__(self, body: SteeredBody, space: Space = ONE_FLOOR) -> None:
        self._space = space
        self.body = self._stated = body
        """The body as measured: its brakes may be weaker than stated."""
        self.log = CommandLog(body)
        """The log of commands. The caller has to enter every command in it."""
        self.odometry = OdometryCheck(self.log)
        self._brakes = BrakeCheck(self.log, self._space)
        self._last: tuple[Point, float, float] | None = None
        """Position, heading and time of the last pose."""
        self._steps: deque[_Step] = deque()
        self._rolls_m = 0.0
        """While the robot has no pose: how far it may have rolled from its last pose."""

    @property
    def brakes_badly(self) -> bool:
        """Whether the body has braked worse than stated."""
        return self.body is not self._stated

    def restate(self, body: SteeredBody) -> None:
        """Replace the body by one whose commands have another duration. Brakes that were found weak stay weak."""
        self.body = self.log.body = body.braking_at(self.body.dynamics.brake_m_s2) if self.brakes_badly else body
        self._stated = body

    def miss(self, position: Point, now_s: float) -> Motion:
        """Take a control period without a pose, given the last position. The next pose may be anywhere."""
        self._last, self._brakes = None, BrakeCheck(self.log, self._space)
        self._steps.clear()
        self.odometry.miss(now_s)
        speed_m_s = self._fastest_m_s(now_s - self.body.period_s)
        self._rolls_m = max(self._rolls_m, self.body.stopping_m(speed_m_s))
        return Motion(BodyState(*position, 0.0, speed_m_s, 0.0), speed_m_s, astray_m=self._rolls_m)

    def see(self, pose: Point, heading_rad: float, now_s: float, shift: Point = (0.0, 0.0)) -> Motion:
        """Take the pose of a control period: metres and radians, map frame.

        ``shift`` is what matching a scan adds to the position. Its changes from scan to scan do not count as motion.
        """
        position = (pose[0] + shift[0], pose[1] + shift[1])
        self._rolls_m = 0.0
        if self.body.takes == "steps":  # an ideal disc has no inertia
            return Motion(BodyState(*position, heading_rad, 0.0, 0.0))

        if self.odometry.trusted_m_s < math.inf:  # motion that arrives late would look like a slide
            self._brakes = BrakeCheck(self.log, self._space)
        elif (brake_m_s2 := self._brakes.see(pose, now_s)) is not None:
            self.body = self.log.body = self._stated.braking_at(brake_m_s2)

        # Compare the travel that the latest poses show with the commanded travel.
        self._note_step(pose, heading_rad, now_s)
        forth_m = left_m = told_m = 0.0
        for step in self._steps:
            forth_m += step.forth_m
            left_m += step.left_m
            told_m += step.told_m
        over_s = now_s - self._steps[0].from_s if self._steps else math.inf
        error_m = self.body.pose_error_m + ROUNDING_M
        if self.body.takes == "paths":
            more_m = math.hypot(forth_m, left_m) - told_m
            return self._on_path(position, heading_rad, more_m / over_s if more_m > error_m else 0.0, now_s)

        # Add the motion that the commands do not explain to the state that they predict.
        state = self.log.foresee(position, heading_rad, now_s)
        more_m_s = 0.0
        opposes_commands = forth_m * told_m < 0.0 and abs(forth_m) > error_m
        exceeds_commands = abs(forth_m) > abs(told_m) + error_m and forth_m * state.speed_m_s >= 0.0
        if opposes_commands:
            more_m_s = forth_m / over_s - state.speed_m_s
        elif exceeds_commands:
            more_m_s = (forth_m - told_m) / over_s

        sideways_m_s = left_m / over_s if abs(left_m) > error_m else 0.0
        if more_m_s or sideways_m_s:
            slid = self.body.usual_s * complex(more_m_s, sideways_m_s) * complex(*_unit(heading_rad))
            x = state.x_m + slid.real
            y = state.y_m + slid.imag
            speed_m_s = state.speed_m_s + more_m_s
            state = state._replace(x_m=x, y_m=y, speed_m_s=speed_m_s)
        return Motion(
            state, abs(state.speed_m_s), sideways_m_s, self._astray_m(state, now_s), self.odometry.trusted_m_s
        )

    def _astray_m(self, state: BodyState, now_s: float) -> float:
        """How far beyond its margin the body may stray from its braking path, because its delay is uncertain.

        If a turn ends sooner or later than usual, the body has another heading along the whole braking path.
        """
        if not (body := self.body).unsure_s:
            return 0.0
        off_rad = body.unsure_s * self.log.turnings_rad_s(now_s - body.late_s - body.lasts_s)
        speed_m_s = min(abs(state.speed_m_s) + body.dynamics.gain_m_s2 * body.lasts_s, body.top_m_s)
        return max(off_rad * body.stopping_m(speed_m_s) - 0.5 * body.tracking_m, 0.0)

    def _on_path(self, position: Point, heading_rad: float, more_m_s: float, now_s: float) -> Motion:
        body = self.body
        fastest_m_s, then_m_s = (self._fastest_m_s(time_s) + more_m_s for time_s in (now_s, now_s + body.late_s))
        return Motion(BodyState(*position, heading_rad, then_m_s, 0.0), fastest_m_s)

    def _fastest_m_s(self, time_s: float) -> float:
        return self.log.fastest_m_s(time_s, self.body.dynamics.brake_m_s2, self.body.late_s)

    def _note_step(self, position: Point, heading_rad: float, now_s: float) -> None:
        last = self._last
        self._last = (position, heading_rad, now_s)
        steps = self._steps
        if last is None or now_s <= last[2]:
            return

        x, y = self._space.project(last[0], position)
        from_s = last[2]
        turn_rad = math.remainder(heading_rad - last[1], math.tau)
        if self.body.takes == "paths":  # its heading may be unknown
            u = 1.0
            v = 0.0
            told_m = self.log.farthest_m(from_s, now_s)
        else:
            u, v = _unit(last[1] + 0.5 * turn_rad)
            told_m = self.log.driven_m(from_s, now_s)

        dx = position[0] - x
        dy = position[1] - y
        steps.append(_Step(from_s, dx * u + dy * v, dy * u - dx * v, told_m))
        if self.body.may_lag:
            self.odometry.see(steps[-1].forth_m, turn_rad, now_s)
        while len(steps) > 1 and steps[1].from_s <= now_s - SPEED_WINDOW_S:
            steps.popleft()


def _unit(heading_rad: float) -> Point:
    return math.cos(heading_rad), math.sin(heading_rad)
