"""A lower bound for redeployments: the cost of joining a few nodes that are far apart.

Counting robots together (`planning.trees.redeployment_bound`) gives a poor bound if there are many robots. The reason
is that each placement gets the cost of its nearest robot, which is then almost zero everywhere. The bound of this
module keeps the names of only a few nodes S, and allows any number of the other nodes. The part of a redeployment that
joins S is a tree whose leaves are in S. This tree has two sorts of other nodes:

- Nodes with two neighbours are relays on a path between two nodes. They form links of more than one hop, with weights

      W*(u, v) = min over paths u, w1, …, wn, v of μ W[u, w1] + c(w1) + … + c(wn) + μ W[wn, v]

- Nodes with more neighbours are branching points. There are at most |S| − 2 of them.

c(v) is the least cost for any node outside S to go to v. So the subset programme over W* gives a lower bound. It uses
the nodes of S, and up to |S| − 2 other nodes at cost c. A node that must not idle costs at least some minimum, wherever
it goes. That minimum is added to the bound, and c counts only the excess over it.

S consists of nodes that are expensive to join. The root is chosen first. Each further node is the one farthest from the
nodes chosen so far (T. F. Gonzalez 1985, doi:10.1016/0304-3975(85)90224-5).
"""

from __future__ import annotations

import numpy as np

from planning.arrays import Floats
from planning.trees.min_plus import SparseLinks, min_plus, scaled_links
from planning.trees.redeployment_bound import ROUNDING
from planning.trees.shortest_paths import all_pairs
from planning.trees.subset_programme import solve_subsets

UNREACHABLE_FACTOR = 10.0
"""Cost of the placements that none of the other nodes can reach, as a multiple of the greatest finite cost. Any finite
factor gives a valid bound, and a small factor keeps rounding errors low."""


def bound_by_distant(links: SparseLinks, move: Floats, ends: list[int], number: int) -> float:
    """A lower bound on the cost of all trees; inf if the bound proves that no tree exists.

    Args:
        links: the links among N placements.
        move: (k, N) float, not negative: cost for node i to go to placement v; inf if it cannot.
        ends: the nodes that are needed; the first is the root. Give all nodes if no node is allowed to idle.
        number: |S| − 1: the number of needed nodes to choose besides the root, if there are enough.

    Complexity: O(N³ + k N² + k² N), and O(3^|S| |S|² N + 2^|S| |S| N²) for the programme.
    """
    fixed_costs = np.where(np.isin(np.arange(len(move)), ends), move.min(axis=1), 0.0)
    if np.isinf(fixed_costs).any():
        return np.inf
    excess = move - fixed_costs[:, None]

    chosen = _choose(_join_by_paths(links, excess.min(axis=0)), excess, ends, number)
    costs = excess[chosen[1:]]
    numbers = [1] * (len(chosen) - 1)
    needed = [True] * (len(chosen) - 1)

    others = np.delete(excess, chosen, axis=0)
    if len(others):
        links = _join_by_paths(links, others.min(axis=0))
        if len(chosen) > 2:
            costs = np.concatenate((costs, others.min(axis=0, keepdims=True)))
            numbers = [*numbers, len(chosen) - 2]
            needed = [*needed, False]

    cost = solve_subsets(links, excess[chosen[0]], costs, numbers, needed).cost
    if np.isinf(cost):
        return np.inf
    return float(fixed_costs.sum() + cost - ROUNDING * (fixed_costs.sum() + cost + _greatest(links, excess)))


def _choose(links: SparseLinks, move: Floats, ends: list[int], number: int) -> list[int]:
    """Choose the root, and then repeatedly the needed node that is farthest from the nodes chosen so far."""
    candidates = np.array(ends)
    hung = min_plus(links, np.ascontiguousarray(move[candidates]))
    chosen = [0]
    far = np.full(len(candidates), np.inf)
    while len(chosen) <= min(number, len(candidates) - 1):
        far = np.minimum(far, (hung[chosen[-1]] + move[candidates]).min(axis=1))
        far[chosen] = -1.0
        chosen.append(int(np.argmax(far)))
    return [ends[place] for place in chosen]


def _join_by_paths(links: SparseLinks, cost: Floats) -> SparseLinks:
    """Return W*, the weights of links over relays that have the given ``cost`` (N,)."""
    W = np.full((links.number, links.number), np.inf)
    rows = np.repeat(np.arange(links.number), np.diff(links.starts))
    W[rows, links.neighbours] = links.weights
    np.fill_diagonal(W, 0.0)
    half = 0.5 * np.where(np.isfinite(cost), cost, UNREACHABLE_FACTOR * _greatest(links, cost))
    halves = half[:, None] + half
    distances, _ = all_pairs(W + halves)
    return scaled_links(np.minimum(W, np.maximum(distances - halves, 0.0)), 1.0)


def _greatest(links: SparseLinks, costs: Floats) -> float:
    """The greatest finite cost or weight."""
    return float(
        max(costs.max(where=costs < np.inf, initial=0.0), links.weights.max(where=links.weights < np.inf, initial=0.0))
    )
