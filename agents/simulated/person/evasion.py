"""Goals of a person who does not want to be seen: the nearest position that no member of the team sees.

This person knows where everybody is, even through walls, and so is the worst case for a team.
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
"""Greatest number of positions that the person considers. On a large map, the spacing grows to keep this limit."""

_AT_ONCE = 128


class Evasion(Routine):
    """Chooses hiding places.

    Args:
        environment: the map as drawn, through whose walls nobody sees.
        geodesics: shortest paths of the person's centre.
        team: returns the positions of the base station and the robots.
    """

    def __init__(self, environment: Environment, geodesics: GeodesicMap, team: Callable[[], Sequence[Point]]) -> None:
        self._environment = environment
        self._geodesics = geodesics
        self._team = team
        self._goal: Point | None = None
        self._places = _grid(geodesics.environment)

    def choose(self, position: Point) -> Point | None:
        """Return the hidden position with the shortest path to it.

        The result is None if the person is hidden already, or if no position is hidden.

        Complexity: O(m k) lines of sight and O(m) shortest paths, for k observers and the m positions nearer than the
        result.
        """
        observers = self._team()
        self._goal = None
        if self._hidden(observers, np.array([position])).all():
            return None

        here = self._geodesics.nearest(position)
        straight_m = np.hypot(*(self._places - here).T)
        order = np.argsort(straight_m, kind="stable")

        shortest_m = math.inf
        for first in range(0, len(order), _AT_ONCE):
            if straight_m[order[first]] >= shortest_m:
                break  # no path is shorter than the straight line
            some = self._places[order[first : first + _AT_ONCE]]
            some = some[self._hidden(observers, some)]
            if len(some) == 0:
                continue
            away_m = self._geodesics.lengths(here, some)
            if away_m.min() < shortest_m:
                x, y = some[away_m.argmin()].tolist()
                self._goal, shortest_m = (x, y), float(away_m.min())
        return self._goal

    def reconsider(self, position: Point) -> Point | None:
        """Return another hiding place if a member of the team sees the person's present goal."""
        if self._goal is None or self._hidden(self._team(), np.array([self._goal])).all():
            return None
        return self.choose(position)

    def _hidden(self, observers: Sequence[Point], places: Floats) -> Bools:
        """Return a mask (n,) of the positions (n, 2) that no observer sees."""
        hidden = np.ones(len(places), dtype=np.bool_)
        for observer in observers:
            hidden[hidden] = ~self._environment.line_of_sight(np.array(observer), places[hidden])
        return hidden


def _grid(free: Environment) -> Floats:
    """Return a grid of positions (n, 2) over the free space, in metres."""
    spacing_m = max(PITCH_M, math.sqrt(free.polygon.area / MOST_PLACES))
    west, south, east, north = free.bounds
    across = np.arange(west + spacing_m / 2, east, spacing_m)
    up = np.arange(south + spacing_m / 2, north, spacing_m)
    places = np.stack(np.meshgrid(across, up, indexing="ij"), axis=-1).reshape(-1, 2)
    return places[free.contains(places)]
