"""Where robots go to look for a person who has been lost for long.

A chain finds a person round the next corner. Farther off, only its end finds anything, and slowly. So the robots leave
the chain and spread: each goes to the place from which it soon sees most of where the person may be
(:mod:`agents.tracking.search_map`) and no other robot looks.

Robots and places are chosen one after another, the best pair first. That is no optimum, but near it in tests.

Where radio ends at walls, a robot that finds the person out of sight of all others cannot report it. So as long as
there is a chain, the others look from where its members or each other see them, if anything can be seen from there.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import cached_property

import numpy as np

from agents.policies.fleet import Fleet
from agents.tracking.constants import SEARCH
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.placements.placement_graph import PlacementGraph
from protocol.messages import Point


class SearchParty:
    """Spreads robots over one map.

    Args:
        environment: the map in which robots see the person, or the link model on it.
        graph: N places where robots can stand.
        hides: (n, 2) float, metres: the places of the search map.
        apart_m: least distance between two robots.
        speed_m_s: of the robots.
        joined: whether radio ends at walls.
        fleet: the robots that have another speed than this one, or do not reach all of these places.
    """

    def __init__(
        self,
        environment: Environment | LinkModel,
        graph: PlacementGraph,
        hides: Floats,
        *,
        apart_m: float,
        speed_m_s: float,
        joined: bool = False,
        fleet: Fleet | None = None,
    ) -> None:
        self._joined = joined
        self._fleet = fleet or {}
        self._links = LinkModel.of(environment)
        self._graph = graph
        self._hides = hides
        self._apart_m = apart_m
        self._speed_m_s = speed_m_s

    @cached_property
    def _sees(self) -> Bools:
        """(N, n) bool: what is seen from where."""
        return self._links.in_sight.between(self._graph.positions, self._hides)

    def places(
        self,
        chances: Floats,
        robots: Mapping[str, Point],
        before: Mapping[str, Point],
        obstacles: Sequence[Point] = (),
        chain: Sequence[Point] = (),
    ) -> dict[str, Point]:
        """Where each robot goes; one for which nothing is left to look at stays where it is.

        Args:
            chances: (n,) float: how likely the person is at each place of the search map.
            robots: their positions, in free space.
            before: where they were sent last.
            obstacles: places where nobody else can stand.
            chain: places of the base station and of relays that stay; empty if none do.

        Complexity: O(k N n) for k robots.
        """
        chosen = SEARCH
        places = self._graph.positions
        left = chances.astype(np.float64)
        free = np.ones(len(places), dtype=np.bool_)
        for obstacle in obstacles:
            free &= self._clear_of(obstacle)
        soon = {name: np.exp(-self._drives_s(name, here) / chosen.patience_s) for name, here in robots.items()}
        for name, goal in before.items():
            if name in soon:
                soon[name] = np.where(np.all(self._places_of(name) == goal, axis=1), chosen.keeping, 1.0) * soon[name]
        goals: dict[str, Point] = {}
        heard = self._in_view(chain) if self._joined and chain else None
        while len(goals) < len(robots):
            gains = np.where(free, self._sees @ left, 0.0)
            if heard is not None and (gains * heard).any():
                gains *= heard
            worth = {name: gains * soon[name] for name in robots if name not in goals}
            name = max(worth, key=lambda one: float(worth[one].max()))
            place = int(worth[name].argmax())
            if worth[name][place] <= 0.0:
                break
            x, y = self._places_of(name)[place].tolist()
            goals[name] = (x, y)
            left[self._sees[place]] = 0.0
            free &= self._clear_of((x, y))
            if heard is not None and heard[place]:
                heard |= self._in_view([(x, y)])
        return self._settle(goals, robots, obstacles)

    def _places_of(self, robot: str) -> Floats:
        """Where a robot stands at each of the places, (N, 2), metres."""
        return (self._fleet[robot].graph if robot in self._fleet else self._graph).positions

    def _drives_s(self, robot: str, here: Point) -> Floats:
        """How long a robot drives to each of the places, (N,); inf if it cannot get there."""
        if (kind := self._fleet.get(robot)) is None:
            return self._graph.distances_from(here) / self._speed_m_s
        return kind.graph.distances_from(here) / kind.speed_m_s

    def _in_view(self, chain: Sequence[Point]) -> Bools:
        """Which places (N,) somebody of a chain sees."""
        return np.asarray(self._links.linked(chain, self._graph.positions).any(axis=0))

    def _clear_of(self, taken: Point) -> Bools:
        """Which places (N,) a robot can stand at beside somebody."""
        return np.asarray(np.hypot(*(self._graph.positions - taken).T) > self._apart_m)

    def _settle(
        self, goals: Mapping[str, Point], robots: Mapping[str, Point], obstacles: Sequence[Point]
    ) -> dict[str, Point]:
        """The goals, and a place for each of the others: where it is, or the nearest that is clear of all goals."""
        settled = dict(goals)
        for name in sorted(robots.keys() - goals.keys()):
            here = robots[name]
            taken = [*obstacles, *settled.values()]
            if any(math.dist(here, other) <= self._apart_m for other in taken):
                free = np.logical_and.reduce([self._clear_of(other) for other in taken])
                away_s = np.where(free, self._drives_s(name, here), np.inf)
                if np.isfinite(away_s).any():
                    x, y = self._places_of(name)[away_s.argmin()].tolist()
                    here = (x, y)
            settled[name] = here
        return {name: settled[name] for name in robots}
