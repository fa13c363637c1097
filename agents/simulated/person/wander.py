"""Goals of an exploring person: anywhere in sight, or just around a corner that they see (thesis §4.4.2)."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from planning.environment import Environment
from protocol.messages import Point

AROUND_CORNER_M = (0.5, 3.0)
"""Least and greatest distance from a corner to a goal behind that corner."""

NEAREST_GOAL_M = 0.5
"""Least distance of a goal."""

_DRAWS = 64
_TRIES = 64


class Wanderer:
    """Draws goals; equal seeds and equal positions give equal goals.

    Args:
        free: where the person's centre can be; its reflex vertices are the corners.
        seed: seed of all draws.
        around_corner_share: share of the goals that lie around a corner, if a corner is in sight.
    """

    def __init__(self, free: Environment, seed: int, around_corner_share: float) -> None:
        self._free = free
        self._rng = np.random.default_rng(seed)
        self._around_corner_share = around_corner_share

    def choose(self, position: Point) -> Point | None:
        """The next goal for a person who stands here; None if none was found."""
        goal = None
        if self._rng.random() < self._around_corner_share:
            goal = self._around_a_corner(position)
        if goal is None:
            goal = self._in_sight(position)
        return goal

    def _around_a_corner(self, position: Point) -> Point | None:
        """Draw a position near a random visible corner, in sight of the corner and hidden from the person."""
        corners = self._free.reflex_vertices
        if len(corners) == 0:
            return None
        here = np.asarray(position, dtype=np.float64)
        for index in self._rng.permutation(np.flatnonzero(self._free.line_of_sight(here, corners))):
            corner = corners[index]
            angle = self._rng.uniform(0.0, 2.0 * np.pi, _DRAWS)
            distance = self._rng.uniform(*AROUND_CORNER_M, _DRAWS)
            places = corner + distance[:, None] * np.column_stack((np.cos(angle), np.sin(angle)))
            goal = self._first(places, self._free.line_of_sight(corner, places), here, hidden=True)
            if goal is not None:
                return goal
        return None

    def _in_sight(self, position: Point) -> Point | None:
        """Draw a position in sight of the person, uniformly by area; None if no draw is in sight."""
        here = np.asarray(position, dtype=np.float64)
        west, south, east, north = self._free.layer_at(position).bounds
        for _ in range(_TRIES):
            places = self._rng.uniform((west, south), (east, north), (_DRAWS, 2))
            goal = self._first(places, self._free.contains(places), here, hidden=False)
            if goal is not None:
                return goal
        return None

    def _first(
        self, places: NDArray[np.float64], fit: NDArray[np.bool_], here: NDArray[np.float64], *, hidden: bool
    ) -> Point | None:
        """Return the first position in the mask ``fit`` that is far enough away, and hidden or visible as requested."""
        fit = fit & (np.hypot(*(places - here).T) >= NEAREST_GOAL_M)
        fit &= self._free.line_of_sight(here, places) != hidden
        chosen = np.flatnonzero(fit)
        return None if len(chosen) == 0 else (float(places[chosen[0], 0]), float(places[chosen[0], 1]))
