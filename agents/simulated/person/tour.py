"""Goals of a person who walks with a purpose: rooms far away, one after the other."""

from __future__ import annotations

import numpy as np

from agents.simulated.person.drawing_places import draw_places
from agents.simulated.person.routine import Routine
from planning.arrays import Floats
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point

FAR = 0.5
"""Least path length to a goal, as a share of the path length to the farthest of the drawn positions."""

_DRAWS = 64
_TRIES = 64


class Tour(Routine):
    """Draws distant positions, uniformly by area. Equal seeds and equal positions give equal goals.

    Args:
        geodesics: shortest paths of the person's centre.
        seed: seed of all draws.
    """

    def __init__(self, geodesics: GeodesicMap, seed: int) -> None:
        self._geodesics = geodesics
        self._rng = np.random.default_rng(seed)

    def choose(self, position: Point) -> Point | None:
        """Return a distant position, out of sight if possible; None if no draw hits free space."""
        places = self._draw()
        if len(places) == 0:
            return None

        here = self._geodesics.nearest(position)
        away_m = self._geodesics.lengths(here, places)
        away_m[np.isinf(away_m)] = -1.0  # on a storey to which no path leads
        far = away_m >= FAR * max(away_m.max(), 0.0)
        if not far.any():
            return None

        hidden = far & ~self._geodesics.environment.line_of_sight(here, places)
        x, y = places[np.flatnonzero(hidden if hidden.any() else far)[0]].tolist()
        return x, y

    def _draw(self) -> Floats:
        """Draw some positions (n, 2) in free space, in metres."""
        for _ in range(_TRIES):
            free = draw_places(self._geodesics.environment, self._rng, _DRAWS)
            if len(free):
                return free
        return np.empty((0, 2))
