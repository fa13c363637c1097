"""The cheapest pair of node-disjoint paths between two nodes: a chain that survives the loss of any one relay.

This is J. W. Suurballe's algorithm (Disjoint paths in a network, 1974, doi:10.1002/net.3230040204), for nodes instead
of edges. A first search finds the cheapest path. A second search may go backwards along links of that first path. Links
that the two searches use in opposite directions cancel out, and two disjoint paths are left. The distances from the
first search serve as potentials, which make all costs of the second search non-negative.
"""

from __future__ import annotations

from itertools import pairwise

import numpy as np

from planning.arrays import Floats
from planning.trees.shortest_paths import from_source


def two_ways(W: Floats, start: int, end: int) -> tuple[tuple[int, ...], tuple[int, ...]] | None:
    """Return the cheapest two paths from start to end that share no other node; None if no such pair exists.

    Args:
        W: (N, N) float, symmetric, not negative: weights of the links, inf if there is none. The diagonal is ignored.
        start: first node of both paths.
        end: last node of both paths.

    Returns:
        The nodes of both paths, ends included. The path with fewer nodes comes first.

    Complexity: O(N²).
    """
    distances, before = from_source(W, start)
    if not np.isfinite(distances[end]):
        return None
    first = [end]
    while first[0] != start:
        first.insert(0, int(before[first[0]]))

    second = _search_again(W, distances, first)
    if second is None:
        return None

    links = set(pairwise(first))
    for one, other in second:
        if (other, one) in links:
            links.remove((other, one))
        else:
            links.add((one, other))

    onward = {one: other for one, other in links if one != start}
    paths = []
    for one, other in links:
        if one == start:
            path = [start, other]
            while path[-1] != end:
                path.append(onward[path[-1]])
            paths.append(tuple(path))
    paths.sort(key=lambda path: (len(path), path))
    return paths[0], paths[1]


def _search_again(W: Floats, distances: Floats, first: list[int]) -> list[tuple[int, int]] | None:
    """The links of the cheapest second path; None if there is none. Links may run backwards along the first path.

    This is Dijkstra's algorithm on split nodes. Each node has an entrance, with the node's own number, and an exit,
    numbered N higher. An entrance leads to the same node's exit. For a node of the first path, these steps are
    reversed: its entrance leads back to the exit of the previous node, and its exit leads back to its entrance.
    """
    number = len(W)
    start = first[0]
    end = first[-1]
    back = {node: before for before, node in pairwise(first[:-1])}
    taken = dict(pairwise(first))

    costs = np.full(2 * number, np.inf)
    origin = np.zeros(2 * number, dtype=np.int64)
    done = np.isinf(np.tile(distances, 2))
    costs[number + start] = 0.0
    done[start] = True

    while True:
        at = int(np.where(done, np.inf, costs).argmin())
        if done[at] or np.isinf(costs[at]):
            return None
        done[at] = True
        if at == end:
            break
        if at >= number:
            node = at - number
            # With the distances as potentials, no link has a negative cost, and the links of the first path cost
            # nothing.
            potentials = np.where(done[:number], 0.0, distances)
            onward = costs[at] + np.maximum(W[node] + distances[node] - potentials, 0.0)
            onward[taken.get(node, node)] = onward[node] = np.inf
            if node in back:
                onward[node] = costs[at]
            better = np.flatnonzero((onward < costs[:number]) & ~done[:number])
            costs[better] = onward[better]
            origin[better] = at
        else:
            other = number + back.get(at, at)
            if not done[other] and costs[at] < costs[other]:
                costs[other] = costs[at]
                origin[other] = at

    links = []
    while at != number + start:
        before = int(origin[at])
        if before % number != at % number:
            links.append((before % number, at % number))
        at = before
    return links
