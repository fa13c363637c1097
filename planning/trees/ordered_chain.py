"""The cheapest chain of robots in a fixed order: a shortest path through robots and places at once.

Suppose that the robots keep their order, and that any robot may be left out as a spare. The chain is then a shortest
path in a layered graph whose nodes are pairs (robot, place). Let G_i(v) be the cost of the cheapest chain from the base
whose last relay is robot i in place v:

    G_i(v) = c_i(v) + min(W(base, v), min over j < i and u of G_j(u) + W(u, v))

This search takes O(k N²), so it suits many robots. The search of `planning.trees.chain` over all orders takes
exponential time. Keeping the order of the present chain loses little, because a moving chain mainly stretches and
shrinks.
"""

from __future__ import annotations

import numpy as np

from planning.arrays import Floats, Int32s
from planning.kernel import kernel

_BASE = -1
_NOBODY = -2


def search_in_order(
    W: Floats, costs: Floats, from_base: Floats, to_agent: Floats
) -> tuple[list[int], list[int], float] | None:
    """Robots, places and cost of the cheapest chain whose robots are in the order of their rows, from the base outward.

    Args:
        W: (N, N) float, weights of the links, not negative; inf if there is none.
        costs: (k, N) float, cost of robot i as the relay in place v; inf if it cannot be there.
        from_base: (N,) float, weight of the first link; inf if the place does not see the base.
        to_agent: (N,) float, weight of the last link; inf if the place does not see the agent.

    Returns:
        None if the robots cannot form a chain in this order.

    Complexity: O(k N²).
    """
    last, place, cost, robots_before, places_before = _search(W, costs, from_base, to_agent)
    if last < 0:
        return None
    robots = []
    places = []
    while last >= 0:
        robots.append(int(last))
        places.append(int(place))
        last, place = robots_before[last, place], places_before[last, place]
    return robots[::-1], places[::-1], float(cost)


@kernel
def _search(W: Floats, costs: Floats, from_base: Floats, to_agent: Floats) -> tuple[int, int, float, Int32s, Int32s]:
    """Last robot (-1: no chain) and its place, cost, and the predecessors (robot, place) of each robot and place."""
    robots, number = costs.shape
    robots_before = np.empty((robots, number), dtype=np.int32)
    places_before = np.empty((robots, number), dtype=np.int32)

    # For each place: the least cost of a chain that sees the place and uses only the robots so far, and that chain's
    # last robot and place.
    seen = from_base.copy()
    seen_robot = np.full(number, _BASE, dtype=np.int32)
    seen_place = np.full(number, _BASE, dtype=np.int32)
    best = np.inf
    best_robot = _NOBODY
    best_place = _NOBODY
    reached = np.empty(number)

    for i in range(robots):
        for v in range(number):
            reached[v] = seen[v] + costs[i, v]
            robots_before[i, v] = seen_robot[v]
            places_before[i, v] = seen_place[v]
            if reached[v] + to_agent[v] < best:
                best = reached[v] + to_agent[v]
                best_robot = i
                best_place = v
        if i == robots - 1:
            break

        for u in range(number):
            # Weights are not negative. So a partial chain is useless if it costs as much as the best complete chain.
            if reached[u] >= best:
                continue
            for v in range(number):
                if reached[u] + W[u, v] < seen[v]:
                    seen[v] = reached[u] + W[u, v]
                    seen_robot[v] = i
                    seen_place[v] = u
    return best_robot, best_place, best, robots_before, places_before
