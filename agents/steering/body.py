"""What a robot knows of its own body: how it moves, how much room it needs, and what its last commands will do."""

from __future__ import annotations

import math
from collections import deque
from dataclasses import dataclass
from typing import Final, Literal

from agents.briefing import Rates, RobotTraits
from agents.hardware.wheel_limits import BUILT_IN_LIMITS, WheelLimits
from planning.steering.rollouts import BodyState, Dynamics, advance
from planning.world.door_radii import DoorRadii
from protocol.messages import Point

REVERSE: Final = 0.4
"""A robot that is told velocities reverses at up to this share of its speed."""

LASTS_PERIODS: Final = 1.3
"""A velocity is obeyed for so many control periods. The robot has to be able to stop after that."""

PATH_PERIODS: Final = 2.0
"""A path is obeyed for this many control periods, since it may pass through another process."""

USUAL_DELAY: Final = 0.8
"""A command usually takes effect after this share of the longest delay."""

KEEPS_PATH_S: Final = 0.6
"""A robot whose driver takes paths claims ground for so much longer, so that the driver can keep each for a while."""

PATH_SLACK_M: Final = 0.02
"""Paths may come so much nearer to walls than routes do, or none would be found through the narrowest door."""

LEAST_SPARE_M: Final = 0.03
"""Even an exact robot holds so much more ground than its disc."""

CRAWL_M_S: Final = 0.4
"""Greatest speed in a narrow door. Up to this speed a robot on wheels keeps within 0.05 m of its path."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SteeredBody:
    """One robot's body. Distances are metres from its centre as its pose has it."""

    takes: Literal["velocities", "paths", "steps"]
    """What its driver is told: speed and turning rate, a path, or the straight steps of an ideal disc."""
    dynamics: Dynamics
    wheels: WheelLimits = BUILT_IN_LIMITS
    late_s: float
    """Longest time until a command takes effect."""
    usual_s: float
    """The usual time until then."""
    lasts_s: float
    """Time for which a command is obeyed unless another one follows."""
    radius_m: float
    pose_error_m: float
    tracking_m: float
    """Greatest distance from a path that it follows."""
    clear_m: float
    """The distance from walls that routes keep."""
    wall_m: float
    """The distance from walls that its stopping track keeps."""
    door_m: float
    """The distance from walls at a crawl; ``wall_m`` for a robot without a door margin."""
    ground_m: float
    """The radius of the ground that it needs around each position of its stopping track."""

    @classmethod
    def of(
        cls, robot: RobotTraits, door_radii: DoorRadii, rates: Rates, wheels: WheelLimits | None = None
    ) -> SteeredBody:
        """The body of a robot in a team with these door radii. ``wheels`` is given if its driver takes velocities."""
        top_m_s, period_s, limits = robot.speed_m_s, 1.0 / rates.control_hz, wheels or BUILT_IN_LIMITS
        takes: Literal["velocities", "paths", "steps"] = "steps"
        gain_m_s2, late_s = math.inf, 0.0
        if robot.braking_s:
            brakes_s = max(2.0 * (robot.braking_s - robot.braking_m / top_m_s), 1e-3)
            takes, gain_m_s2 = "velocities" if wheels else "paths", top_m_s / brakes_s
            late_s = max(robot.braking_s - brakes_s, 0.0)
        usual_s = USUAL_DELAY * late_s
        if takes == "velocities":
            gain_m_s2, usual_s = min(gain_m_s2, limits.gain_m_s2), limits.latency_s or usual_s
        # A velocity begins at the robot's pose, so only half of the tracking error can build up until it stands.
        slack_m = 0.5 * robot.tracking_error_m
        wall_m = robot.clear_radius_m - (min(slack_m, PATH_SLACK_M) if takes == "paths" else slack_m)
        door_m = door_radii.least_m(robot.clear_radius_m)
        ground_m = robot.clear_radius_m if takes == "paths" else wall_m
        top_m_s, turning_rad_s = (
            limits.within_wheels(top_m_s, 0.0)[0],
            limits.within_wheels(0.0, limits.turning_rad_s)[1],
        )
        return cls(
            takes=takes,
            dynamics=(
                float(top_m_s), REVERSE * top_m_s * (takes == "velocities"), gain_m_s2, float(turning_rad_s),
                float(limits.turn_gain_rad_s2), period_s,
            ),
            wheels=limits,
            late_s=max(late_s, usual_s),
            usual_s=usual_s,
            lasts_s=(PATH_PERIODS if takes == "paths" else LASTS_PERIODS) * period_s,
            radius_m=robot.radius_m,
            pose_error_m=robot.pose_error_m,
            tracking_m=robot.tracking_error_m,
            clear_m=robot.clear_radius_m,
            wall_m=wall_m,
            door_m=min(wall_m, 0.5 * (door_m + robot.radius_m)) if door_m < robot.clear_radius_m else wall_m,
            ground_m=max(ground_m, robot.radius_m + LEAST_SPARE_M),
        )  # fmt: skip

    @property
    def top_m_s(self) -> float:
        """Its greatest speed."""
        return self.dynamics[0]

    @property
    def period_s(self) -> float:
        """The time between two of its commands."""
        return self.dynamics[5]

    @property
    def keeps_s(self) -> float:
        """The time for which its driver should be able to go on without a new path; 0 if it takes none."""
        return KEEPS_PATH_S if self.takes == "paths" else 0.0

    @property
    def stands_after_s(self) -> float:
        """Longest time from a command until the body stands, if no other follows."""
        return self.late_s + self.lasts_s + self.top_m_s / self.dynamics[2]

    def stopping_m(self, speed_m_s: float) -> float:
        """How far the body gets at most on one command of this speed."""
        return speed_m_s * (self.late_s + self.lasts_s + 0.5 * speed_m_s / self.dynamics[2])


class CommandLog:
    """Tells a body's speed from the commands that it was given, and where these will have taken it.

    Args:
        body: stands at first.
    """

    def __init__(self, body: SteeredBody) -> None:
        self._body = body
        self._command, self._until_s = (0.0, 0.0), -math.inf
        self._time_s, self._wheels = -math.inf, (0.0, 0.0)
        """What the wheels will do when a command of that time takes effect."""
        self._steps: deque[tuple[float, float, float, float]] = deque()
        """End, duration, mean speed and mean turning rate of the steps that the body may not have made yet."""

    def tell(self, speed_m_s: float, turning_rad_s: float, for_s: float, now_s: float) -> None:
        """Note a command."""
        self._live(now_s)
        self._command, self._until_s = (speed_m_s, turning_rad_s), now_s + for_s

    def rest_of_turn(self, now_s: float) -> tuple[float, float]:
        """The turning rate of the last command, and for how long that would still be obeyed."""
        return (self._command[1], self._until_s - now_s) if now_s < self._until_s else (0.0, 0.0)

    def bump(self) -> None:
        """Note that something has stopped the body."""
        self._wheels = 0.0, self._wheels[1]
        self._steps = deque((end_s, for_s, 0.0, turning) for end_s, for_s, _, turning in self._steps)

    def foresee(self, position: Point, heading_rad: float, now_s: float) -> BodyState:
        """The body's state when a command of now takes effect; metres and radians, map frame."""
        self._live(now_s)
        (x, y), since_s = position, now_s - self._body.usual_s
        while self._steps and self._steps[0][0] <= since_s:
            self._steps.popleft()
        for end_s, for_s, speed_m_s, turning_rad_s in self._steps:
            for_s = min(for_s, end_s - since_s)
            middle_rad = heading_rad + 0.5 * for_s * turning_rad_s
            x, y = x + for_s * speed_m_s * math.cos(middle_rad), y + for_s * speed_m_s * math.sin(middle_rad)
            heading_rad += for_s * turning_rad_s
        return x, y, heading_rad, *self._wheels

    def _live(self, now_s: float) -> None:
        time_s = max(self._time_s, now_s - 2.0 * self._body.stands_after_s)
        while time_s < now_s and (time_s < self._until_s or self._wheels != (0.0, 0.0)):
            obeys = time_s < self._until_s
            end_s = min(now_s, time_s + 0.05, self._until_s if obeys else math.inf)
            before, command = self._wheels, self._command if obeys else (0.0, 0.0)
            self._wheels = advance((0.0, 0.0, 0.0, *before), *command, end_s - time_s, self._body.dynamics)[3:]
            means = 0.5 * (before[0] + self._wheels[0]), 0.5 * (before[1] + self._wheels[1])
            self._steps.append((end_s, end_s - time_s, *means))
            time_s = end_s
        self._time_s = now_s
