"""The laser scanner of a built-in robot. It sees the walls of the true floor, and neither robots nor people."""

from __future__ import annotations

import math
from collections.abc import Callable
from random import Random
from typing import Final

import numpy as np

from agents.drivers.scanned import Scanned
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point

RAYS: Final = 360
PERIOD_S: Final = 0.2
REACH_M: Final = 8.0
NOISE_M: Final = 0.02
"""Like the scanner of a small robot: rays all round, the time between two scans, and a range's standard deviation."""

_ANGLES: Final = np.arange(RAYS) * math.tau / RAYS


class SimulatedScanner:
    """See the module.

    Args:
        floor: as it truly is.
        seed: decides on the noise, and on where the rays of each scan begin.
    """

    def __init__(self, floor: Environment, seed: str) -> None:
        self._walls, self._chance = floor.walls, np.random.default_rng(Random(seed).getrandbits(64))
        self._low, self._high = floor.walls.min(axis=1) - REACH_M, floor.walls.max(axis=1) + REACH_M
        self._due_s = -math.inf

    def scan(self, place: Point, pose: Callable[[], Point], now_s: float) -> Scanned | None:
        """A scan, as the robot locates it; None if none is due.

        Args:
            place: where the robot truly is; metres, map frame.
            pose: returns where it takes itself to be.
            now_s: the present time.

        Complexity: O(r w) for r rays and w walls within reach.
        """
        if now_s < self._due_s:
            return None
        self._due_s = now_s + 0.9 * PERIOD_S  # the robot looks at its own moments, which are not exactly a period apart
        angles = _ANGLES + self._chance.uniform(0.0, math.tau / RAYS)
        rays = np.column_stack([np.cos(angles), np.sin(angles)])
        near = self._walls[np.all((self._low <= place) & (place <= self._high), axis=1)]
        ranges_m = _cast(rays, near - place) + self._chance.normal(0.0, NOISE_M, RAYS)
        return Scanned(pose(), angles, np.where(ranges_m <= REACH_M, ranges_m, np.inf))


def _cast(rays: Floats, walls: Floats) -> Floats:
    """The distance (r,) along unit vectors (r, 2) from the origin to the nearest of some walls (w, 2, 2); inf: none."""
    starts, spans = walls[:, 0], walls[:, 1] - walls[:, 0]
    normals = np.column_stack([-rays[:, 1], rays[:, 0]])
    with np.errstate(divide="ignore", invalid="ignore"):  # a ray may run along a wall
        across = normals @ spans.T
        along = -(normals @ starts.T) / across
        ranges_m = (starts[:, 0] * spans[:, 1] - starts[:, 1] * spans[:, 0]) / across
        meets = (along >= 0.0) & (along <= 1.0) & (ranges_m > 0.0)
    return np.asarray(np.where(meets, ranges_m, np.inf).min(axis=1, initial=np.inf))
