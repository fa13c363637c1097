"""Where a scan shows that nobody walks. One radio's ranges do not tell to which side a person has turned.

This evidence weighs the particles of a track, and no guarantee rests on it.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from agents.tracking.evidence import Walks
from planning.arrays import Bools, Floats
from planning.local_grid.blank_rays import BODY_M
from planning.mapping.moved_hits import find_near
from planning.segments import find_clear
from protocol.messages import Point

FARTHEST_M: Final = 9.0
"""Farther away, rays that are a degree apart often pass both legs."""

LEGS_M: Final = 0.6
"""A hit so near to a position may be on somebody who walks there."""

OFF_WALL_M: Final = 0.1
"""At least one leg of a walker is so far from all walls."""

OVERLOOKED_S: Final = 0.12
LEAST_WEIGHT: Final = 0.1
"""A particle that walks over floor which a scan shows empty loses its weight to 1/e in this time, but keeps this much
for one scan. A particle at rest keeps its weight, because a scanner may look over a person who has fallen."""


class EmptyFloor(NamedTuple):
    """One level scan. Positions are metres in the map frame."""

    time_s: float
    origin: Point
    hits: Floats
    """(h, 2)."""
    walls: Floats
    """(w, 5): those of the plan."""

    def weigh(self, walks: Walks) -> Floats:
        """As :meth:`~agents.tracking.evidence.Evidence.weigh`."""
        is_overlooked = self.contains(walks.at(self.time_s)) & walks.velocities.any(axis=1)
        return np.asarray(max(-walks.lasts_s / OVERLOOKED_S, math.log(LEAST_WEIGHT)) * is_overlooked)

    def contains(self, places: Floats) -> Bools:
        """Which positions (n, 2) have echoes from behind them close on both sides, and only walls nearby: (n,)."""
        rays = (self.hits - self.origin) @ (1.0, 1.0j)
        arms = (places - self.origin) @ (1.0, 1.0j)
        away_m = np.abs(arms)
        if len(rays) < 2 or away_m.min() > FARTHEST_M:
            return np.zeros(len(places), np.bool_)
        rays = rays[np.angle(rays).argsort()]
        rows = np.searchsorted(np.angle(rays), np.angle(arms))
        right = rays[rows - 1]
        left = rays[rows % len(rays)]
        is_passed = away_m < np.minimum(np.abs(right), np.abs(left)).clip(max=FARTHEST_M)
        is_passed &= away_m * (np.angle(left * right.conj()) % math.tau) < BODY_M
        near = self.hits[find_near(self.hits, passed := places[is_passed], LEGS_M)]
        is_passed[is_passed] = ~find_near(passed, near[find_clear(near, self.walls, OFF_WALL_M)], LEGS_M)
        return np.asarray(is_passed)
