"""Goals of a person who does not want to be seen: the nearest place that nobody of the team sees.

This person knows where everybody is, through walls too, and so is the worst that a team may meet.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence

import numpy as np

from agents.simulated.person.routine import Routine
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point

PITCH_M = 0.5
"""Spacing of the positions that the person considers."""

MOST_PLACES = 4000
"""On large maps they are farther apart, so that there are no more."""

_AT_ONCE = 128


class Evasion(Routine):
    """Chooses hiding places.

    Args:
        environment: the map as drawn, through whose walls nobody sees.
        geodesics: shortest paths of the person's centre.
        team: returns where base station and robots are.
    """

    def __init__(self, environment: Environment, geodesics: GeodesicMap, team: Callable[[], Sequence[Point]]) -> None:
        self._environment = environment
        self._geodesics = geodesics
        self._team = team
        self._goal: Point | None = None
        self._places = _grid(geodesics.environment)

    def choose(self, position: Point) -> Point | None:
        """The hidden position with the shortest path to it; None if the person is out of sight, or no position is.

        Complexity: O(m k) lines of sight and O(m) shortest paths, for k eyes and the m places nearer than that one.
        """
        eyes = self._team()
        self._goal = None
        if self._hidden(eyes, np.array([position])).all():
            return None
        here = self._geodesics.nearest(position)
        straight_m = np.hypot(*(self._places - here).T)
        order = np.argsort(straight_m, kind="stable")
        shortest_m = math.inf
        for first in range(0, len(order), _AT_ONCE):
            if straight_m[order[first]] >= shortest_m:
                break  # no way is shorter than the straight line
            some = self._places[order[first : first + _AT_ONCE]]
            some = some[self._hidden(eyes, some)]
            if len(some) == 0:
                continue
            away_m = self._geodesics.lengths(here, some)
            if away_m.min() < shortest_m:
                x, y = some[away_m.argmin()].tolist()
                self._goal, shortest_m = (x, y), float(away_m.min())
        return self._goal

    def reconsider(self, position: Point) -> Point | None:
        """Another hiding place if somebody sees the one that the person is walking to."""
        if self._goal is None or self._hidden(self._team(), np.array([self._goal])).all():
            return None
        return self.choose(position)

    def _hidden(self, eyes: Sequence[Point], places: Floats) -> Bools:
        """Which places (n, 2) none of these eyes sees: (n,)."""
        hidden = np.ones(len(places), dtype=np.bool_)
        for eye in eyes:
            hidden[hidden] = ~self._environment.line_of_sight(np.array(eye), places[hidden])
        return hidden


def _grid(free: Environment) -> Floats:
    """Places all over free space, (n, 2) metres."""
    pitch_m = max(PITCH_M, math.sqrt(free.polygon.area / MOST_PLACES))
    west, south, east, north = free.bounds
    across = np.arange(west + pitch_m / 2, east, pitch_m)
    up = np.arange(south + pitch_m / 2, north, pitch_m)
    places = np.stack(np.meshgrid(across, up, indexing="ij"), axis=-1).reshape(-1, 2)
    return places[free.contains(places)]
