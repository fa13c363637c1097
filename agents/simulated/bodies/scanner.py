"""The laser scanner of a built-in robot. It sees the walls of the true floor, obstacles, robots and people."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable
from random import Random
from typing import Final, TypeAlias

import numpy as np

from agents.core.scanned import Scanned
from agents.core.scanner_limits import BUILT_IN_SCANNER, ScannerLimits
from agents.simulated.bodies.scanner_flaws import FLAWS, find_lost
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from protocol.messages import Point

RAYS: Final = 360
"""Number of rays in a whole turn."""

PERIOD_S: Final = 1.0 / BUILT_IN_SCANNER.rate_hz
REACH_M: Final = BUILT_IN_SCANNER.reach_m
"""``PERIOD_S`` and ``REACH_M`` are the time between two scans and the reach, unless a scenario states other values."""

NOISE_M: Final = 0.02
"""The standard deviation of a range."""

READ_S: Final = 0.09
"""Least time between two reads of a fast scanner. As with a driver, a peer reads only the newest scan, once in a
control period."""

FAILS: Final = 0.04
"""The share of the ideal model's rays that fail, independently of each other."""

_STEP_RAD: Final = math.tau / RAYS
_NUMBERS: Final = np.arange(RAYS + 1.0)
"""0, 1, 2 and so on. Slices of it count rays."""

RayCast: TypeAlias = Callable[[Point, float, float], Floats]
"""Returns the true ranges (RAYS,), metres, from a position, the direction of the first ray, and the mission time."""


class SimulatedScanner:
    """A scanner whose head rotates while the robot moves. Ranges are noisy, and some rays fail.

    Each poll measures the rays that the head has passed since the previous poll, in the world at the time of the poll.
    So one scan shows a walking person at different times. If the robot turns, the scan has a gap or an overlap.

    Args:
        floor: the true floor.
        seed: seeds the noise, the failures, and the rays' directions within a degree.
        cast: casts the rays; None: the rays hit nothing but the walls of the floor.
        limits: the scanner's rate, reach, field of view and model.
    """

    def __init__(
        self, floor: Environment, seed: str, cast: RayCast | None = None, limits: ScannerLimits = BUILT_IN_SCANNER
    ) -> None:
        self._space = floor.space
        self._limits = limits
        self._flaws = FLAWS.get(limits.model)
        self._cast = cast or (
            lambda place, first_rad, _: cast_rays(place, first_rad, RAYS, limits.reach_m, floor.walls, ())
        )
        self._random = np.random.default_rng(Random(seed).getrandbits(64))
        self._looked_s = -math.inf
        self._heading_rad = 0.0
        self._rays: Floats = np.empty((0, 8))
        """For each ray of the sweep that is under way: its believed and its true origin, the robot's turning rate, its
        direction, its true range, and its time."""
        self._ended: deque[tuple[float, Floats]] = deque()
        """When each finished sweep arrives, and its rays."""

    def scan(self, place: Point, pose: Callable[[], Point], now_s: float, heading_rad: float = 0.0) -> Scanned | None:
        """Return the newest sweep that has arrived since the last poll, or None. It is placed by the robot's pose.

        Args:
            place: the robot's true position; metres, map frame.
            pose: returns the robot's estimated position.
            now_s: the present time.
            heading_rad: the robot's heading, counter-clockwise from the x axis.
        """
        self._measure(place, pose, now_s, heading_rad)
        sweep = None
        while self._ended and self._ended[0][0] <= now_s + 1e-9:
            _, sweep = self._ended.popleft()
        return None if sweep is None else self._report(sweep, place, now_s)

    def _measure(self, place: Point, pose: Callable[[], Point], now_s: float, heading_rad: float) -> None:
        """Cast the rays that the head has passed since the last poll."""
        limits = self._limits
        period_s = 1.0 / self._limits.rate_hz
        if period_s < READ_S and now_s < self._looked_s + READ_S:
            return
        if not limits.sees_behind:  # the sweep begins at the right edge of the field
            heading_rad -= 0.5 * math.radians(limits.field_deg)

        passed = (now_s - self._looked_s) / period_s
        if passed >= 1.0:
            self._rays = self._rays[:0]
            self._heading_rad = heading_rad
        count = round(RAYS * min(passed, 1.0))
        missing = RAYS - len(self._rays)
        if count <= 0:
            return
        if count < missing <= count + 0.1 * RAYS:  # the robot's polls are not evenly spaced in time
            count = missing

        turned_rad = math.remainder(heading_rad - self._heading_rad, math.tau) * _NUMBERS[1 : count + 1] / count
        rays = len(self._rays) + _NUMBERS[:count] + np.rint((self._heading_rad + turned_rad) / _STEP_RAD)
        first_rad = _STEP_RAD * self._random.random()
        sweep = np.empty((len(self._rays) + count, 8))
        sweep[:-count] = self._rays
        new = sweep[-count:]
        new[:, 6] = self._cast(place, first_rad, now_s).take(rays.astype(int), mode="wrap")
        new[:, :5] = *pose(), *place, turned_rad[-1] / (now_s - self._looked_s)
        new[:, 5] = first_rad + _STEP_RAD * rays
        new[:, 7] = now_s - period_s / RAYS * _NUMBERS[count:0:-1]

        self._looked_s = now_s
        self._heading_rad = heading_rad
        self._rays = sweep
        if len(self._rays) >= RAYS:
            due_s = now_s if self._flaws is None else now_s + self._flaws.late_s
            self._ended.append((due_s, self._rays[: round(RAYS * limits.field_deg / 360.0)]))
            self._rays = self._rays[RAYS:]

    def _report(self, sweep: Floats, place: Point, now_s: float) -> Scanned:
        """Return the scan that a robot at ``place`` gets from the rays (n, 8) of a sweep."""
        limits = self._limits
        flaws = self._flaws
        turning_rad_s, angles_rad, true_m, times_s = sweep[:, 4:].T.copy()
        ranges_m = np.maximum(true_m + self._random.normal(0.0, NOISE_M, len(sweep)), NOISE_M)
        ranges_m[ranges_m > limits.reach_m] = np.inf
        starts = self._space.project_all(sweep[:, :2], np.array(place))  # the robot may have crossed a gate meanwhile
        x, y = (starts.sum(axis=0) / len(starts)).tolist()

        if flaws is None:
            ranges_m[self._random.random(len(sweep)) < FAILS] = np.nan
            return Scanned((x, y), angles_rad, ranges_m, starts)
        ranges_m[find_lost(flaws, sweep[:, 2:4].copy(), angles_rad, true_m, self._random)] = np.inf
        first_deg = 0.5 if limits.sees_behind else 0.5 - 0.5 * limits.field_deg
        bearings_rad: Floats = math.radians(first_deg) + _STEP_RAD * _NUMBERS[: len(sweep)]
        skewed_rad = angles_rad + flaws.skew_s * turning_rad_s
        age_s = now_s - float(times_s[0])
        return Scanned(
            (x, y), skewed_rad, ranges_m, starts, bearings_rad, age_s, hides_failures=True, least_m=flaws.least_m
        )
