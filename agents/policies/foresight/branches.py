"""Gives the robots to the persons of a crew: the thesis' minimal movement Steiner tree, and then the spares.

The tree joins the base station and the persons over the stops. A stop costs one relay, and the time that the nearest
robot needs to get there (thesis §3.5, eq. 42). The thesis' search over the robots is exponential in their number. So
the tree is found for the nearest robots, by Dreyfus and Wagner, and the robots are then assigned to its stops. The
standing relays need no time, and a robot pays for changing its branch. So the tree changes only for a clear gain.

The spares even out the branches: each goes to the person who has the fewest robots so far. Persons who walk together
share all of theirs. If the robots are too few for the tree, persons are left out, the lowest priority first.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, Literal, NamedTuple, TypeAlias

import numpy as np
from scipy.optimize import linear_sum_assignment

from planning.arrays import Bools, Floats
from planning.trees.steiner import steiner_tree

BranchState: TypeAlias = Literal["kept", "at_risk", "given_up", "sought"]

RELAY_S: Final = 8.0
"""One relay more costs as much as this time of driving."""

SWITCH_S: Final = 4.0
"""A robot changes to another branch only if that saves more than this time."""

NEVER_S: Final = 600.0
"""The time that a robot needs to a stop that it cannot reach."""

LEAF: Final = 1000.0
"""The weight of a link to a person, in relays. No tree then has two, so no chain runs over a person."""


class BranchDemand(NamedTuple):
    """What one person asks of the tree. Rows refer to the n stops."""

    name: str
    party: frozenset[str]
    """The persons who walk together with this one, and the person."""
    reached_from: Bools
    """(n,): the stops that are linked with the person."""
    reached_later_from: Bools
    """(n,): the same for where the person will probably be in some seconds."""
    is_sought: bool = False
    is_located: bool = True
    """Whether the person is ranged or heard at present."""


@dataclass(frozen=True, eq=False)
class Allotment:
    """Which robots serve whom."""

    robots: Mapping[str, tuple[str, ...]]
    """Person → the robots of the branch."""
    states: Mapping[str, BranchState]
    """Person → as in :class:`protocol.messages.Branch`."""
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
        drives_s: robot → its time to take each stop, (n,); inf where it cannot.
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
        """The branches of some persons, given by falling priority. Some chain has to reach each of them.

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
            if persons <= at_risk:  # the robot prepares for those whom it will have to keep instead
                persons |= {name for name, state in states.items() if state == "kept"}
        robots = {one.name: tuple(name for name in self._names if one.name in served[name]) for one in demands}
        return Allotment(robots, states, len(relays))

    def _choose_persons(self, demands: Sequence[BranchDemand]) -> tuple[list[BranchDemand], dict[str, BranchState]]:
        """The persons that the robots suffice for, and the state of each."""
        states: dict[str, BranchState] = {one.name: "sought" if one.is_sought else "kept" for one in demands}
        if max(self._count(demands, later=False), self._count(demands, later=True)) <= len(self._names):
            return list(demands), states
        kept = list(demands[:1])
        safe = list(demands[:1])
        for one in demands[1:]:
            fits_later = self._fits(one, safe, later=True)
            # A person who was given up stays so until the robots also suffice for the next seconds.
            was_given_up = self._before is not None and self._before.states.get(one.name) == "given_up"
            if (was_given_up and not fits_later) or not self._fits(one, kept, later=False):
                states[one.name] = "given_up"
                continue
            kept.append(one)
            if fits_later:
                safe.append(one)
            elif not one.is_sought:
                states[one.name] = "at_risk"
        return kept, states

    def _fits(self, person: BranchDemand, others: Sequence[BranchDemand], *, later: bool) -> bool:
        """Whether the robots suffice for one more person, or that person needs none beyond those of the others."""
        relays = self._count([*others, person], later=later)
        return relays <= len(self._names) or relays <= self._count(others, later=later)

    def _count(self, demands: Sequence[BranchDemand], *, later: bool) -> int:
        """The fewest relays for some persons."""
        ends = {one.name: one.reached_later_from if later else one.reached_from for one in demands}
        # A guess at somebody who was given up must not draw robots from those who are held. So it counts one more.
        before = {} if self._before is None else self._before.states
        guessed = sum(not one.is_located and before.get(one.name) == "given_up" for one in demands)
        return len(self._search(ends, 0.0)) + guessed

    def _find_tree(self, ends: Mapping[str, Bools]) -> dict[int, set[str]]:
        """The tree of least movement, or that of the fewest relays if the robots are too few for the former."""
        relays = self._search(ends, 1.0 / RELAY_S)
        return relays if len(relays) <= len(self._names) else self._search(ends, 0.1 / NEVER_S / len(self._linked))

    def _search(self, ends: Mapping[str, Bools], per_s: float) -> dict[int, set[str]]:
        """The stops of a cheapest tree's relays, each with the persons beyond it, if a second costs so many relays."""
        stops = len(self._linked)
        persons = list(ends)
        half = 0.5 * (1.0 + per_s * self._nearest_s)
        weights = np.full((stops + len(persons),) * 2, np.inf)
        weights[:stops, :stops] = np.where(self._linked, half[:, None] + half, np.inf)
        weights[stops:, :stops] = np.where([*ends.values()], LEAF + half, np.inf)
        weights[:stops, stops:] = weights[stops:, :stops].T
        tree = steiner_tree(weights, [0, *range(stops, len(weights))])
        parents = {0: 0}
        edges = tree.edges.tolist()
        for _ in edges:
            parents |= {
                far: near
                for edge in edges
                for near, far in (edge, edge[::-1])
                if near in parents and far not in parents
            }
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
        sizes = {party: sum(not party.isdisjoint(served) for _, served in posts) for party in reversed(parties)}
        while len(posts) < len(self._names):
            party = min(sizes, key=sizes.__getitem__)
            sizes[party] += 1
            # A spare is of use where it can see the person.
            posts.append((self._drives_s[:, parties[party].reached_from].min(axis=1), set(party)))
        costs_s = [drives_s + SWITCH_S * self._would_switch(served) for drives_s, served in posts]
        rows, columns = linear_sum_assignment(np.reshape(costs_s, (len(posts), len(self._names))))
        return {self._names[column]: posts[row][1] for row, column in zip(rows, columns, strict=True)}

    def _would_switch(self, served: Collection[str]) -> Bools:
        """Which robots (k,) have served none of these persons so far."""
        before = {} if self._before is None else self._before.robots
        return np.array([not any(name in before.get(person, ()) for person in served) for name in self._names])
