"""The true body of a robot in a hostile scene. No wall stops it, so the judge sees whatever it runs into."""

from __future__ import annotations

import cmath
import math
from collections import deque
from random import Random
from typing import Final

import shapely

from agents.core.role import Drive
from agents.core.wheel_limits import BUILT_IN_LIMITS, TICK_S
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.bodies.disc import DiscDriver
from agents.simulated.bodies.localisation import Localisation
from planning.plane import beside, step_m
from protocol.messages import Point
from tests.agents.robot.steering.simulated_drivers import Base, Omni
from tests.hostile.floors import Floor
from tests.hostile.scenes import Robot, is_within

JUMPS_FASTER: Final = 12.0
"""Poses jump this many times as often as those of the built-in robots: every second or two."""


class _Restless(Localisation):
    def pose(self, place: Point, now_s: float) -> Point:
        return super().pose(place, JUMPS_FASTER * now_s)


class TrueRobot:
    """Moves a driver, whose frame has no layers, over a floor. Positions are metres in the plane."""

    def __init__(self, robot: Robot, floor: Floor, seed: str, period_s: float) -> None:
        build = robot.build
        self._period_s = period_s
        self.place = robot.start
        self.velocity = 0j
        self.radius_m = build.robot_radius_m
        self._robot = robot
        self._floor = floor
        self._chance = Random(seed)
        self._now_s = 0.0
        self._errors = _Restless(seed, noise_m=build.pose_noise_m, jump_m=build.pose_jump_m, bound_m=build.pose_error_m)
        self._commands: deque[tuple[float, Drive]] = deque()
        self._lateness = self._chance.choice(((1.0, 1.0), (1.0, 1.0), (0.0, 0.0), (0.6, 1.0), (0.0, 1.0)))
        """Between which shares of the allowed delay its commands are late."""
        self.lost_s: list[float] = []
        """When a command to move has reached its driver together with the next one, and so has moved nothing."""
        self._at = 0j
        """Where the driver has the body. Its frame begins at the start."""
        self._driver: DiscDriver | DifferentialDriver | Base | Omni
        if robot.kind in ("omni", "sluggish"):
            self._driver = (Omni if robot.kind == "omni" else Base)(robot.name)
        else:
            kind = DiscDriver if robot.kind == "disc" else DifferentialDriver
            self._driver = kind((0.0, 0.0), build.robot_speed_m_s, None, self._errors, slip=build.slip, seed=seed)
        if robot.kind not in ("disc", "omni"):
            x, y = floor.head_for(robot.start, robot.goal, 0.3)
            heading_rad = math.atan2(y - robot.start[1], x - robot.start[0])
            setattr(self._driver, "heading_rad" if robot.kind == "sluggish" else "_heading_rad", heading_rad)
        self._driver.advance(0.0)
        self.wheels = self._driver.wheel_limits() if robot.kind == "sluggish" else None
        self.wheels = BUILT_IN_LIMITS if robot.kind == "velocities" else self.wheels

    @property
    def heading_rad(self) -> float | None:
        return getattr(self._driver, "heading_rad", None)

    def gap_m(self, point: Point) -> float:
        """From its outline to a point."""
        if not (footprint := self._robot.build.footprint):
            return step_m(self.place, point) - self.radius_m
        own = (complex(*point) - complex(*self.place)) * cmath.rect(1.0, -self.heading_rad)
        return shapely.Polygon(footprint).distance(shapely.Point(own.real, own.imag))

    def pose(self) -> Point:
        """Where its localisation takes it to be."""
        return self._errors.pose(self.place, self._now_s)

    def tell(self, drive: Drive) -> None:
        """Take a command, which reaches the driver after any delay that the robot's build allows."""
        late_s = self._robot.late_s * self._chance.uniform(*self._lateness)
        way = (complex(*beside(one, self.place)) - complex(*self.place) + self._at for one in drive.way)
        is_last = is_within(self._robot.asleep, self._now_s + self._period_s)
        for_s = max(drive.for_s, self._robot.kept_s) if is_last else drive.for_s
        moved = Drive(drive.velocity, for_s, tuple((one.real, one.imag) for one in way), drive.may_turn, drive.wheels)
        self._commands.append((self._now_s + TICK_S * math.floor(late_s / TICK_S + 1e-9), moved))
        self._pass_on()

    def advance(self, now_s: float) -> None:
        """Move until the next tick."""
        driver = self._driver
        self._now_s = now_s
        driver.advance(now_s + 1e-9)
        at = driver.at if isinstance(driver, Base | Omni) else complex(*driver.place)
        if step := at - self._at:
            self.place = self._floor.settle((self.place[0] + step.real, self.place[1] + step.imag))
        self._at = at
        self.velocity = step / TICK_S
        self._pass_on()

    def _pass_on(self) -> None:
        wheels = None
        while self._commands and self._commands[0][0] <= self._now_s + 1e-9:
            if wheels is not None and any(wheels):
                self.lost_s.append(self._now_s)

            drive = self._commands.popleft()[1]
            driver = self._driver
            wheels = (0.0, 1.0) if drive.may_turn and self.wheels else drive.wheels
            if isinstance(driver, DiscDriver):
                driver.drive(drive.velocity, drive.for_s)
            elif wheels is not None:
                (driver.set_velocity if isinstance(driver, Base) else driver.turn_wheels)(*wheels, drive.for_s)
            elif isinstance(driver, DifferentialDriver):
                driver.follow(drive.way, math.hypot(*drive.velocity), drive.for_s)
            elif drive.way:
                driver.drive(drive.way, math.hypot(*drive.velocity), drive.for_s)
            else:
                driver.stop()
