"""Evidence for the particle filter from the floor that a scan shows to be empty.

One radio's ranges do not tell to which side a person has turned, but a scan can rule out one side. A moving particle on
empty floor gets the log-likelihood max(−lasts_s / OVERLOOKED_S, log LEAST_WEIGHT), for an update that lasts
``lasts_s``. A particle at rest keeps its weight, because a scanner may look over a person who has fallen.

No safety guarantee rests on this evidence.
"""

from __future__ import annotations

import math
from typing import Final, NamedTuple

import numpy as np

from agents.belief.tracking.evidence import Walks
from planning.arrays import Bools, Floats
from planning.local_grid.blank_rays import BODY_M
from planning.mapping.moved_hits import find_near
from planning.segments import find_clear, measure_from
from protocol.messages import Point

FARTHEST_M: Final = 9.0
"""Greatest distance at which a scan shows floor to be empty. Farther away, rays that are a degree apart often miss both
legs."""

LEGS_M: Final = 0.6
"""A scanner echo (a *hit*) within this distance of a position may come from the legs of a person who walks there."""

OFF_WALL_M: Final = 0.1
"""A hit may be a leg only if it is at least this far from all walls. A walking person always has one leg this far from
the walls."""

OVERLOOKED_S: Final = 0.12
"""Time in which the weight of a particle that walks over empty floor falls to 1/e."""

LEAST_WEIGHT: Final = 0.1
"""Least factor by which one scan multiplies the weight of a particle."""


class EmptyFloor(NamedTuple):
    """One horizontal scan. Positions are metres in the map frame."""

    time_s: float
    origin: Point
    hits: Floats
    """(h, 2): the positions of the echoes."""
    walls: Floats
    """(w, 5): the walls of the floor plan, as capsules."""

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of the scan, by the module's equation."""
        is_overlooked = self.contains(walks.at(self.time_s)) & walks.velocities.any(axis=1)
        return np.asarray(max(-walks.lasts_s / OVERLOOKED_S, math.log(LEAST_WEIGHT)) * is_overlooked)

    def contains(self, places: Floats) -> Bools:
        """Which of the positions (n, 2) the scan shows to be empty: (n,).

        A position is empty if rays pass it closely on both sides, and all hits near it are on walls.
        """
        away_m = measure_from(*self.origin, places)
        if len(self.hits) < 2 or away_m.min() > FARTHEST_M:
            return np.zeros(len(places), np.bool_)

        # The two rays beside a position must end behind it, and leave no room for a body between them.
        rays_rad = self._find_bearings_rad(self.hits)
        order = rays_rad.argsort(kind="stable")  # this kind profits from the order of the scan
        rows = rays_rad.searchsorted(self._find_bearings_rad(places), sorter=order)
        right = order[rows - 1]
        left = order[rows % len(order)]
        rays_m = measure_from(*self.origin, self.hits)
        is_passed = away_m < np.minimum(np.minimum(rays_m[right], rays_m[left]), FARTHEST_M)
        is_passed &= away_m * ((rays_rad[left] - rays_rad[right]) % math.tau) < BODY_M
        if not is_passed.any():
            return np.asarray(is_passed)

        # A nearby hit that is not on a wall may be a leg.
        near = self.hits[find_near(self.hits, passed := places[is_passed], LEGS_M)]
        is_passed[is_passed] = ~find_near(passed, near[find_clear(near, self.walls, OFF_WALL_M)], LEGS_M)
        return np.asarray(is_passed)

    def _find_bearings_rad(self, places: Floats) -> Floats:
        """The directions (n,) from the scanner to some positions (n, 2)."""
        x, y = self.origin
        return np.arctan2(places[:, 1] - y, places[:, 0] - x)
