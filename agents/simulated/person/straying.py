"""Paths of a person who strays: they swerve about the shortest path, and take corners wide."""

from __future__ import annotations

import math
from itertools import pairwise
from typing import Final

import numpy as np

from agents.hardware.path_follower import Routes
from planning.arrays import Floats
from planning.environment import Environment
from protocol.messages import Point

SWERVE_M: Final = 3.0
"""Longest distance that the person walks without a change of direction."""

_STREAM: Final = 2
"""Number of this module's random stream. The goals are drawn with the same seed, so this number keeps the two streams
independent."""

_DRAWS: Final = 8


class Straying:
    """Paths that stay near the shortest paths. Equal seeds and equal ends give equal paths.

    Args:
        shortest: shortest paths in ``free``.
        free: where the person's centre can be.
        strays_m: greatest distance from the shortest path.
        seed: determines all draws.
    """

    def __init__(self, shortest: Routes, free: Environment, strays_m: float, seed: int) -> None:
        self._shortest = shortest
        self._free = free
        self._strays_m = strays_m
        self._rng = np.random.default_rng([seed, _STREAM])

    def path(self, p: Point, q: Point) -> Floats:
        """Return the corners (m, 2) of a path from ``p`` to ``q``; metres, map frame.

        Raises:
            ValueError: ``p`` or ``q`` is not in free space.
        """
        corners = self._shortest.path(p, q)
        pieces = np.split(corners, np.add(self._free.space.find_transitions(corners), 1).astype(int))
        return np.concatenate([self._stray(piece) for piece in pieces])

    def _stray(self, corners: Floats) -> Floats:
        """Return a straying version of a shortest path (m, 2) within one layer of a building."""
        pieces = (np.linspace(a, b, math.ceil(math.dist(a, b) / SWERVE_M) + 1)[1:] for a, b in pairwise(corners))
        path = np.concatenate([corners[:1], *pieces])
        for index in range(1, len(path) - 1):
            before, here, after = path[index - 1 : index + 2]
            # Corners of the inflated map come in dense rows. Moving each of them far would make the person zigzag.
            reach_m = min(self._strays_m, 0.5 * max(math.dist(before, here), math.dist(here, after)))
            angles = self._rng.uniform(0.0, math.tau, _DRAWS)
            away_m = reach_m * np.sqrt(self._rng.random((_DRAWS, 1)))
            places = here + away_m * np.column_stack([np.cos(angles), np.sin(angles)])
            fit = self._free.line_of_sight(before, places) & self._free.line_of_sight(after, places)
            if fit.any():
                path[index] = places[fit.argmax()]
        return path
