"""Two ways between two nodes that share no other, at the least cost together: a chain that outlives any one relay.

J. W. Suurballe's algorithm (Disjoint paths in a network, 1974, doi:10.1002/net.3230040204), for nodes instead of edges.
The cheapest way comes first. Then a second search may go backwards along it, which takes nodes away from it. What both
have in common cancels out, and two ways are left. Distances from the first search make all costs of the second one
non-negative.
"""

from __future__ import annotations

from itertools import pairwise

import numpy as np

from planning.arrays import Floats
from planning.trees.shortest_paths import from_source


def two_ways(W: Floats, start: int, end: int) -> tuple[tuple[int, ...], tuple[int, ...]] | None:
    """The cheapest two ways from start to end that share no node between these; None if there are no two.

    Args:
        W: (N, N) float, symmetric, not negative: weights of the links, inf if there is none. The diagonal is ignored.
        start: first node of both ways.
        end: last node of both.

    Returns:
        Nodes of both ways, ends included, the one with fewer first.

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
    ways = []
    for one, other in links:
        if one == start:
            way = [start, other]
            while way[-1] != end:
                way.append(onward[way[-1]])
            ways.append(tuple(way))
    ways.sort(key=lambda way: (len(way), way))
    return ways[0], ways[1]


def _search_again(W: Floats, distances: Floats, first: list[int]) -> list[tuple[int, int]] | None:
    """The links of the cheapest second way, some of them backwards along the first; None if there is none.

    Dijkstra's algorithm. Each node has an entrance, with its own number, and an exit, numbered N higher. From an
    entrance one gets to the exit. A node of the first way is taken: from its entrance one gets back to the exit of the
    node before, and from its exit back to the entrance.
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
            # Less the distances no link costs less than nothing, and those of the first way cost nothing.
            gains = np.where(done[:number], 0.0, distances)
            onward = costs[at] + np.maximum(W[node] + distances[node] - gains, 0.0)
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
