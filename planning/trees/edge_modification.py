"""The cheapest tree that differs from a given one in one edge: thesis §3.6, algorithm 7, corrected, in O(k² N²).

An edge is removed, and another edge joins the two remaining trees. Algorithm 7 solves the tree programme for each of
the O(k³) resulting trees, in O(k⁴ N²). Its line 3 needs a correction: (m, n) must run over nodes on *different* sides
of the cut, because otherwise the result is not a tree. Algorithm 7 repeats most of its work, which this module avoids.
Let

    M_ij(v) = min over u of move_i(u) + sum over neighbours l ≠ j of i of M_li(u) + μ W[u, v]

be the *message* from i to j. It is the cost of i's side of the edge (i, j), if that side is attached to j in placement
v. The cost of a tree rooted in any node is the sum of the messages that arrive at that node. Cutting (i, j) changes
only the messages that lead away from the cut. So each of the k − 1 cuts needs k − 2 new messages, and one more min-plus
product for each node of the smaller side. Each new edge then costs only the minimum of a sum of two vectors.

All cuts are processed together, and each round goes one edge farther from the cut. So many products can be computed at
once (`planning.trees.min_plus`).

If nodes may idle, a branch without a needed node (an *end*) sends no message, because that branch would be dropped
(`planning.trees.known_topology`).
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.trees.known_topology import neighbours_of
from planning.trees.min_plus import SparseLinks, min_plus

ROUNDING: Final = 1e-12
"""Least relative saving that counts as an improvement."""

Edge = tuple[int, int]


@dataclass(frozen=True, slots=True)
class Exchange:
    """The exchange of one edge of a tree for another."""

    cost: float
    """Cost of the resulting tree."""
    cut: Edge
    added: Edge

    def applied(self, tree: Ints) -> Ints:
        """The tree, (m, 2) int, after the exchange."""
        modified = tree.copy()
        modified[(tree == self.cut).all(axis=1) | (tree == self.cut[::-1]).all(axis=1)] = self.added
        return modified


def best_modification(links: SparseLinks, move: Floats, tree: Ints, ends: list[int]) -> tuple[float, Ints]:
    """The cheapest among the given tree and all trees that differ from it in one edge.

    Args:
        links: the links among N placements.
        move: (k, N) float, not negative: cost for node i to go to placement v; inf if it cannot.
        tree: (k − 1, 2) int: pairs of nodes.
        ends: the nodes that are needed. Give all nodes if no node is allowed to idle.

    Returns:
        Cost and edges of the cheapest tree. The given tree wins a tie. The cost is inf if no tree can be placed.

    Complexity: O(k² N²) for the products and O(k³ N) for the sums.
    """
    cost, exchanges = find_exchanges(links, move, tree, ends)
    return (exchanges[0].cost, exchanges[0].applied(tree)) if exchanges else (cost, tree)


def find_exchanges(
    links: SparseLinks, move: Floats, tree: Ints, ends: list[int], cuts: Collection[Edge] | None = None
) -> tuple[float, list[Exchange]]:
    """For each edge of a tree, find the best replacement, if any replacement makes the tree cheaper.

    Arguments and complexity as for :func:`best_modification`; if ``cuts`` is given, only these edges are exchanged.

    Returns:
        The cost of the given tree (inf if it cannot be placed), and the exchanges with the cheapest result first.
    """
    messages = _Messages(links, move, tree, ends)
    cost = float(messages.rooted(ends[0]).min())
    exchanges = []

    parted = messages.cuts(cuts)
    smaller = [min(sides, key=lambda side: len(side.nodes)) for sides in parted]
    rows = [side.rooted for side in smaller]
    hung = np.split(min_plus(links, np.concatenate(rows)), np.cumsum([len(row) for row in rows])[:-1]) if rows else []

    for (first, second), near, hanging in zip(parted, smaller, hung, strict=True):
        far = second if near is first else first
        totals = (far.rooted[:, None] + hanging).min(axis=2)
        place, other = np.unravel_index(np.argmin(totals), totals.shape)
        if totals[place, other] < cost * (1.0 - ROUNDING):
            exchanges.append(Exchange(float(totals[place, other]), first.cut, (far.nodes[place], near.nodes[other])))
    return cost, sorted(exchanges, key=lambda exchange: exchange.cost)


class _Side:
    """The tree on i's side after the edge (i, j) is cut."""

    def __init__(self, cut: Edge) -> None:
        self.cut = cut
        self.nodes: list[int] = [cut[0]]
        self.parents: dict[int, int] = {cut[0]: cut[1]}
        """Node → its neighbour towards the cut."""
        self.arriving: dict[int, Floats] = {}
        """Node (except i) → the message from its parent after the cut."""
        self.rooted = np.empty((0, 0))
        """(n, N) float: cost of this side, rooted in each of its nodes."""


class _Messages:
    """The messages of the uncut tree, and the messages that a cut changes."""

    def __init__(self, links: SparseLinks, move: Floats, tree: Ints, ends: list[int]) -> None:
        self._links = links
        self._move = move
        self._neighbours = neighbours_of(tree, len(move))
        self._edges: list[Edge] = [(i, j) for i, j in tree.tolist()]
        self._messages: dict[Edge, Floats] = {}
        self._ends: dict[Edge, int] = {}
        """Edge (i, j) → number of ends on i's side."""
        waiting = self._edges + [(j, i) for i, j in self._edges]
        while waiting:
            ready = [(i, j) for i, j in waiting if all((n, i) in self._messages for n in self._neighbours[i] if n != j)]
            for i, j in ready:
                self._ends[i, j] = (i in ends) + sum(self._ends[n, i] for n in self._neighbours[i] if n != j)
            products = min_plus(links, np.stack([self.rooted(i, j) for i, j in ready]))
            self._messages.update(zip(ready, products, strict=True))
            waiting = [edge for edge in waiting if edge not in self._messages]

    def rooted(self, i: int, without: int = -1, side: _Side | None = None) -> Floats:
        """The cost (N,) of the tree or of ``side`` for each placement of i. The branch of ``without`` is left out."""
        total: Floats = self._move[i].copy()
        for n in self._neighbours[i]:
            if n == without:
                continue
            if side is None or n != side.parents[i]:
                if self._ends[n, i]:
                    total += self._messages[n, i]
            elif i != side.cut[0] and self._ends[n, i] > self._ends[side.cut[::-1]]:  # some ends remain on this side
                total += side.arriving[i]
        return total

    def cuts(self, among: Collection[Edge] | None) -> list[tuple[_Side, _Side]]:
        """Both sides of each edge in ``among`` (default: all edges), if each of its two sides has a needed node."""
        cuts = [
            (_Side((i, j)), _Side((j, i)))
            for i, j in self._edges
            if self._ends[i, j] and self._ends[j, i] and (among is None or (i, j) in among or (j, i) in among)
        ]
        sides = [side for pair in cuts for side in pair]
        steps = [(side, side.cut[0], n) for side in sides for n in self._neighbours[side.cut[0]] if n != side.cut[1]]
        while steps:
            products = min_plus(self._links, np.stack([self.rooted(i, n, side) for side, i, n in steps]))
            for (side, i, n), product in zip(steps, products, strict=True):
                side.nodes.append(n)
                side.parents[n] = i
                side.arriving[n] = product
            steps = [(side, n, other) for side, i, n in steps for other in self._neighbours[n] if other != i]
        for side in sides:
            side.rooted = np.stack([self.rooted(i, side=side) for i in side.nodes])
        return cuts
