"""Chooses where robots go to search for a person who has been lost for a long time.

A chain finds a person who is just round the next corner. Farther away, only its last robot could find them, and slowly.
So the robots leave the chain and spread out. Each robot goes to a stop that it reaches soon, and from which it sees
much of the search map (:mod:`agents.belief.tracking.search_map`):

    gain(stop) = probability that the person is in sight of it, and of no goal that is chosen already
    value(robot, stop) = gain(stop) · exp(-travel time / SEARCH.patience_s)

The value of a robot's previous goal is multiplied by ``SEARCH.keeping``. The choice is greedy: the pair of robot and
stop with the highest value comes first. The result is not optimal, but near the optimum in tests.

If walls can stop messages, a robot that finds the person without a link to the others cannot report it, and the team
splits. So a stop that has no link to the chain or to a goal gets robots as relays. Together they are a *party*. Its
value is divided by its number of robots, and the travel time is that of the robot which arrives last.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.tracking.constants import SEARCH
from agents.leader.drives.stop_graph import Barred, StopGraph
from planning.arrays import Bools, Floats, Ints
from protocol.messages import Point


class SearchParty:
    """Spreads searching robots over the n stops of one plan. Positions are metres in the map frame.

    Args:
        stops: the stops, with their links and travel times.
        chances: (m,): the probability that the person is at each position of the search map.
        chain: the positions of the base station and of the relays that stay.
    """

    def __init__(self, stops: StopGraph, chances: Floats, chain: Sequence[Point]) -> None:
        self._stops = stops
        self._chances = chances
        self._chain = chain
        self._needs_links = stops.roadmap.briefing.radio.ends_at_walls

        # Only placements serve as lookouts.
        self._sees = np.zeros((len(stops.positions), len(chances)), np.bool_)
        self._sees[stops.placements] = stops.roadmap.lookouts

    def measure_linked_share(self, robots: int) -> float:
        """The share of the person's probability that so many robots can search while linked to the chain."""
        chances = self._chances
        if not self._needs_links or not chances.any():
            return 1.0
        is_reached = self._count_relays(self._linked_with(self._chain), robots) < robots
        return float(chances[self._sees[is_reached].any(axis=0)].sum() / chances.sum())

    def spread(
        self, robots: Mapping[str, Point], before: Mapping[str, Point], barred: Barred, *, keeps_links: bool
    ) -> dict[str, Point]:
        """The goal of each robot. A robot stays where it is if nothing is left for it to search.

        Args:
            robots: the robots' positions.
            before: the robots' previous goals.
            barred: the stops to which some robots must not go.
            keeps_links: whether the robots stay joined to the chain.

        Complexity: O(k n (m + n)) for k robots.
        """
        stops = self._stops
        unseen = self._chances.astype(np.float64)
        is_free = self._clear_of(self._chain)
        is_linked = self._linked_with(self._chain) if self._needs_links and keeps_links else np.ones_like(is_free)
        discounts = {name: self._discount(name, at, before.get(name)) for name, at in robots.items()}
        for name, is_barred in barred.items():
            discounts[name][is_barred] = 0.0

        goals: dict[str, Point] = {}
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

            for name, row in party.items():
                goals[name] = stops[row]
                unseen[self._sees[row]] = 0.0
                del discounts[name]
            is_free &= self._clear_of(goals.values())
            if is_linked[[*party.values()]].any() and not is_linked.all():
                is_linked |= stops.linked[[*party.values()]].any(axis=0)

        return self._settle(goals, robots)

    def _discount(self, robot: str, position: Point, before: Point | None) -> Floats:
        """The factor (n,) on the gain of each stop, for a robot whose previous goal is ``before``."""
        is_kept = (self._stops.positions == before).all(axis=1)
        discounts = np.exp(-self._stops.drives_s(robot, position) / SEARCH.patience_s)
        return np.where(is_kept, SEARCH.keeping * discounts, discounts)

    def _count_relays(self, is_linked: Bools, most: int) -> Ints:
        """How many relays (n,) join each stop to those that are linked, up to ``most``."""
        if is_linked.all():  # spares the table of links
            return np.zeros(len(is_linked), dtype=np.int64)
        relays = self._stops.count_relays(is_linked)
        return np.where(relays < 0, most, np.minimum(relays, most))

    def _form_party(
        self, gains: Floats, relays: Ints, is_free: Bools, discounts: Mapping[str, Floats]
    ) -> tuple[float, dict[str, int]]:
        """The value of the best lookout with its relays, and the stop of each of these robots."""
        name, row = _choose_pair(gains, discounts)
        gain = gains[row]
        party = {name: row}
        while relays[row] and gain:
            is_free = is_free & self._clear_of([self._stops[row]])
            if not (is_next := is_free & self._stops.linked[row] & (relays == relays[row] - 1)).any():
                return 0.0, {}
            others = {name: one for name, one in discounts.items() if name not in party}
            name, row = _choose_pair(is_next.astype(np.float64), others)
            if not is_next[row]:  # no robot can get to any of these stops
                return 0.0, {}
            party[name] = row

        return gain * min(discounts[name][row] for name, row in party.items()) / len(party), party

    def _linked_with(self, chain: Sequence[Point]) -> Bools:
        """Which stops (n,) are linked with a member of a chain."""
        return np.asarray(self._stops.linked[self._stops.rows_of(chain)].any(axis=0))

    def _clear_of(self, taken: Iterable[Point]) -> Bools:
        """Which stops (n,) leave enough room to some occupied positions."""
        return np.asarray((cdist([*taken], self._stops.positions) > self._stops.roadmap.apart_m).all(axis=0))

    def _settle(self, goals: Mapping[str, Point], robots: Mapping[str, Point]) -> dict[str, Point]:
        """Add a goal for each robot without one: the nearest stop that is free, which is usually its position."""
        settled = dict(goals)
        for name in sorted(robots.keys() - goals.keys()):
            is_free = self._clear_of([*self._chain, *settled.values()])
            away_s = np.where(is_free, self._stops.drives_s(name, robots[name]), math.inf)
            settled[name] = self._stops[int(away_s.argmin())] if away_s.min() < math.inf else robots[name]
        return {name: settled[name] for name in robots}


def _choose_pair(gains: Floats, discounts: Mapping[str, Floats]) -> tuple[str, int]:
    """The robot and the stop with the highest discounted gain. ``gains`` and each discount have the shape (n,)."""
    values = {name: gains * discount for name, discount in discounts.items()}
    name = max(values, key=lambda one: float(values[one].max()))
    return name, int(values[name].argmax())
