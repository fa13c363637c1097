"""Approximate Steiner trees: at most 2 (1 − 1/t) times the least cost for t terminals, in polynomial time."""

from __future__ import annotations

from itertools import combinations

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import kernel
from planning.trees.distance_network import DistanceNetwork, Nodes
from planning.trees.tree import Tree, joining_tree


def minimum_spanning_approximation(W: Floats, network: DistanceNetwork) -> Tree:
    """Expand the edges of the distance network's minimum spanning tree into paths (thesis §3.3.3, alg. 2).

    L. Kou, G. Markowsky, L. Berman 1981, doi:10.1007/BF00288961.

    Complexity: O(t² log t + t N), besides the distance network.
    """
    between = network.distances[:, network.terminals]
    indices = np.arange(len(network.terminals))
    spanning = joining_tree(between, combinations(range(len(indices)), 2), indices)
    edges = [edge for a, b in spanning.edges.tolist() for edge in network.path(a, int(network.terminals[b]))]
    return joining_tree(W, edges, network.terminals)


def takahashi_matsuyama(W: Floats, network: DistanceNetwork) -> Tree:
    """Start from one terminal, and repeatedly join the terminal nearest to the tree (thesis §3.3.3, alg. 3).

    H. Takahashi, A. Matsuyama 1980, Mathematica Japonica 24(6). The algorithm does not say at which terminal to start.
    So every terminal is tried, and the cheapest tree is kept. This makes the result independent of the terminals'
    order.

    Complexity: O(t² N), besides the distance network.
    """
    best_cost = np.inf
    best_edges = np.empty((0, 2), dtype=np.int64)
    for start in range(len(network.terminals)):
        cost, edges = _grow(network.distances, network.predecessors, network.terminals, start)
        if cost < best_cost:
            best_cost = cost
            best_edges = edges
    return joining_tree(W, [(u, v) for u, v in best_edges.tolist()], network.terminals)


@kernel
def _grow(distances: Floats, predecessors: Nodes, terminals: Ints, start: int) -> tuple[float, Ints]:
    """Cost and edges (m, 2) of the tree grown from one terminal; each other terminal joins by its own shortest path."""
    number = distances.shape[1]
    edges = np.empty((number, 2), dtype=np.int64)
    in_tree = np.zeros(number, dtype=np.bool_)
    in_tree[terminals[start]] = True
    away = distances[:, terminals[start]].copy()  # from each terminal to the tree
    nearest = np.full(len(terminals), terminals[start])  # the node at which each terminal would be joined
    away[start] = np.inf  # the start is already joined

    cost = 0.0
    size = 0
    for _ in range(len(terminals) - 1):
        joining = np.argmin(away)
        cost += away[joining]
        v = nearest[joining]
        away[joining] = np.inf

        while v != terminals[joining]:
            u = v
            v = predecessors[joining, v]
            if in_tree[v]:
                continue
            in_tree[v] = True
            edges[size, 0] = u
            edges[size, 1] = v
            size += 1
            for i in range(len(terminals)):
                if distances[i, v] < away[i] < np.inf:
                    away[i] = distances[i, v]
                    nearest[i] = v
    return cost, edges[:size]
