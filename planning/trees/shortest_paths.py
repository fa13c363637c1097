"""Shortest paths on a dense matrix of edge weights, from one node or between all pairs.

Dijkstra's algorithm with a binary heap, one run per source (thesis §3.3.2). On a dense matrix most edges improve
nothing, so each row is first tested block by block with vector instructions. For all pairs of an undirected graph, such
as a visibility graph, `planning.trees.floyd_warshall` is five times as fast.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Int32s
from planning.kernel import borrowing, callee, kernel
from planning.trees.floyd_warshall import find_distances, find_predecessors

NO_PREDECESSOR: Final = -1
"""Predecessor of the source and of unreachable nodes."""


BLOCK = 64
"""Number of edges that are tested at once."""

SHORTEST_EDGE: Final = 1e-9
"""Shortest edge that is safe from rounding errors, as a share of the longest distance. With shorter edges, predecessors
could form a cycle."""


class NoPath(ValueError):
    """No path leads from the source to the target."""


def all_pairs(W: Floats) -> tuple[Floats, Int32s]:
    """Distances and predecessors between all pairs of nodes.

    O(N³), 16 bytes per pair. With more than about 2000 nodes, prefer :func:`from_source` on demand. An undirected graph
    without very short edges (:data:`SHORTEST_EDGE`) gets the blocked algorithm of Floyd and Warshall. Any other graph
    gets Dijkstra's algorithm from every source.

    Args:
        W: (N, N) float, not negative; W[u, v] is the weight of the edge u → v, inf if there is none. The diagonal is
            ignored.

    Returns:
        distances: (N, N) float: the sum of the path's weights, up to rounding. It is inf if there is no path, and 0 on
            the diagonal.
        predecessors: (N, N) int32: [s, v] is the node before v on the path from s. It is :data:`NO_PREDECESSOR` if
            v = s, or if there is no path.

    Raises:
        ValueError: W is not square, or holds a negative weight or a NaN.
    """
    W = _checked(W)
    if np.array_equal(W, W.T):
        distances, via = find_distances(W)
        least = W.min(where=~np.eye(len(W), dtype=np.bool_), initial=np.inf)
        farthest = distances.max(where=distances < np.inf, initial=0.0)
        if least > SHORTEST_EDGE * farthest:
            return distances, find_predecessors(distances, via)
    distances = np.empty(W.shape)
    predecessors = np.empty(W.shape, dtype=np.int32)
    _settle_all(W, distances, predecessors)
    return distances, predecessors


def from_source(W: Floats, source: int, relays: Bools | None = None) -> tuple[Floats, Int32s]:
    """Distances and predecessors from one node; O(N² + N log N).

    Args:
        W: as in :func:`all_pairs`.
        source: node to start from.
        relays: (N,) bool: nodes that paths may pass *through*; any node may be an end. None: all.

    Returns:
        distances: (N,) float and predecessors: (N,) int32, like rows of :func:`all_pairs`.

    Raises:
        ValueError: W as in :func:`all_pairs`, or the source is not a node.
    """
    W = _checked(W)
    if not 0 <= source < len(W):
        raise ValueError(f"node {source} does not exist: there are {len(W)}")
    allowed = np.ones(len(W), dtype=np.bool_) if relays is None else np.asarray(relays, dtype=np.bool_)
    distances = np.empty(len(W))
    predecessors = np.empty(len(W), dtype=np.int32)
    _settle(W, source, allowed, distances, predecessors)
    return distances, predecessors


def path(predecessors: Int32s, source: int, target: int) -> list[int]:
    """Nodes from source to target, both included.

    Args:
        predecessors: (N,) int32, the source's row.
        source: where the row's paths start.
        target: where this path ends.

    Raises:
        NoPath: the target cannot be reached.
    """
    nodes = [target]
    while nodes[-1] != source:
        before = int(predecessors[nodes[-1]])
        if before == NO_PREDECESSOR:
            raise NoPath(f"no path leads from node {source} to node {target}")
        nodes.append(before)
    return nodes[::-1]


def _checked(W: Floats) -> Floats:
    W = np.ascontiguousarray(W, dtype=np.float64)
    if W.ndim != 2 or W.shape[0] != W.shape[1]:
        raise ValueError(f"edge weights form a square matrix, not one of shape {W.shape}")
    if not np.all(W >= 0):
        row, column = np.argwhere(~(W >= 0))[0]
        raise ValueError(f"edge weights are not negative, but W[{row}, {column}] is {W[row, column]}")
    return W


@kernel
def _settle_all(W: Floats, distances: Floats, predecessors: Int32s) -> None:
    relays = np.ones(len(W), dtype=np.bool_)
    for source in range(len(W)):
        _settle(W, source, relays, distances[source], predecessors[source])


@kernel
def _settle(W: Floats, source: int, relays: Bools, distances: Floats, predecessors: Int32s) -> None:
    """Dijkstra from one source into one row of distances and one of predecessors.

    The heap holds the nodes that are reached but not settled. ``places`` holds each node's index in the heap.
    """
    number = len(W)
    distances[:] = np.inf
    predecessors[:] = NO_PREDECESSOR
    heap = np.empty(number, dtype=np.int32)
    places = np.full(number, -1, dtype=np.int32)

    distances[source] = 0.0
    heap[0] = source
    places[source] = 0
    size = 1

    while size > 0:
        node = heap[0]
        size -= 1
        _sink(heap, places, distances, heap[size], size)
        if not relays[node] and node != source:
            continue

        distance = distances[node]
        weights = W[node]
        for start in range(0, number, BLOCK):
            stop = min(start + BLOCK, number)
            if not _improves(weights[start:stop], distances[start:stop], distance):
                continue
            for head in range(start, stop):
                if distance + weights[head] < distances[head]:
                    distances[head] = distance + weights[head]
                    predecessors[head] = node
                    if places[head] < 0:
                        places[head] = size
                        size += 1
                    _rise(heap, places, distances, head)


@borrowing
@callee
def _improves(weights: Floats, distances: Floats, distance: float) -> bool:
    """Whether any distance falls. Counts without branches, so that the loop is vectorised."""
    improved = 0
    for place in range(len(weights)):
        improved += distance + weights[place] < distances[place]
    return improved > 0


@borrowing
@callee
def _sink(heap: Int32s, places: Int32s, distances: Floats, node: int, size: int) -> None:
    """Insert the node at the free root of a heap of this size, and let it sink."""
    place = 0
    while True:
        child = 2 * place + 1
        if child >= size:
            break
        if child + 1 < size and distances[heap[child + 1]] < distances[heap[child]]:
            child += 1
        if distances[heap[child]] >= distances[node]:
            break
        heap[place] = heap[child]
        places[heap[place]] = place
        place = child
    heap[place] = node
    places[node] = place


@borrowing
@callee
def _rise(heap: Int32s, places: Int32s, distances: Floats, node: int) -> None:
    """Let a node rise from its place after its distance fell."""
    place = places[node]
    while place > 0:
        above = (place - 1) >> 1
        if distances[heap[above]] <= distances[node]:
            break
        heap[place] = heap[above]
        places[heap[place]] = place
        place = above
    heap[place] = node
    places[node] = place
