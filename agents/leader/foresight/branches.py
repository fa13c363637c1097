"""Allots the robots to the persons of a crew: first the relays, by a Steiner tree, and then the spares.

The robots that serve one person of a crew are that person's *branch*. The tree joins the base station and the persons
over *stops*, which are candidate positions for relays. It is the thesis' minimal movement Steiner tree (§3.5, eq. 42).
Measured in relays, each stop of the tree costs

    1 + (driving time of the nearest robot to the stop) / RELAY_S

The thesis' search over the robots is exponential in their number. So this module assumes the nearest robot for each
stop, and finds the tree by the algorithm of Dreyfus and Wagner. It then assigns the robots to the tree's stops. The
current relays need no driving time, and a robot pays ``SWITCH_S`` for changing its branch. So the tree changes only for
a clear gain.

The spares even out the branches: each spare goes to the person who has the fewest robots. Persons who walk together
share all their robots. If the robots are too few for the tree, persons are left out, the lowest priority first.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Literal, NamedTuple, TypeAlias

import numpy as np
import scipy

from planning.arrays import Bools, Floats
from planning.trees.steiner import steiner_tree

BranchState: TypeAlias = Literal["kept", "at_risk", "given_up", "sought"]

RELAY_S: Final = 8.0
"""Driving time that costs as much as one more relay."""

SWITCH_S: Final = 4.0
"""A robot changes to another branch only if that saves more than this time."""

NEVER_S: Final = 600.0
"""The driving time that is assumed for a stop that a robot cannot reach."""

PERSON_LINK_COST: Final = 1000.0
"""Cost of a link to a person, in relays. It is high, so that each person is a leaf and never serves as a relay."""


class BranchDemand(NamedTuple):
    """What one person needs from the tree. The arrays refer to the n stops."""

    name: str
    party: frozenset[str]
    """The names of this person and of all who walk together with them."""
    reached_from: Bools
    """(n,): the stops that are linked with the person."""
    reached_later_from: Bools
    """(n,): the stops that are linked with the person's likely position in some seconds."""
    is_sought: bool = False
    """Whether the team is searching for the person."""
    is_located: bool = True
    """Whether the person is ranged or heard at present."""


@dataclass(frozen=True, eq=False)
class Allotment:
    """Which robots serve which person."""

    robots: Mapping[str, tuple[str, ...]]
    """Person → the robots of the branch."""
    states: Mapping[str, BranchState]
    """Person → the state of their branch, as in :class:`protocol.messages.Branch`."""
    relays_needed: int
    """The number of relays that the whole tree needs."""

    def renamed(self, names: Mapping[str, str]) -> Allotment:
        """The allotment after robots have taken over other robots' goals and branches: old name → new name."""
        robots = {person: tuple(names.get(one, one) for one in own) for person, own in self.robots.items()}
        return Allotment(robots, self.states, self.relays_needed)


class Brancher:
    """Allots k robots on one graph of n stops.

    Args:
        linked: (n, n) bool: which stops are linked. The base station stands at the first.
        drives_s: robot → its driving time to each stop, (n,); inf if it cannot get there.
        before: the last allotment; None if there is none.
    """

    def __init__(self, linked: Bools, drives_s: Mapping[str, Floats], before: Allotment | None) -> None:
        self._names = list(drives_s)
        self._before = before
        self._linked = linked
        self._drives_s = np.minimum(np.reshape([*drives_s.values()], (-1, len(linked))), NEVER_S)
        self._nearest_s = self._drives_s.min(axis=0, initial=NEVER_S)
        self._nearest_s[0] = 0.0

    def allot(self, demands: Sequence[BranchDemand]) -> Allotment:
        """Allot the robots to persons, who are given by falling priority. A chain must exist to each person.

        Complexity: O(3^p n + 2^p n²) for p persons, and p + 1 times that if the robots are few.
        """
        kept, states = self._choose_persons(demands)
        relays = self._find_tree({one.name: one.reached_from for one in kept})
        if len(relays) > len(self._names):  # the first person alone needs more, and gets all
            robots = {one.name: tuple(self._names) if states[one.name] != "given_up" else () for one in demands}
            return Allotment(robots, states, len(relays))

        served = self._assign(relays, kept)
        at_risk = {name for name, state in states.items() if state == "at_risk"}
        for persons in served.values():
            if persons <= at_risk:  # the robot also prepares for the persons who will be kept
                persons |= {name for name, state in states.items() if state == "kept"}

        robots = {one.name: tuple(name for name in self._names if one.name in served[name]) for one in demands}
        return Allotment(robots, states, len(relays))

    def _choose_persons(self, demands: Sequence[BranchDemand]) -> tuple[list[BranchDemand], dict[str, BranchState]]:
        """The persons for whom there are enough robots, and the state of each person."""
        states: dict[str, BranchState] = {person.name: "sought" if person.is_sought else "kept" for person in demands}
        if max(self._count(demands, later=False), self._count(demands, later=True)) <= len(self._names):
            return list(demands), states

        # Add persons by priority. Those in `kept` are served now. Those in `safe` can also be served in some seconds.
        kept = list(demands[:1])
        safe = list(demands[:1])
        for person in demands[1:]:
            fits_later = self._fits(person, safe, later=True)
            # A person who was given up stays so until the robots also suffice for the next seconds.
            was_given_up = self._before is not None and self._before.states.get(person.name) == "given_up"
            if (was_given_up and not fits_later) or not self._fits(person, kept, later=False):
                states[person.name] = "given_up"
                continue

            kept.append(person)
            if fits_later:
                safe.append(person)
            elif not person.is_sought:
                states[person.name] = "at_risk"
        return kept, states

    def _fits(self, person: BranchDemand, others: Sequence[BranchDemand], *, later: bool) -> bool:
        """Whether the robots suffice for one more person, or that person needs no relays beyond those of ``others``."""
        relays = self._count([*others, person], later=later)
        return relays <= len(self._names) or relays <= self._count(others, later=later)

    def _count(self, demands: Sequence[BranchDemand], *, later: bool) -> int:
        """The fewest relays for these persons: at their current positions, or with ``later`` in some seconds."""
        ends = {one.name: one.reached_later_from if later else one.reached_from for one in demands}

        # Count one more relay for each person who was given up and is not located. Their position is only a guess,
        # which should not take robots from other persons.
        before = {} if self._before is None else self._before.states
        guessed = sum(not one.is_located and before.get(one.name) == "given_up" for one in demands)
        return len(self._search(ends, 0.0)) + guessed

    def _find_tree(self, ends: Mapping[str, Bools]) -> dict[int, set[str]]:
        """The tree of least movement. If the robots are too few for it, the tree with the fewest relays."""
        relays = self._search(ends, 1.0 / RELAY_S)
        return relays if len(relays) <= len(self._names) else self._search(ends, 0.1 / NEVER_S / len(self._linked))

    def _search(self, ends: Mapping[str, Bools], per_s: float) -> dict[int, set[str]]:
        """The stops of the relays in a cheapest tree, each with the persons whom it serves.

        ``ends`` has the stops that are linked with each person. ``per_s`` is the cost of a second of driving, in
        relays.
        """
        stops = len(self._linked)
        persons = list(ends)

        # Each link bears half of the cost of the stops at its two ends.
        half = 0.5 * (1.0 + per_s * self._nearest_s)
        weights = np.full((stops + len(persons),) * 2, np.inf)
        weights[:stops, :stops] = np.where(self._linked, half[:, None] + half, np.inf)
        weights[stops:, :stops] = np.where([*ends.values()], PERSON_LINK_COST + half, np.inf)
        weights[:stops, stops:] = weights[stops:, :stops].T
        tree = steiner_tree(weights, [0, *range(stops, len(weights))])

        # Root the tree at the base station.
        parents = {0: 0}
        edges = tree.edges.tolist()
        for _ in edges:
            parents |= {
                far: near
                for edge in edges
                for near, far in (edge, edge[::-1])
                if near in parents and far not in parents
            }

        # Walk from each person to the root.
        relays: dict[int, set[str]] = {}
        for leaf, person in enumerate(persons, stops):
            node = leaf
            while node := parents[node]:
                relays.setdefault(node, set()).add(person)
        return relays

    def _assign(self, relays: Mapping[int, set[str]], kept: Sequence[BranchDemand]) -> dict[str, set[str]]:
        """Robot → the persons whom it serves, as a relay or as a spare."""
        names = {one.name for one in kept}
        parties = {one.party & names: one for one in reversed(kept)}
        posts = [
            (self._drives_s[:, stop], {name for party in parties if party & beyond for name in party})
            for stop, beyond in relays.items()
        ]

        # Add a post for each spare, in the party that has the fewest robots.
        sizes = {party: sum(not party.isdisjoint(served) for _, served in posts) for party in reversed(parties)}
        while len(posts) < len(self._names):
            party = min(sizes, key=sizes.__getitem__)
            sizes[party] += 1
            # A spare is of use where it can see the person.
            posts.append((self._drives_s[:, parties[party].reached_from].min(axis=1), set(party)))

        costs_s = [drives_s + SWITCH_S * self._would_switch(served) for drives_s, served in posts]
        rows, columns = scipy.optimize.linear_sum_assignment(np.reshape(costs_s, (len(posts), len(self._names))))
        return {self._names[column]: posts[row][1] for row, column in zip(rows, columns, strict=True)}

    def _would_switch(self, served: Collection[str]) -> Bools:
        """Which robots (k,) served none of these persons in the last allotment."""
        before = {} if self._before is None else self._before.robots
        return np.array([not any(name in before.get(person, ()) for person in served) for name in self._names])
