"""The chain that some robots can form soonest. A *stop* is a position at which a robot may stand.

Each robot may take one stop, and the cost of the chain is the sum of the robots' costs. Suppose that the costs are
squared driving times. Then every relay moves on by one post if that is quicker than the long drive of a single spare.
The search is exact for a given order of the robots along the chain, so the caller tries some likely orders.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

import numpy as np

from planning.arrays import Bools, Floats


class QuickChain(NamedTuple):
    """Some robots at their stops."""

    posts: tuple[tuple[int, int], ...]
    """Robot and stop, from the beginning of the chain to its end."""
    cost: float


def quickest_chain(
    linked: Bools, begins: Bools, ends: Floats, costs: Floats, orders: Iterable[Sequence[int]]
) -> QuickChain | None:
    """The cheapest chain of one robot or more; None if no chain has a finite cost.

    Args:
        linked: (n, n), symmetric: which stops are linked.
        begins: (n,): the stops at which a chain may begin.
        ends: (n,): the cost of ending the chain at each stop; inf where it must not end.
        costs: (k, n): each robot's cost for each stop; inf where it cannot go.
        orders: the orders of the robots along the chain that are tried. Any robot may be left out.

    Complexity: O(k n²) for each order.
    """
    found = (_follow_order(linked, begins, ends, costs, order) for order in dict.fromkeys(map(tuple, orders)))
    return min((one for one in found if one is not None), key=lambda one: one.cost, default=None)


def _follow_order(linked: Bools, begins: Bools, ends: Floats, costs: Floats, order: Sequence[int]) -> QuickChain | None:
    stops = np.arange(len(linked))
    least = np.full(len(linked), np.inf)
    """The cost of the cheapest chain so far that ends at each stop."""
    steps = []
    for robot in order:
        cheapest = np.argsort(least, kind="stable")
        before = cheapest[linked[cheapest].argmax(axis=0)]
        reaching = np.where(begins, 0.0, np.where(linked[before, stops], least[before], np.inf))
        takes = reaching + costs[robot] < least
        least = np.where(takes, reaching + costs[robot], least)
        steps.append((robot, takes, np.where(begins, -1, before)))

    stop = int((least + ends).argmin())
    if (cost := float(least[stop] + ends[stop])) == np.inf:
        return None

    posts = []
    for robot, takes, before in reversed(steps):
        if stop >= 0 and takes[stop]:
            posts.append((robot, stop))
            stop = int(before[stop])
    return QuickChain(tuple(reversed(posts)), cost)
