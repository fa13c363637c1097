"""Chooses where robots go to search for a person who has been lost for a long time.

A chain finds a person who is just round the next corner. Farther away, only its last robot could find them, and slowly.
So the robots leave the chain and spread out. Each robot goes to a placement (a candidate position) that it reaches
soon, and from which it sees much of the search map (:mod:`agents.belief.tracking.search_map`):

    gain(placement) = probability that the person is in sight of it, and of no goal that is chosen already
    value(robot, placement) = gain(placement) · exp(-driving time / SEARCH.patience_s)

The value of a robot's previous goal is multiplied by ``SEARCH.keeping``. The choice is greedy: the pair of robot and
placement with the highest value comes first. The result is not optimal, but near the optimum in tests.

If walls block the radio, a robot that finds the person out of sight of all other robots cannot report it, and the team
splits. So a placement that has no link to the chain or to a goal gets robots as relays. Together they are a *party*.
Its value is divided by its number of robots, and the driving time is that of the robot which arrives last.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import cached_property

import numpy as np

from agents.belief.tracking.constants import SEARCH
from agents.policies.fleet import Fleet
from planning.arrays import Bools, Floats, Ints
from planning.links.link_model import LinkModel
from planning.placements.placement_graph import PlacementGraph
from planning.trees.relays import count_links
from protocol.messages import Point


class SearchParty:
    """Spreads searching robots over one map.

    Args:
        links: the links by which robots see the person.
        graph: the N placements at which robots can stand.
        hides: (n, 2) float, metres: the positions of the search map.
        apart_m: least distance between two robots.
        speed_m_s: the speed of the robots.
        joined: whether walls block the radio.
        fleet: the kinds of the robots that have another speed, or cannot reach all placements.
    """

    def __init__(
        self,
        links: LinkModel,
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
        self._links = links
        self._graph = graph
        self._hides = hides
        self._apart_m = apart_m
        self._speed_m_s = speed_m_s

    @cached_property
    def _sees(self) -> Bools:
        """(N, n) bool: which placements see which positions of the search map."""
        return self._links.in_sight.between(self._graph.positions, self._hides)

    @cached_property
    def _joins(self) -> Bools:
        """(N, N) bool: which placements have a link in sight of each other."""
        places = self._graph.positions
        return self._links.in_sight.restrict(self._graph.visible, places, places)

    def measure_linked_share(self, chances: Floats, robots: int, chain: Sequence[Point]) -> float:
        """The share of the probabilities ``chances`` (n,) that so many robots can search while linked to a chain."""
        if not self._joined or not chances.any():
            return 1.0
        is_reached = self._count_relays(self._in_view(chain), robots) < robots
        return float(chances[self._sees[is_reached].any(axis=0)].sum() / chances.sum())

    def places(
        self,
        chances: Floats,
        robots: Mapping[str, Point],
        before: Mapping[str, Point],
        obstacles: Sequence[Point] = (),
        chain: Sequence[Point] = (),
    ) -> dict[str, Point]:
        """The goal of each robot. A robot stays where it is if nothing is left for it to search.

        Args:
            chances: (n,) float: the probability that the person is at each position of the search map.
            robots: the robots' positions, in free space.
            before: the robots' previous goals.
            obstacles: positions that are occupied.
            chain: the positions of the base station and of the relays that stay; empty if the robots need no links.

        Complexity: O(k N (n + N)) for k robots.
        """
        places = self._graph.positions
        unseen = chances.astype(np.float64)
        is_free = np.ones(len(places), dtype=np.bool_)
        for obstacle in obstacles:
            is_free &= self._clear_of(obstacle)

        discounts = {name: np.exp(-self._drives_s(name, here) / SEARCH.patience_s) for name, here in robots.items()}
        for name, goal in before.items():
            if name in discounts:
                is_previous = np.all(self._places_of(name) == goal, axis=1)
                discounts[name] = np.where(is_previous, SEARCH.keeping, 1.0) * discounts[name]

        goals: dict[str, Point] = {}
        is_linked = self._in_view(chain) if self._joined and chain else np.ones(len(places), dtype=np.bool_)
        while discounts:
            gains = np.where(is_free, self._sees @ unseen, 0.0)
            relays = self._count_relays(is_linked, len(discounts))
            if not goals and not gains[relays < len(discounts)].any():  # a robot without a link is better than none
                relays[:] = 0
            lookouts = (np.where(relays == count, gains, 0.0) for count in range(len(discounts)))
            parties = [self._form_party(one, relays, is_free, discounts) for one in lookouts if one.any()]
            value, party = max(parties, key=lambda one: one[0], default=(0.0, {}))
            if value <= 0.0:
                break

            for name, place in party.items():
                x, y = self._places_of(name)[place].tolist()
                goals[name] = (x, y)
                unseen[self._sees[place]] = 0.0
                is_free &= self._clear_of((x, y))
                del discounts[name]
            if is_linked[[*party.values()]].any() and not is_linked.all():
                is_linked |= self._in_view([goals[name] for name in party])

        return self._settle(goals, robots, obstacles)

    def _count_relays(self, is_linked: Bools, most: int) -> Ints:
        """How many relays (N,) join each placement to those that are linked, up to ``most``."""
        if is_linked.all():  # spares the table of links
            return np.zeros(len(is_linked), dtype=np.int64)
        relays = count_links(self._joins, is_linked)
        return np.where(relays < 0, most, np.minimum(relays, most))

    def _form_party(
        self, gains: Floats, relays: Ints, is_free: Bools, discounts: Mapping[str, Floats]
    ) -> tuple[float, dict[str, int]]:
        """The value of the best lookout with its relays, and the placement of each of these robots."""
        name, place = _choose_pair(gains, discounts)
        gain = gains[place]
        party = {name: place}
        while relays[place] and gain:
            is_free = is_free & self._clear_of(tuple(self._graph.positions[place]))
            if not (is_next := is_free & self._joins[place] & (relays == relays[place] - 1)).any():
                return 0.0, {}
            others = {name: one for name, one in discounts.items() if name not in party}
            name, place = _choose_pair(is_next.astype(np.float64), others)
            party[name] = place

        return gain * min(discounts[name][place] for name, place in party.items()) / len(party), party

    def _places_of(self, robot: str) -> Floats:
        """The positions (N, 2) at which this robot stands for each of the placements; metres."""
        return (self._fleet[robot].graph if robot in self._fleet else self._graph).positions

    def _drives_s(self, robot: str, here: Point) -> Floats:
        """A robot's driving time (N,) to each placement; inf if it cannot get there."""
        if (kind := self._fleet.get(robot)) is None:
            return self._graph.distances_from(here) / self._speed_m_s
        return kind.graph.distances_from(here) / kind.speed_m_s

    def _in_view(self, chain: Sequence[Point]) -> Bools:
        """Which placements (N,) are linked with a member of a chain."""
        return np.asarray(self._links.linked(chain, self._graph.positions).any(axis=0))

    def _clear_of(self, taken: Point) -> Bools:
        """Which placements (N,) leave enough room to an occupied position."""
        return np.asarray(np.hypot(*(self._graph.positions - taken).T) > self._apart_m)

    def _settle(
        self, goals: Mapping[str, Point], robots: Mapping[str, Point], obstacles: Sequence[Point]
    ) -> dict[str, Point]:
        """Add a goal for each robot without one: its position, or the nearest free placement if that is occupied."""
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


def _choose_pair(gains: Floats, discounts: Mapping[str, Floats]) -> tuple[str, int]:
    """The robot and the placement with the highest discounted gain. ``gains`` and each discount have the shape (N,)."""
    values = {name: gains * discount for name, discount in discounts.items()}
    name = max(values, key=lambda one: float(values[one].max()))
    return name, int(values[name].argmax())
