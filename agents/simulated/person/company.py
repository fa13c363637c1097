"""The behaviour of a person who accompanies another person."""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import Final

import numpy as np

from agents.simulated.person.routine import Routine
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length, walk
from protocol.messages import Point

BEHIND_M: Final = 0.8
"""Distance behind the other person at which the goal lies."""

SLACK_M: Final = 0.3
"""The person does not set off for a goal that is nearer than this."""


class Company(Routine):
    """Chooses goals just behind another person.

    Args:
        geodesics: this person's shortest paths.
        other: returns the other person's position (metres, map frame); None if they are not in the building.
    """

    def __init__(self, geodesics: GeodesicMap, other: Callable[[], Point | None]) -> None:
        self._geodesics = geodesics
        self._other = other

    def choose(self, position: Point) -> Point | None:
        """Return the position just behind the other person on the shortest path to them; None if already near it."""
        if (other := self._other()) is None:
            return None
        path = self._geodesics.path(self._geodesics.nearest(position), self._geodesics.nearest(other))
        x, y = self._geodesics.nearest(walk(path, np.array([max(length(path) - BEHIND_M, 0.0)]))[0]).tolist()
        return (x, y) if math.dist((x, y), position) > SLACK_M else None

    def reconsider(self, position: Point) -> Point | None:
        """Choose the goal again, because the other person walks on."""
        return self.choose(position)
