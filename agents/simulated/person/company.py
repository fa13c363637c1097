"""The behaviour of a person who stays with another, as the second of a pair does."""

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
"""Distance before the other person at which the goal lies."""

SLACK_M: Final = 0.3
"""A goal that is nearer is not worth setting off for."""


class Company(Routine):
    """Goals just behind another person.

    Args:
        geodesics: this person's shortest paths.
        other: returns where the other person is, metres, map frame; None: not in the building.
    """

    def __init__(self, geodesics: GeodesicMap, other: Callable[[], Point | None]) -> None:
        self._geodesics = geodesics
        self._other = other

    def choose(self, position: Point) -> Point | None:
        """The position on the shortest path to the other person that is just behind them; None if that is here."""
        if (other := self._other()) is None:
            return None
        path = self._geodesics.path(self._geodesics.nearest(position), self._geodesics.nearest(other))
        x, y = self._geodesics.nearest(walk(path, np.array([max(length(path) - BEHIND_M, 0.0)]))[0]).tolist()
        return (x, y) if math.dist((x, y), position) > SLACK_M else None

    def reconsider(self, position: Point) -> Point | None:
        """Choose that position again, as the other person walks on."""
        return self.choose(position)
