"""A simulated robot with two driven wheels: it has a heading, turns and gains speed slowly, and obeys late.

Its controller knows what it has commanded and not yet done, and plans from where that leads. When it is to stand, it
brakes along its way.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import replace
from random import Random
from typing import Final, TypeAlias

from agents.driver import Passes, Ranged, step_end
from agents.hardware.localisation import Localisation
from agents.hardware.path_control import REST, Wheels, foresee, steer
from agents.hardware.scanned import Scanned
from agents.hardware.simulated_scanner import SimulatedScanner
from agents.hardware.wheel_limits import BUILT_IN_LIMITS, LATENCY, TICK_S, WheelLimits
from planning.environment import Environment
from protocol.messages import Point

Stance: TypeAlias = tuple[float, float, float]
"""A body's x and y in metres, and its heading in radians; map frame."""

AXLE_M: Final = 0.3
"""Distance between the wheels, by which slip turns the body."""

SLIP_S: Final = 0.5
"""Time for which wheels slip alike."""


BUMPED_S: Final = 0.15
"""Time for which the bumper reports a contact."""

STEADY: Final = 0.15
"""Share of each tick's pose in the controller's own estimate of its place; the rest is dead reckoning."""

FORGOTTEN: Final = 30
"""Number of ticks after which less than a hundredth of the controller's own estimate is left. So a body that stands for
longer costs no more."""


class DifferentialDriver:
    """Simulates a robot with two driven wheels, with inertia and latency.

    Args:
        position: where it starts; metres, map frame.
        speed_limit_m_s: a faster command is taken as this speed.
        free: where its centre may be; None: anywhere.
        localisation: tells it where it is; None: exactly.
        slip: greatest share of a wheel's way that is lost, 0 to 1.
        seed: decides on the slip.
        scanner: None if it has none.
        passes: None if there are no things.
        reverses: whether it drives backwards. Otherwise it takes such a command for one to turn on the spot.
        limits: what its wheels can do, and how late they obey.
        bumper: returns where its footprint ends a step between two poses at a mission time; None for a disc.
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
        """Share of what the controller wants that the wheels really do."""
        self._place = self._known = position
        """Where it is, and where its controller takes it to be."""
        self._speed_limit_m_s = speed_limit_m_s
        self._free = free
        self._localisation = localisation
        self._heading_rad = 0.0
        self._wheels = REST
        self._slip = slip
        self._chance = Random(seed)
        self._lost = (0.0, 0.0)
        self._slips_s = -math.inf
        self._decided = deque([REST] * (LATENCY if limits.latency_s is None else int(limits.latency_s / TICK_S)))
        """What has yet to take effect."""
        self._way: tuple[Point, ...] = ()
        self._told: Wheels | None = None
        """The velocities that it obeys in place of a way."""
        self._fastest_m_s = 0.0
        self._until_s = -math.inf
        self._told_s = -math.inf
        """When it got its last command."""
        self._now_s = -math.inf
        self._ticks = 0
        self._rested = 0
        """Ticks for which it has stood, and whose poses its controller has yet to take in."""

    @property
    def wheel_limits(self) -> WheelLimits:
        """What its wheels can do."""
        return self._limits

    def advance(self, now_s: float) -> None:
        """Live until ``now_s``, in whole ticks."""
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
        """Where it is at a time that has come."""
        self.advance(time_s)
        return self._place

    @property
    def place(self) -> Point:
        """Where its centre truly is."""
        return self._place

    def pose(self) -> Point:
        """Where it takes its centre to be."""
        return self._place if self._localisation is None else self._localisation.pose(self._place, self._now_s)

    @property
    def heading_rad(self) -> float:
        """Counter-clockwise from the x axis."""
        return self._heading_rad

    @property
    def is_blocked(self) -> bool:
        """Whether a wall or a thing has just stopped it."""
        return self._now_s <= self._bumped_s + BUMPED_S

    def ranges(self) -> Sequence[Ranged]:
        """Nothing: the person's process plays the built-in radio, over the bus."""
        return ()

    def scan(self) -> Scanned | None:
        """As :meth:`agents.driver.SensingDriver.scan`."""
        scanner = self._scanner
        return None if scanner is None else scanner.scan(self._place, self.pose, self._now_s, self._heading_rad)

    def drive(self, velocity: Point, for_s: float) -> None:
        """Drive to where this command leads from its pose, and stand there; without a velocity, brake."""
        x, y = self.pose()
        end = (x + velocity[0] * for_s, y + velocity[1] * for_s)
        self.follow((end,) if velocity != (0.0, 0.0) else (), math.hypot(*velocity), for_s)

    def follow(self, way: Sequence[Point], speed_m_s: float, for_s: float) -> None:
        """Follow a way for at most ``for_s``, then brake along it. Without a way, brake along the one before.

        Args:
            way: its next waypoints, metres, map frame. It stands at the last one.
            speed_m_s: its greatest speed.
            for_s: time from the last :meth:`advance` on.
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
        """As :meth:`agents.driver.VelocityDriver.turn_wheels`, from the last :meth:`advance` on."""
        speed_m_s = max(-self._speed_limit_m_s, min(speed_m_s, self._speed_limit_m_s))
        told = Wheels(speed_m_s, turning_rad_s)
        self._way = ()
        self._told = told
        self._until_s = self._now_s + for_s
        self._told_s = self._now_s

    def abandon(self) -> None:
        """Its peer has died or hangs since the last :meth:`advance`, so only the base's timeout ends its velocity."""
        if self._told is not None and self._now_s < self._until_s:
            self._until_s = max(self._until_s, self._told_s + self._limits.timeout_s)

    def _turn_wheels(self, now_s: float) -> Wheels:
        """Decide, and return what the wheels do in the tick that begins now."""
        self._decided.append(self._within_limits(self._decide(now_s)))
        self._wheels = self._wheels.approach(self._decided.popleft(), TICK_S, self._limits)
        return self._wheels

    def _within_limits(self, wanted: Wheels) -> Wheels:
        if wanted is REST:
            return REST
        most_rad_s = self._limits.turning_rad_s
        turning_rad_s = max(-most_rad_s, min(wanted.turning_rad_s, most_rad_s))
        return Wheels(*self._limits.within_wheels(wanted.speed_m_s, turning_rad_s))

    def _tick(self, now_s: float) -> None:
        wheels = self._turn_wheels(now_s)
        if self._slip and now_s >= self._slips_s:
            self._slips_s = now_s + SLIP_S
            self._lost = self._slip * self._chance.random(), self._slip * self._chance.random()
        left, right = self._lost
        speed_m_s = self.pace * wheels.speed_m_s
        start = (*self._place, self._heading_rad)
        self._heading_rad += TICK_S * (self.pace * wheels.turning_rad_s + speed_m_s * (left - right) / AXLE_M)
        forth_m = TICK_S * speed_m_s * (1.0 - 0.5 * (left + right))
        step = forth_m * math.cos(self._heading_rad), forth_m * math.sin(self._heading_rad)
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
            self._place, self._known = beyond, space.project(self._known, beyond)
            self._way = tuple(space.project(point, beyond) for point in self._way)
        self._reckon(step, now_s)

    def _reckon(self, step: Point, now_s: float) -> None:
        """Move the controller's estimate by the step of the tick that began at ``now_s``."""
        self._known = self._known[0] + step[0], self._known[1] + step[1]
        self._take_pose(now_s + TICK_S)

    def _take_pose(self, time_s: float) -> None:
        x, y = self._known
        said = self._place if self._localisation is None else self._localisation.pose(self._place, time_s)
        self._known = x + STEADY * (said[0] - x), y + STEADY * (said[1] - y)

    def _decide(self, now_s: float) -> Wheels:
        """What the wheels shall do when this takes effect."""
        if not self._way:
            self._told = self._told if now_s < self._until_s else None
            return self._told or REST
        place, heading_rad, wheels = foresee(
            self._known, self._heading_rad, self._wheels, self._decided, TICK_S, self._limits
        )
        fastest_m_s = self._fastest_m_s
        if now_s >= self._until_s:
            fastest_m_s = max(0.0, abs(wheels.speed_m_s) - TICK_S * self._limits.gain_m_s2)
            if fastest_m_s == 0.0:
                self._way = ()
                return REST
        return steer(self._way, place, heading_rad, fastest_m_s, self._limits)
