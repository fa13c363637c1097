"""One member's contribution to the next tree: the best tree in which one of its own edges is exchanged.

Algorithm 7 of the thesis (§3.6) tries all trees that differ from the present tree in one edge. Take one needed node as
the root. Each edge then belongs to one member: a member's *own* edge is its edge towards the root. If every member
tries all replacements for its own edge, the team tries each tree of algorithm 7 exactly once. The cheapest result
equals the result of :func:`planning.trees.redeployment.redeploy` with ``search="one-edge"``.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass

import numpy as np

from planning.arrays import Floats, Ints
from planning.trees.edge_modification import Edge, find_exchanges
from planning.trees.known_topology import place_nodes
from planning.trees.min_plus import scaled_links


@dataclass(frozen=True, slots=True, eq=False)
class OwnExchange:
    """The cheapest tree that a member has found."""

    cost: float
    """Costs of moving and weights of the edges; inf if no tree can be placed."""
    tree: Ints
    """(m, 2) int: edges between nodes that do not idle."""
    cells: Ints
    """(k,) int: the placement of each node; -1 for nodes that idle."""
    removed: Edge | None
    """The own edge that is removed; None if the present tree is the cheapest."""
    added: Edge | None
    """The edge that replaces the removed edge."""


def exchange_own(move: Floats, W: Floats, tree: Ints, ends: list[int], own: Collection[Edge]) -> OwnExchange:
    """The cheapest among a tree and all trees that replace one of the given edges.

    Args:
        move: (k, N) float, not negative: cost for node i to go to placement v; inf if it cannot.
        W: (N, N) float, symmetric, not negative: weights of the direct links; inf if there is none.
        tree: (k − 1, 2) int: pairs of nodes, the present topology.
        ends: nodes that stay; the others may idle.
        own: edges of ``tree`` that may be exchanged.

    Complexity: O(k N²) for the messages of the tree, O(k N² + k² N) for each own edge.
    """
    links = scaled_links(W, 1.0)
    cost, exchanges = find_exchanges(links, move, tree, ends, own)
    best = exchanges[0] if exchanges else None
    modified = tree if best is None else best.applied(tree)
    placed = place_nodes(links, move, modified, ends)
    if placed is None:
        return OwnExchange(np.inf, tree[:0], np.full(len(move), -1, dtype=np.int64), None, None)
    if best is None:
        return OwnExchange(cost, *placed, None, None)
    i, j = best.cut
    m, n = best.added
    return OwnExchange(best.cost, *placed, (int(i), int(j)), (int(m), int(n)))


def own_edges(tree: Ints, root: int) -> dict[int, Edge]:
    """Each node of a tree (m, 2), except the root → its own edge, which leads towards the root. O(m²)."""
    edges = [(int(i), int(j)) for i, j in tree]
    own: dict[int, Edge] = {}
    reached = [root]
    for node in reached:
        for edge in edges:
            if node in edge and own.get(node) != edge:
                other = edge[0] + edge[1] - node
                own[other] = edge
                reached.append(other)
    return own
