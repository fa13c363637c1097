"""Redeployment if there are too many robots for an exact search: a local optimum, and a lower bound.

A tree is a local optimum if no exchange of a single edge makes it cheaper, and its robots are assigned to its
placements at the least cost (thesis §3.4, optimal identification). Thesis §3.6 makes one exchange and no reassignment.

The starting tree of a search matters more than its steps. The trees of the Lagrangian relaxation in
`planning.trees.redeployment_bound` are good starts. They have the right shape but use some robots twice, so their nodes
are assigned to robots anew. Each update of the relaxation's prices gives such a start. The present tree is a further
start. Everything is deterministic.

The work is limited by the number of links visited (:data:`EFFORT`), and not by seconds. So the result is the same on
every machine. With more than about 20 nodes, not every search finishes within this limit.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.trees.deployment import TooFewRobots, identify_robots
from planning.trees.distant_nodes import bound_by_distant
from planning.trees.edge_modification import ROUNDING, find_exchanges
from planning.trees.known_topology import neighbours_of, place_nodes, topology_cost
from planning.trees.min_plus import SparseLinks
from planning.trees.redeployment_bound import Counted, PriceAscent, count_nodes, name_nodes, relax, without_rounding
from planning.trees.subset_programme import ROOT, PlacedTree

STEPS: Final = 6
"""Number of subgradient steps of the prices. The first few steps gain most. After those, a relaxation with more states
helps more than further steps do."""

DISTANT: Final = 8
"""Number of nodes, besides the root, in the bound by distant nodes."""

EFFORT: Final = 2_000_000_000
"""Number of link visits that all local searches together may make. The relaxations have a second budget of the same
size. Each budget takes a second or two. A round of a search visits every link 3 k² times. A relaxation visits every
link once for each of its states."""

OVERHEAD: Final = 50
"""The remaining work for one placement, expressed as a number of link visits."""


@dataclass(frozen=True, slots=True, eq=False)
class FoundRedeployment:
    """The best redeployment found. If there is none, the cost is inf, and edges and cells are meaningless."""

    cost: float
    lower_bound: float
    """A lower bound on the cost of any redeployment; inf if there is provably none."""
    edges: Ints
    """(m, 2) int: pairs of nodes."""
    cells: Ints
    """(k,) int: placements; -1 for nodes that are left out."""


def search_with_bound(
    links: SparseLinks, move: Floats, ends: list[int], tree: Ints | None, most_states: int
) -> FoundRedeployment:
    """A locally optimal redeployment, and a lower bound on the cost of all redeployments.

    Args:
        links: the links among N placements.
        move: (k, N) float, not negative: cost for node i to go to placement v; inf if it cannot.
        ends: the nodes that are needed. Give all nodes if no node is allowed to idle.
        tree: (k − 1, 2) int: pairs of nodes, as an additional start; or None.
        most_states: greatest number of states of the relaxed subset programme. More states give a better bound and
            take proportionally longer.

    Complexity: O(N³) plus twice :data:`EFFORT` operations. Even if that exceeds the budget, there are at least two
        rounds of a search, O(k² N²) each, and one relaxed programme, about O(most_states N²).
    """
    counted = count_nodes(move, ends, most_states)
    ascent = PriceAscent(counted)
    best = FoundRedeployment(np.inf, 0.0, np.empty((0, 2), dtype=np.int64), np.full(len(move), -1, dtype=np.int64))
    work = len(links.weights) + OVERHEAD * links.number
    rounds = max(2, EFFORT // (3 * len(move) ** 2 * work))

    if tree is not None:
        best, left = improve(links, move, ends, tree, rounds // 2)
        rounds -= rounds // 2 - left

    bound = bound_by_distant(links, move, ends, DISTANT)
    for _ in range(min(STEPS, max(1, EFFORT // (most_states * work)))):
        relaxation = relax(links, move, counted, ascent.prices)
        if np.isinf(relaxation.bound):
            return FoundRedeployment(np.inf, np.inf, best.edges, best.cells)
        start = _named_tree(move, counted, relaxation.tree)
        if start is not None and rounds:
            found, rounds = improve(links, move, ends, start, rounds)
            best = min(best, found, key=lambda either: either.cost)
        if not ascent.step(relaxation, best.cost) or bound >= best.cost * (1.0 - ROUNDING):
            break
    return FoundRedeployment(best.cost, without_rounding(max(bound, ascent.bound), best.cost), best.edges, best.cells)


def improve(
    links: SparseLinks, move: Floats, ends: list[int], tree: Ints, rounds: int
) -> tuple[FoundRedeployment, int]:
    """Alternately exchange edges and reassign robots, until that no longer helps or the rounds are used up.

    A round finds the best exchange for every edge. It applies these exchanges in turn, and skips any that no longer
    helps.

    Returns:
        The result, with a bound of 0, and the number of unused rounds.
    """
    best = FoundRedeployment(np.inf, 0.0, tree, np.full(len(move), -1, dtype=np.int64))
    while rounds:
        rounds -= 1
        cost, tree = _exchange_edges(links, move, ends, tree)
        if not cost < best.cost * (1.0 - ROUNDING):
            break
        placed = place_nodes(links, move, tree, ends)
        if placed is None:
            break
        best = FoundRedeployment(cost, 0.0, *placed)
        tree = _identified(move, ends, best.cells)[tree]
    return best, rounds


def _exchange_edges(links: SparseLinks, move: Floats, ends: list[int], tree: Ints) -> tuple[float, Ints]:
    """Apply the best exchange, and then each exchange of another edge that makes the tree still cheaper."""
    cost, exchanges = find_exchanges(links, move, tree, ends)
    for place, exchange in enumerate(exchanges):
        modified = exchange.applied(tree)
        if place == 0:
            cost = exchange.cost
            tree = modified
        elif _joins(modified, exchange.added, len(move)):
            least = topology_cost(links, move, modified, ends)
            if least < cost * (1.0 - ROUNDING):
                cost = least
                tree = modified
    return cost, tree


def _joins(edges: Ints, added: tuple[int, int], nodes: int) -> bool:
    """Whether the edges (nodes − 1, 2) still form a tree, after ``added`` has replaced an edge of a tree."""
    neighbours = neighbours_of(edges, nodes)
    reached = {added[0]}
    waiting = [added[0]]
    while waiting:
        new = set(neighbours[waiting.pop()]) - reached
        reached |= new
        waiting += new
    return len(reached) == nodes


def _identified(move: Floats, ends: list[int], cells: Ints) -> Ints:
    """The robot that takes the role of each node, (k,) int: the cheapest assignment of robots to placements."""
    parts = np.arange(len(move))
    needed = np.isin(parts, ends)
    for members in (np.flatnonzero(needed), np.flatnonzero(~needed)):
        standing = members[cells[members] >= 0]
        if len(standing):
            chosen = members[identify_robots(move[np.ix_(members, cells[standing])])]
            parts[standing] = chosen
            parts[np.setdiff1d(members, standing)] = np.setdiff1d(members, chosen)
    return parts


def _named_tree(move: Floats, counted: Counted, tree: PlacedTree) -> Ints | None:
    """Name the nodes of a counted tree, and return its edges (k − 1, 2). Unused nodes become leaves at the root."""
    try:
        names = name_nodes(move, counted, tree)
    except TooFewRobots:
        return None
    edges = [(names[parent], name) for name, parent in zip(names, tree.parents, strict=True) if parent != ROOT]
    idle = sorted({*range(len(move))} - {*names})
    return np.array(edges + [(counted.root, i) for i in idle], dtype=np.int64)
