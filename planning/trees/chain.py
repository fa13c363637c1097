"""The cheapest chain for robots with given positions: which robots become relays, where, and in which order.

The cost of a chain is the sum of its links' weights and of the robots' driving. Let c_j(v) be the cost of robot j as
the relay in place v. Let F[S](v) be the cost of the cheapest chain whose relays are the robots S, and whose last relay
is in place v:

    F[{j}](v) = W(base, v) + c_j(v)
    G[S](w)   = min over v of F[S](v) + W(v, w)
    F[S](w)   = min over j in S of G[S without j](w) + c_j(w)

The answer is the least F[S](v) + W(v, agent) over all S and v. The answer is exact over all choices and orders of
robots and all places, and takes O(2^k N² + 2^k k N). A lower bound saves most of this work. For the bound, a robot may
be used several times, so that every place gets its cheapest robot. The rest of the chain, from a relay in v to the
agent through at most r more relays, then costs

    onward_r(v) = min(onward_{r-1}(v), min over w of W(v, w) + min over j of c_j(w) + onward_{r-1}(w))

with onward_0(v) = W(v, agent). So F[S](v) can be dropped if F[S](v) + onward_{k-|S|}(v) is at least the cost of a known
chain. The *initial chain* is known before the search: it takes the places that give the bound, and assigns a different
robot to each place.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Final

import numpy as np

from planning.arrays import Floats, Ints
from planning.kernel import borrowing, callee, kernel
from planning.trees.deployment import TooFewRobots, identify_robots
from planning.trees.ordered_chain import search_in_order

MOST_IN_SUBSETS: Final = 12
"""Greatest number of robots for which all subsets are searched. Each further robot can double the time."""


@dataclass(frozen=True, slots=True)
class Chain:
    """A row of robots, each in sight of the next."""

    robots: tuple[int, ...]
    """Rows of ``move``, all distinct, in the order of the chain."""
    cells: tuple[int, ...]
    """The cell of each of these robots."""
    cost: float
    lower_bound: float
    """A lower bound on the cost of any chain of these robots. It equals ``cost`` if the chain is proven optimal."""


def cheapest_chain(W: Floats, move: Floats, from_base: Floats, to_agent: Floats, relay_cost: float) -> Chain | None:
    """The cheapest chain of at least one relay between a base station and an agent, relays from the base outward.

    The caller has to handle the case in which the base sees the agent, and no relay is needed.

    Args:
        W: (N, N) float, weights of the links, symmetric, not negative; inf if there is none.
        move: (k, N) float, not negative: cost for robot i to go to cell v; inf if it cannot, or not in time.
        from_base: (N,) float, not negative: weight of the first link; inf if the cell does not see the base.
        to_agent: (N,) float, not negative: weight of the last link; inf if the cell does not see the agent.
        relay_cost: constant cost per relay, not negative; if positive, no two relays share a cell.

    Returns:
        The cheapest chain; None if the robots cannot form a chain. The search is exact if at most
        :data:`MOST_IN_SUBSETS` robots can be part of a chain that is cheaper than the initial chain. Otherwise the
        result is the better of two chains: the initial chain, and the cheapest chain that keeps the robots in the order
        of their rows. It is None if neither exists. Its lower bound then limits how much cheaper the optimum can be.

    Complexity: O(2^k N² + 2^k k N) at worst, about O(k N²) if the bound is tight. The thesis has no such search.
    """
    if len(move) == 0:
        return None

    W = np.ascontiguousarray(W)
    costs = np.ascontiguousarray(move) + relay_cost
    least = costs.min(axis=0)
    onward = _cost_to_go(W, to_agent, least, len(costs))
    bounds = from_base + least + onward[-1]
    lower_bound = float(bounds.min())
    if np.isinf(lower_bound):
        return None

    def assign_robots(cells: list[int]) -> Chain | None:
        """The chain in these cells, with the cheapest assignment of robots."""
        try:
            robots = identify_robots(costs[:, cells])
        except TooFewRobots:
            return None
        links = from_base[cells[0]] + sum(W[hop] for hop in pairwise(cells)) + to_agent[cells[-1]]
        cost = float(links + costs[robots, cells].sum())
        return Chain(tuple(robots.tolist()), tuple(cells), cost, min(lower_bound, cost))

    known = assign_robots(_follow(W, least, onward, int(bounds.argmin())))
    candidates = np.arange(len(costs))
    if known is None or len(costs) > MOST_IN_SUBSETS:
        ordered = search_in_order(W, costs, from_base, to_agent)
        if ordered is not None:
            known = min(filter(None, (known, assign_robots(ordered[1]))), key=lambda chain: chain.cost)

    if len(costs) > MOST_IN_SUBSETS and known is not None:
        outward = _cost_to_go(W, from_base, least, len(costs))[-1]
        candidates = np.flatnonzero((outward + costs + onward[-1] < known.cost).any(axis=1))
    if len(candidates) > MOST_IN_SUBSETS:
        return known

    best = np.inf if known is None else known.cost
    robots, places, cost = _search(W, costs[candidates], from_base, to_agent, onward, best)
    if len(robots) > 0:
        known = Chain(tuple(candidates[robots].tolist()), tuple(places.tolist()), cost, cost)
    return None if known is None else replace(known, lower_bound=known.cost)


def chain_between(move: Floats, W: Floats, ends: tuple[int, int]) -> Chain | None:
    """The cheapest chain between two of the robots (or terminals), with any number of the others as relays.

    Args:
        move: (k, N) float, not negative: cost for robot i to go to cell v; inf if it cannot. A terminal has 0 in one
            place and inf elsewhere.
        W: (N, N) float as in :func:`cheapest_chain`, 0 on the diagonal, in the unit of ``move``.
        ends: rows of the first and the last robot of the chain.

    Returns:
        The chain, including both ends; None if they cannot be joined. Optimal as in :func:`cheapest_chain`.
    """
    first, last = ends
    from_first, first_cells = _cost_in_sight(move[first], W)
    to_last, last_cells = _cost_in_sight(move[last], W)
    others = np.delete(np.arange(len(move)), ends)
    relayed = cheapest_chain(W, move[others], from_first, to_last, 0.0)

    met = from_first + move[last]
    cell = int(met.argmin())
    direct = float(met[cell])
    if relayed is None or direct <= relayed.cost:
        if np.isinf(direct):
            return None
        bound = direct if relayed is None else min(direct, relayed.lower_bound)
        return Chain((first, last), (int(first_cells[cell]), cell), direct, bound)
    robots = (first, *others[list(relayed.robots)].tolist(), last)
    cells = (int(first_cells[relayed.cells[0]]), *relayed.cells, int(last_cells[relayed.cells[-1]]))
    return Chain(robots, cells, relayed.cost, min(direct, relayed.lower_bound))


def _cost_in_sight(move: Floats, W: Floats) -> tuple[Floats, Ints]:
    """For each cell, the least cost of placing an end of the chain in sight of it, (N,), and that end's place, (N,)."""
    places = np.flatnonzero(np.isfinite(move))
    if len(places) == 0:
        return np.full(len(W), np.inf), np.zeros(len(W), dtype=np.int64)
    costs = move[places, None] + W[places]
    chosen = costs.argmin(axis=0)
    return costs[chosen, np.arange(len(W))], places[chosen]


@kernel
def _cost_to_go(W: Floats, to_end: Floats, least: Floats, relays: int) -> Floats:
    """Return a table (rounds, N). Row r has the least cost from each cell to an end, through at most r more relays.

    Stops when the rows no longer change, or at row ``relays - 1``.
    """
    number = len(to_end)
    onward = np.empty((relays, number))
    onward[0] = to_end
    changed = np.isfinite(to_end)
    for r in range(1, relays):
        onward[r] = onward[r - 1]
        for w in range(number):
            if changed[w] and least[w] < np.inf:
                _improve(onward[r], W[w], least[w] + onward[r - 1, w])
        changed = onward[r] < onward[r - 1]
        if not changed.any():
            return onward[:r]
    return onward


@borrowing
@callee
def _improve(seen: Floats, weights: Floats, cost: float) -> None:
    """Lower ``seen`` to ``cost + weights`` where that is less; without branches, so that it is vectorised."""
    for v in range(len(seen)):
        value = cost + weights[v]
        seen[v] = value if value < seen[v] else seen[v]


def _follow(W: Floats, least: Floats, onward: Floats, start: int) -> list[int]:
    """The cells of the path from ``start`` that has the cost given in the last row of ``onward``."""
    cells = [start]
    for r in range(len(onward) - 1, 0, -1):
        if onward[r, cells[-1]] < onward[r - 1, cells[-1]]:
            cells.append(int(np.argmin(W[cells[-1]] + least + onward[r - 1])))
    return cells


@kernel
def _search(
    W: Floats, costs: Floats, from_base: Floats, to_agent: Floats, onward: Floats, best: float
) -> tuple[Ints, Ints, float]:
    """Robots, cells and cost of the cheapest chain below ``best``; empty if there is none."""
    robots, number = costs.shape
    # Sets of robots are bit masks. A row of F is filled when its set is first reached. Most sets are never reached.
    sets = 1 << robots
    F = np.empty((sets, number))
    reached = np.zeros(sets, dtype=np.bool_)
    size = np.zeros(sets, dtype=np.int64)
    seen = from_base.copy()
    best_set = 0
    best_cell = -1

    for S in range(sets):
        if S > 0:
            size[S] = size[S >> 1] + (S & 1)
            if not reached[S]:
                continue
            for v in range(number):
                if F[S, v] + to_agent[v] < best:
                    best = F[S, v] + to_agent[v]
                    best_set = S
                    best_cell = v
            rest = onward[min(robots - size[S], len(onward) - 1)]
            promising = False
            seen[:] = np.inf
            for v in range(number):
                if F[S, v] + rest[v] < best:
                    promising = True
                    _improve(seen, W[v], F[S, v])
            if not promising:
                continue

        for j in range(robots):
            larger = S | 1 << j
            if larger == S:
                continue
            if not reached[larger]:
                reached[larger] = True
                F[larger] = np.inf
            for w in range(number):
                cost = seen[w] + costs[j, w]
                F[larger, w] = cost if cost < F[larger, w] else F[larger, w]

    chosen = np.empty(size[best_set], dtype=np.int64)
    cells = np.empty(size[best_set], dtype=np.int64)
    S = best_set
    v = best_cell
    for place in range(size[best_set] - 1, -1, -1):
        least = np.inf
        robot = -1
        before = -1
        for j in range(robots):
            smaller = S & ~(1 << j)
            if smaller == 0:
                robot = j
            elif smaller != S and reached[smaller]:
                for u in range(number):
                    cost = F[smaller, u] + W[u, v] + costs[j, v]
                    if cost < least:
                        least = cost
                        robot = j
                        before = u
        chosen[place] = robot
        cells[place] = v
        S = S & ~(1 << robot)
        v = before
    return chosen, cells, best
