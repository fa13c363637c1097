"""The distance network of terminals: shortest paths from each terminal to every placement.

All Steiner tree algorithms start from this network (thesis §3.3.3). For a few sources on a dense matrix, Δ-stepping is
fastest (U. Meyer, P. Sanders 2003, doi:10.1016/S0196-6774(03)00076-2). It processes together all waiting placements
whose cost exceeds the least cost by at most the step Δ. The work goes row by row, with vector instructions and without
a heap. The step affects the running time, but never the result.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee, kernel
from planning.trees.shortest_paths import NO_PREDECESSOR
from planning.trees.tree import NoTree

Nodes = NDArray[np.int32]


@dataclass(frozen=True, slots=True, eq=False)
class DistanceNetwork:
    """Shortest paths from every terminal."""

    terminals: Ints
    """(t,) int: placements, all different."""
    distances: Floats
    """(t, N) float: the distance from terminal i to placement v."""
    predecessors: Nodes
    """(t, N) int32: the placement before v on that path, or :data:`planning.trees.shortest_paths.NO_PREDECESSOR`."""
    step: float
    """The step Δ of Δ-stepping for these weights."""

    def path(self, terminal: int, placement: int) -> list[tuple[int, int]]:
        """Edges of the shortest path from the terminal with this index to a placement, last edge first."""
        edges = []
        while (before := int(self.predecessors[terminal, placement])) != NO_PREDECESSOR:
            edges.append((before, placement))
            placement = before
        return edges


def distance_network(W: Floats, terminals: Ints) -> DistanceNetwork:
    """Shortest paths from each terminal to every placement.

    Args:
        W: (N, N) float: weights from :func:`~planning.trees.tree.checked_weights`.
        terminals: (t,) int: placements, all different.

    Raises:
        NoTree: a terminal cannot be reached from the first terminal.

    Complexity: O(t N²) if the step is near the weights of the links, at worst O(t N³).
    """
    shape = (len(terminals), len(W))
    distances = np.full(shape, np.inf)
    predecessors = np.full(shape, NO_PREDECESSOR, dtype=np.int32)
    distances[np.arange(len(terminals)), terminals] = 0.0

    links = np.delete(W[terminals[0]], terminals[0])
    links = links[links < np.inf]
    step = float(links.mean()) / 2.0 if len(links) else 0.0

    unlimited = np.full(len(W), np.inf)
    for i, terminal in enumerate(terminals):
        lower(W, distances[i], predecessors[i], unlimited, step)
        if i == 0 and np.isinf(distances[0, terminals]).any():
            lost = int(np.argmax(np.isinf(distances[0, terminals])))
            raise NoTree(
                f"the terminal in placement {terminals[lost]} cannot be reached from the one in placement {terminal}"
            )
    return DistanceNetwork(terminals, distances, predecessors, step)


@kernel
def lower(W: Floats, costs: Floats, predecessors: Nodes, limits: Floats, step: float) -> None:
    """Propagate known costs along all paths, until each placement has its least cost.

    Args:
        W: (N, N) float.
        costs: (N,) float, inf where unknown; changed in place.
        predecessors: (N,) int32: the placement from which a lowered cost came; changed in place.
        limits: (N,) float: costs above this are useless and not propagated.
        step: costs that differ by no more than this are propagated together.
    """
    number = len(W)
    passed = np.full(number, np.inf)
    while True:
        least = np.inf
        for u in range(number):
            if costs[u] < passed[u] and costs[u] <= limits[u] and costs[u] < least:
                least = costs[u]
        if least == np.inf:
            return
        for u in range(number):
            if costs[u] < passed[u] and costs[u] <= limits[u] and costs[u] <= least + step:
                passed[u] = costs[u]
                _pass_on(W[u], costs[u], u, costs, predecessors)


@borrowing
@callee
def _pass_on(weights: Floats, cost: float, node: int, costs: Floats, predecessors: Nodes) -> None:
    """Propagate over the links of one node. This is a separate function so that the compiler vectorises it."""
    for v in range(len(weights)):
        total = cost + weights[v]
        if total < costs[v]:
            costs[v] = total
            predecessors[v] = node
