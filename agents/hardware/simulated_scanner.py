"""The laser scanner of a built-in robot. It sees the walls of the true floor, things, robots and people."""

from __future__ import annotations

import math
from collections.abc import Callable
from random import Random
from typing import Final, TypeAlias

import numpy as np

from agents.hardware.scanned import Scanned
from agents.scanner_limits import BUILT_IN_SCANNER, ScannerLimits
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from protocol.messages import Point

RAYS: Final = 360
"""The rays of a whole turn."""

PERIOD_S: Final = 1.0 / BUILT_IN_SCANNER.rate_hz
REACH_M: Final = BUILT_IN_SCANNER.reach_m
"""The time between two scans and the reach, unless a scenario states others."""

NOISE_M: Final = 0.02
"""The standard deviation of a range."""

READ_S: Final = 0.09
"""A peer reads only the newest scan of a faster scanner, once in a control period, as it does from a driver."""

FAILS: Final = 0.04
"""The share of rays that fail, as on dark or shiny spots."""

_STEP_RAD: Final = math.tau / RAYS

RayCast: TypeAlias = Callable[[Point, float, float], Floats]
"""Returns the true ranges (RAYS,), metres, from a position, the direction of the first ray, and the mission time."""


class SimulatedScanner:
    """A scanner whose head goes round while the robot moves. Ranges are noisy, and some rays fail.

    Each look at it measures the rays that the head has passed since the look before, in the world of that moment. So a
    scan shows a walking person at different times, and a robot that turns leaves a gap or an overlap in it.

    Args:
        floor: as it truly is.
        seed: decides on the noise, the failures, and the rays' directions within a degree.
        cast: None: the rays meet nothing but the walls of the floor.
        limits: its rate, reach and field of view.
    """

    def __init__(
        self, floor: Environment, seed: str, cast: RayCast | None = None, limits: ScannerLimits = BUILT_IN_SCANNER
    ) -> None:
        self._space, self._limits = floor.space, limits
        self._cast = cast or (
            lambda place, first_rad, _: cast_rays(place, first_rad, RAYS, limits.reach_m, floor.walls, ())
        )
        self._chance = np.random.default_rng(Random(seed).getrandbits(64))
        self._looked_s, self._heading_rad = -math.inf, 0.0
        self._rays: Floats = np.empty((0, 4))
        """Origin, direction and true range of each ray of the sweep that is under way."""

    def scan(self, place: Point, pose: Callable[[], Point], now_s: float, heading_rad: float = 0.0) -> Scanned | None:
        """The sweep that has ended since the last look, as the robot locates it; None if none has.

        Args:
            place: where the robot truly is; metres, map frame.
            pose: returns where it takes itself to be.
            now_s: the present time.
            heading_rad: of the robot, counter-clockwise from the x axis.
        """
        limits, period_s = self._limits, 1.0 / self._limits.rate_hz
        if period_s < READ_S and now_s < self._looked_s + READ_S:
            return None
        if not limits.sees_behind:  # the sweep begins at the right edge of the field
            heading_rad -= 0.5 * math.radians(limits.field_deg)
        passed = (now_s - self._looked_s) / period_s
        if passed >= 1.0:
            self._rays, self._heading_rad = self._rays[:0], heading_rad
        count, missing = round(RAYS * min(passed, 1.0)), RAYS - len(self._rays)
        if count <= 0:
            return None
        if count < missing <= count + 0.1 * RAYS:  # the robot looks at its own moments, which are not evenly apart
            count = missing
        turned_rad = math.remainder(heading_rad - self._heading_rad, math.tau) * np.arange(1, count + 1) / count
        rays = len(self._rays) + np.arange(count) + np.rint((self._heading_rad + turned_rad) / _STEP_RAD).astype(int)
        first_rad = self._chance.uniform(0.0, _STEP_RAD)
        ranges_m = self._cast(place, first_rad, now_s)[rays % RAYS]
        measured = np.column_stack([np.full((count, 2), pose()), first_rad + _STEP_RAD * rays, ranges_m])
        self._looked_s, self._heading_rad, self._rays = now_s, heading_rad, np.vstack([self._rays, measured])
        if len(self._rays) < RAYS:
            return None
        sweep, self._rays = self._rays[: round(RAYS * limits.field_deg / 360.0)], self._rays[RAYS:]
        ranges_m = np.maximum(sweep[:, 3] + self._chance.normal(0.0, NOISE_M, len(sweep)), NOISE_M)
        ranges_m[ranges_m > limits.reach_m] = np.inf
        ranges_m[self._chance.random(len(sweep)) < FAILS] = np.nan
        starts = self._space.project_all(sweep[:, :2], measured[0, :2])  # the robot may have crossed a gate meanwhile
        x, y = starts.mean(axis=0).tolist()
        return Scanned((x, y), sweep[:, 2].copy(), ranges_m, starts)
