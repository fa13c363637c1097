"""The laser scanner of a built-in robot. It sees the walls of the true floor, things, robots and people."""

from __future__ import annotations

import math
from collections.abc import Callable
from random import Random
from typing import Final, TypeAlias

import numpy as np

from agents.drivers.scanned import Scanned
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from protocol.messages import Point

RAYS: Final = 360
PERIOD_S: Final = 0.2
REACH_M: Final = 8.0
NOISE_M: Final = 0.02
"""Like the scanner of a small robot: rays all round, the time between two scans, and a range's standard deviation."""

_ANGLES: Final = np.arange(RAYS) * math.tau / RAYS

RayCast: TypeAlias = Callable[[Point, float, float], Floats]
"""Returns the true ranges (RAYS,), metres, from a position, the direction of the first ray, and the mission time."""


class SimulatedScanner:
    """Casts rays all round, five times a second, and adds noise to their ranges.

    Args:
        floor: as it truly is.
        seed: decides on the noise, and on where the rays of each scan begin.
        cast: None: the rays meet nothing but the walls of the floor.
    """

    def __init__(self, floor: Environment, seed: str, cast: RayCast | None = None) -> None:
        self._cast = cast or (lambda place, first_rad, _: cast_rays(place, first_rad, RAYS, REACH_M, floor.walls, ()))
        self._chance = np.random.default_rng(Random(seed).getrandbits(64))
        self._due_s = -math.inf

    def scan(self, place: Point, pose: Callable[[], Point], now_s: float) -> Scanned | None:
        """A scan, as the robot locates it; None if none is due.

        Args:
            place: where the robot truly is; metres, map frame.
            pose: returns where it takes itself to be.
            now_s: the present time.
        """
        if now_s < self._due_s:
            return None
        self._due_s = now_s + 0.9 * PERIOD_S  # the robot looks at its own moments, which are not exactly a period apart
        first_rad = self._chance.uniform(0.0, math.tau / RAYS)
        ranges_m = self._cast(place, first_rad, now_s)
        ranges_m = np.maximum(ranges_m + self._chance.normal(0.0, NOISE_M, RAYS), NOISE_M)
        return Scanned(pose(), _ANGLES + first_rad, np.where(ranges_m <= REACH_M, ranges_m, np.inf))
