"""A simulated differential drive, with a heading, limited accelerations, and a latency of its commands.

The controller knows its commands that have not taken effect yet, and plans from the state that these commands lead to.
When the robot is told to stop, it brakes along its path.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import replace
from random import Random
from typing import Final, TypeAlias

from agents.core.scanned import Scanned
from agents.core.wheel_limits import BUILT_IN_LIMITS, LATENCY, TICK_S, WheelLimits
from agents.driver import Ranged
from agents.hardware.path_control import REST, Wheels, foresee, steer
from agents.simulated.bodies.disc import Passes, step_end
from agents.simulated.bodies.localisation import Localisation
from agents.simulated.bodies.scanner import SimulatedScanner
from planning.environment import Environment
from protocol.messages import Point

Stance: TypeAlias = tuple[float, float, float]
"""A body's x and y in metres, and its heading in radians; map frame."""

AXLE_M: Final = 0.3
"""Distance between the wheels. It determines how much slip turns the body."""

SLIP_S: Final = 0.5
"""Time for which the wheels' slip stays the same."""


BUMPED_S: Final = 0.15
"""Time for which the bumper reports a contact."""

STEADY: Final = 0.15
"""Weight of each tick's pose in the controller's position estimate. Dead reckoning has the remaining weight."""

FORGOTTEN: Final = 30
"""Number of ticks after which the controller's old estimate has a weight below 0.01. So after a long standstill, only
this many ticks are computed."""


class DifferentialDriver:
    """Simulates a robot with two driven wheels, with inertia and latency.

    Args:
        position: the start position; metres, map frame.
        speed_limit_m_s: a faster command is limited to this speed.
        free: where the robot's centre may be; None: anywhere.
        localisation: gives the pose that the robot sees; None: the pose is exact.
        slip: greatest share of a wheel's travel that is lost, 0 to 1.
        seed: seeds the random slip.
        scanner: the robot's laser scanner; None if it has none.
        passes: tests a step against obstacles; None if there are no obstacles.
        reverses: whether the robot drives backwards. If not, it turns on the spot instead of reversing.
        limits: the wheels' limits and latency.
        bumper: takes the start pose, the end pose and the mission time of a step. It returns the pose at which the
            robot's footprint stops. None for a disc.
    """

    def __init__(
        self,
        position: Point,
        speed_limit_m_s: float,
        free: Environment | None = None,
        localisation: Localisation | None = None,
        *,
        slip: float = 0.0,
        seed: str = "",
        scanner: SimulatedScanner | None = None,
        passes: Passes | None = None,
        reverses: bool = True,
        limits: WheelLimits = BUILT_IN_LIMITS,
        bumper: Callable[[Stance, Stance, float], Stance] | None = None,
    ) -> None:
        self._limits = replace(limits, reverses=reverses and limits.reverses)
        self._scanner = scanner
        self._passes = passes
        self._bumper = bumper
        self._bumped_s = -math.inf
        self.pace = 1.0
        """Share of the controller's commanded velocity that the wheels really drive."""

        self._place = self._known = position
        """The true position (``_place``), and the controller's estimate of it (``_known``)."""
        self._speed_limit_m_s = speed_limit_m_s
        self._free = free
        self._localisation = localisation
        self._heading_rad = 0.0

        self._wheels = REST
        self._slip = slip
        self._random = Random(seed)
        self._lost = (0.0, 0.0)
        self._slips_s = -math.inf
        self._decided = deque([REST] * (LATENCY if limits.latency_s is None else int(limits.latency_s / TICK_S)))
        """The controller's commands that have yet to take effect."""

        self._way: tuple[Point, ...] = ()
        self._told: Wheels | None = None
        """The commanded velocity that the robot obeys instead of a path."""
        self._fastest_m_s = 0.0
        self._until_s = -math.inf
        self._told_s = -math.inf
        """The time of the last velocity command."""

        self._now_s = -math.inf
        self._ticks = 0
        self._rested = 0
        """Number of ticks at a standstill whose poses the controller has not processed yet."""

    @property
    def wheel_limits(self) -> WheelLimits:
        """The limits of the robot's wheels."""
        return self._limits

    def advance(self, now_s: float) -> None:
        """Simulate until ``now_s``, in whole ticks."""
        if self._now_s == -math.inf:
            self._ticks = math.ceil(now_s / TICK_S - 1e-9)
        self._now_s = max(now_s, self._now_s)
        while self._ticks * TICK_S <= self._now_s + 1e-9:
            if not (self._way or self._told) and self._wheels == REST and all(one is REST for one in self._decided):
                due = math.floor((self._now_s + 1e-9) / TICK_S) + 1
                self._rested = self._rested + max(due - self._ticks, 1)
                self._ticks = max(due, self._ticks + 1)
                continue
            self._tick(self._ticks * TICK_S)
            self._ticks += 1

    def place_at(self, time_s: float) -> Point:
        """Simulate until a time that is not in the future, and return the true position."""
        self.advance(time_s)
        return self._place

    @property
    def place(self) -> Point:
        """The true position of the robot's centre."""
        return self._place

    def pose(self) -> Point:
        """Return the estimated position of the robot's centre."""
        return self._place if self._localisation is None else self._localisation.pose(self._place, self._now_s)

    @property
    def heading_rad(self) -> float:
        """The robot's heading, counter-clockwise from the x axis."""
        return self._heading_rad

    @property
    def is_blocked(self) -> bool:
        """Whether a wall or an obstacle has just stopped the robot."""
        return self._now_s <= self._bumped_s + BUMPED_S

    def ranges(self) -> Sequence[Ranged]:
        """Return no ranges. The person's process simulates the built-in radio, over the bus."""
        return ()

    def scan(self) -> Scanned | None:
        """Return the newest scan; None without a scanner, or if there is no scan since the last call."""
        scanner = self._scanner
        return None if scanner is None else scanner.scan(self._place, self.pose, self._now_s, self._heading_rad)

    def drive(self, velocity: Point, for_s: float) -> None:
        """Drive to the position that this velocity reaches in ``for_s``, and stop there. Without a velocity, brake."""
        x, y = self.pose()
        end = (x + velocity[0] * for_s, y + velocity[1] * for_s)
        self.follow((end,) if velocity != (0.0, 0.0) else (), math.hypot(*velocity), for_s)

    def follow(self, way: Sequence[Point], speed_m_s: float, for_s: float) -> None:
        """Follow a path for at most ``for_s``, then brake along it. With an empty path, brake along the previous one.

        Args:
            way: the path's next waypoints, metres, map frame. The robot stops at the last one.
            speed_m_s: the speed limit.
            for_s: time until the robot brakes, from the last :meth:`advance` on.
        """
        self._told = None
        if way:
            for tick in range(self._ticks - min(self._rested, FORGOTTEN), self._ticks):
                self._take_pose(tick * TICK_S)
            self._rested = 0
            self._way = (self._known, *way)
            self._fastest_m_s = min(speed_m_s, self._speed_limit_m_s)
        self._until_s = self._now_s + for_s if way else -math.inf

    def turn_wheels(self, speed_m_s: float, turning_rad_s: float, for_s: float) -> None:
        """Drive at a speed and a turning rate for at most ``for_s``, from the last :meth:`advance` on."""
        speed_m_s = max(-self._speed_limit_m_s, min(speed_m_s, self._speed_limit_m_s))
        self._way = ()
        self._told = self._within_limits(speed_m_s, turning_rad_s)
        self._until_s = self._now_s + for_s
        self._told_s = self._now_s

    def abandon(self) -> None:
        """Simulate that the peer has died or hung since the last :meth:`advance`.

        The robot then drives on until the timeout of its mobile base stops it.
        """
        if self._told is not None and self._now_s < self._until_s:
            self._until_s = max(self._until_s, self._told_s + self._limits.timeout_s)

    def _turn_wheels(self, now_s: float) -> Wheels:
        """Run the controller, and return the wheels' velocity in the tick that begins now."""
        self._decided.append(self._decide(now_s))
        self._wheels = self._wheels.approach(self._decided.popleft(), TICK_S, self._limits)
        return self._wheels

    def _within_limits(self, speed_m_s: float, turning_rad_s: float) -> Wheels:
        most_rad_s = self._limits.turning_rad_s
        return Wheels(*self._limits.within_wheels(speed_m_s, max(-most_rad_s, min(turning_rad_s, most_rad_s))))

    def _tick(self, now_s: float) -> None:
        wheels = self._turn_wheels(now_s)
        if self._slip and now_s >= self._slips_s:
            self._slips_s = now_s + SLIP_S
            self._lost = self._slip * self._random.random(), self._slip * self._random.random()

        left, right = self._lost
        speed_m_s = self.pace * wheels.speed_m_s
        start = (*self._place, self._heading_rad)
        self._heading_rad += TICK_S * (self.pace * wheels.turning_rad_s + speed_m_s * (left - right) / AXLE_M)
        progress_m = TICK_S * speed_m_s * (1.0 - 0.5 * (left + right))
        step = progress_m * math.cos(self._heading_rad), progress_m * math.sin(self._heading_rad)
        place = self._place[0] + step[0], self._place[1] + step[1]

        self._place = step_end(self._free, self._passes, self._place, place, now_s)
        if self._place != place:
            self._wheels = Wheels(0.0, wheels.turning_rad_s)
            self._bumped_s = now_s
        end = (*self._place, self._heading_rad)
        if self._bumper is not None and (reached := self._bumper(start, end, now_s)) != end:
            self._place = reached[:2]
            self._heading_rad = reached[2]
            self._wheels = REST
            self._bumped_s = now_s

        if self._free is not None and (beyond := (space := self._free.space).settle(self._place)) != self._place:
            self._place = beyond
            self._known = space.project(self._known, beyond)
            self._way = tuple(space.project(point, beyond) for point in self._way)
        self._reckon(step, now_s)

    def _reckon(self, step: Point, now_s: float) -> None:
        """Move the controller's estimate by the step of the tick that began at ``now_s``."""
        self._known = self._known[0] + step[0], self._known[1] + step[1]
        self._take_pose(now_s + TICK_S)

    def _take_pose(self, time_s: float) -> None:
        x, y = self._known
        measured = self._place if self._localisation is None else self._localisation.pose(self._place, time_s)
        self._known = x + STEADY * (measured[0] - x), y + STEADY * (measured[1] - y)

    def _decide(self, now_s: float) -> Wheels:
        """Return the wheels' next command, for the state that the robot will have when the command takes effect."""
        if not self._way:
            self._told = self._told if now_s < self._until_s else None
            return self._told or REST
        place, heading_rad, wheels = foresee(
            self._known, self._heading_rad, self._wheels, self._decided, TICK_S, self._limits
        )
        fastest_m_s = self._fastest_m_s
        if now_s >= self._until_s:
            fastest_m_s = max(0.0, abs(wheels.speed_m_s) - TICK_S * self._limits.deceleration_m_s2)
            if fastest_m_s == 0.0:
                self._way = ()
                return REST
        wanted = steer(self._way, place, heading_rad, fastest_m_s, self._limits)
        return REST if wanted is REST else self._within_limits(wanted.speed_m_s, wanted.turning_rad_s)
