"""The cheapest placements for a tree of known topology: thesis §3.3.4 and §3.5.1, algorithms 4–6, corrected.

The cost of a tree is the cost of moving its nodes plus μ times the weights of its edges. Removing an edge leaves two
trees that depend on each other only through the placements at its ends. So (eq. 45) the least cost of the part of the
tree below node i, with i in placement v, is

    C_i(v) = move_i(v) + sum over children j of min over u of C_j(u) + μ W[u, v]

C is computed from the leaves to the root. The placements then follow from the root to the leaves. The thesis needs two
corrections. Algorithm 4 must use the *physical* costs, although its line 7 says W_v. Algorithm 5, line 4, must minimise
over the placement of the child j.

Without costs of moving, this is the deployment with known topology of §3.3.4. Every row of ``move`` is then 0, except
that the row of a target is finite in one place only.

If nodes may idle, the tree keeps only the part that joins its *ends*, the nodes that are needed. Branches without an
end are dropped, because their nodes and edges only add cost.
"""

from __future__ import annotations

import numpy as np

from planning.arrays import Floats, Ints
from planning.trees.min_plus import SparseLinks, min_plus


def neighbours_of(tree: Ints, nodes: int) -> list[list[int]]:
    """The neighbours of each of the nodes in a tree given as (m, 2) int pairs of nodes."""
    neighbours: list[list[int]] = [[] for _ in range(nodes)]
    for i, j in tree.tolist():
        neighbours[i].append(j)
        neighbours[j].append(i)
    return neighbours


def place_nodes(links: SparseLinks, move: Floats, tree: Ints, ends: list[int]) -> tuple[Ints, Ints] | None:
    """The cheapest placements for a topology.

    Args:
        links: the links among N placements.
        move: (k, N) float, not negative: cost for node i to go to placement v; inf if it cannot.
        tree: (m, 2) int: pairs of nodes. The tree is the component that contains the first end.
        ends: nodes that must stay. Branches without such a node are dropped. Give all nodes to drop no branch.

    Returns:
        The remaining edges of ``tree``, and the placement of each node, (k,) int, with -1 for dropped nodes. None if no
        placements are possible.

    Complexity: O(k m) for m links, at most O(k N²).
    """
    hanging = _Hanging(links, move, tree, ends)
    costs = hanging.costs
    cells = np.full(len(move), -1, dtype=np.int64)
    cells[ends[0]] = np.argmin(costs[ends[0]])
    if np.isinf(costs[ends[0], cells[ends[0]]]):
        return None
    for generation in hanging.generations[1:]:
        for i in generation:
            choices, weights = links.of(int(cells[hanging.parents[i]]))
            cells[i] = choices[np.argmin(costs[i, choices] + weights)]
    return tree[(cells[tree] >= 0).all(axis=1)], cells


def topology_cost(links: SparseLinks, move: Floats, tree: Ints, ends: list[int]) -> float:
    """The cost of the result of :func:`place_nodes`, inf if there is none; same arguments."""
    return float(_Hanging(links, move, tree, ends).costs[ends[0]].min())


class _Hanging:
    """Costs of the subtrees below each node; the first end is the root."""

    def __init__(self, links: SparseLinks, move: Floats, tree: Ints, ends: list[int]) -> None:
        neighbours = neighbours_of(tree, len(move))
        generations = [[ends[0]]]
        self.parents = {ends[0]: -1}
        while generations[-1]:
            for i in generations[-1]:
                self.parents.update((j, i) for j in neighbours[i] if j != self.parents[i])
            generations.append([j for i in generations[-1] for j in neighbours[i] if j != self.parents[i]])

        kept = set(ends)
        for generation in reversed(generations):
            kept |= {self.parents[i] for i in generation if i in kept}
        self.generations = [[i for i in generation if i in kept] for generation in generations]
        """The remaining nodes, grouped by their number of edges from the root."""
        self.costs = move.copy()
        """(k, N) float: C of the remaining nodes."""
        for hanging in self.generations[:0:-1]:
            for i, hung in zip(hanging, min_plus(links, self.costs[hanging]), strict=True):
                self.costs[self.parents[i]] += hung
