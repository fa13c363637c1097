"""A lower bound for redeployments: counts robots instead of naming them, with a price for each.

The subset programme is exact if each robot is a kind of its own, but its work doubles with each robot. If that is too
much, several robots count as one *kind*. The cost of a kind in placement v is the cost of its cheapest member, minus
that member's price λ_i:

    C(v) = min over members i of move_i(v) − λ_i

Every tree of named robots is also a tree of counted robots. The counted tree's cost plus Σ λ_i is at most the named
tree's cost. So

    least cost of the counted trees + Σ λ_i

is a lower bound for any prices λ. This is the Lagrangian relaxation of "each robot stands in one place". If a robot is
counted twice, its price must fall. If a robot is not counted, its price must rise. These changes form a subgradient of
the bound. A few dozen subgradient steps, with Polyak's step length, come close to the best prices. If each robot is
counted exactly once at some prices, the tree is optimal. Robots that may idle are counted *at most* once, so their
prices are not positive.

Robots whose costs differ least are counted together, until there are few enough states. Robots with equal costs are
always counted together, as this loses nothing.

State-space relaxation: N. Christofides, A. Mingozzi, P. Toth, Networks 11 (1981), doi:10.1002/net.3230110207. Steps:
B. T. Polyak, USSR Comput. Math. Math. Phys. 9 (1969), doi:10.1016/0041-5553(69)90061-5.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.trees.deployment import identify_robots
from planning.trees.min_plus import SparseLinks
from planning.trees.subset_programme import ROOT, PlacedTree, SubsetProgramme, solve_subsets, states_of

ROUNDING: Final = 1e-12
"""Bounds are lowered by this relative amount, so that they hold despite rounding."""

AGREEMENT: Final = 1e-9
"""Greatest relative difference that rounding can cause between a bound and an equal cost. The two are summed in
different orders."""

PATIENCE: Final = 3
"""Number of steps without a better bound after which the step length is halved."""


@dataclass(frozen=True, slots=True, eq=False)
class Counted:
    """Nodes grouped by kind."""

    root: int
    """The root node, which keeps its name."""
    kinds: list[list[int]]
    """The other nodes, by kind."""
    needed: list[bool]
    """For each kind, whether all of its nodes must be in the tree."""
    exact: bool
    """Whether all nodes of each kind have the same costs, so that counting loses nothing."""


@dataclass(frozen=True, slots=True, eq=False)
class CountedTree:
    """The cheapest counted tree at given prices."""

    bound: float
    """A lower bound on the cost of any tree of the named nodes; inf if there is no tree."""
    tree: PlacedTree
    """The tree. Its nodes refer to the kinds of a `Counted`. It is empty if there is no tree."""
    used: list[int]
    """For each node of the tree, the named node of its kind that is cheapest in its placement."""


def count_nodes(move: Floats, ends: list[int], most_states: int) -> Counted:
    """Group nodes into kinds until the programme has at most ``most_states`` states, or no two kinds can be merged.

    Args:
        move: (k, N) float: cost for node i to go to placement v.
        ends: the nodes that are needed; the first is the root. They never share a kind with nodes that may idle.
        most_states: greatest number of states of the subset programme.

    Complexity: O(k² N + k³).
    """
    root = ends[0]
    kinds = [[i] for i in range(len(move)) if i != root]
    needed = [kind[0] in ends for kind in kinds]

    finite = np.isfinite(move)
    costs = np.delete(np.where(finite, move, 1.0 + move[finite].max(initial=0.0)), root, axis=0)
    apart = np.abs(costs[:, None] - costs[None]).mean(axis=2)
    apart[np.not_equal.outer(needed, needed)] = np.inf
    np.fill_diagonal(apart, np.inf)

    exact = True
    while len(kinds) > 1:
        first, second = divmod(int(np.argmin(apart)), len(kinds))
        enough = states_of([len(kind) for kind in kinds]) <= most_states
        if np.isinf(apart[first, second]) or (enough and apart[first, second] > 0):
            break
        exact &= bool(apart[first, second] == 0)
        # The distance between two kinds is the greatest distance between their members.
        apart[first] = apart[:, first] = np.maximum(apart[first], apart[second])
        apart = np.delete(np.delete(apart, second, axis=0), second, axis=1)
        kinds[first] += kinds.pop(second)
        needed.pop(second)
    return Counted(root, kinds, needed, exact)


def relax(links: SparseLinks, move: Floats, counted: Counted, prices: Floats) -> CountedTree:
    """The cheapest counted tree at these prices.

    Args:
        links: the links among N placements.
        move: (k, N) float, not negative.
        counted: the k nodes, grouped by kind.
        prices: (k,) float: λ; not positive for nodes that may idle.

    Complexity: the same as for `planning.trees.subset_programme.solve_subsets`.
    """
    reduced = move - prices[:, None]
    programme = _solve(links, reduced, counted)
    if np.isinf(programme.cost):
        return CountedTree(np.inf, PlacedTree([], [], []), [])
    tree = programme.tree()
    used = [counted.root]
    for kind, cell in zip(tree.kinds[1:], tree.cells[1:], strict=True):
        members = counted.kinds[kind]
        used.append(members[int(np.argmin(reduced[members, cell]))])
    return CountedTree(_lowered(programme.cost, prices), tree, used)


def bound_below(links: SparseLinks, move: Floats, ends: list[int], most_states: int) -> float:
    """A lower bound for all trees, with all prices 0; inf if there is no tree.

    Args:
        links: the links among N placements.
        move: (k, N) float, not negative.
        ends: nodes that are needed.
        most_states: greatest number of states of the programme. If they suffice to distinguish all nodes, the bound is
            the optimum up to rounding.
    """
    programme = _solve(links, move, count_nodes(move, ends, most_states))
    return _lowered(programme.cost, np.zeros(len(move)))


def _solve(links: SparseLinks, costs: Floats, counted: Counted) -> SubsetProgramme:
    cheapest = np.array([costs[kind].min(axis=0) for kind in counted.kinds]).reshape(-1, links.number)
    return solve_subsets(links, costs[counted.root], cheapest, [len(kind) for kind in counted.kinds], counted.needed)


def _lowered(cost: float, prices: Floats) -> float:
    """The bound that follows from a relaxed cost, lowered by possible rounding."""
    if np.isinf(cost):
        return np.inf
    return cost + float(prices.sum()) - ROUNDING * (abs(cost) + float(np.abs(prices).sum()))


def without_rounding(bound: float, cost: float) -> float:
    """Return the bound. If it exceeds the cost of a tree only because of rounding, return that cost instead.

    A greater excess means that the bound is wrong, and is not hidden.
    """
    return cost if cost < bound <= cost * (1.0 + AGREEMENT) else bound


def name_nodes(move: Floats, counted: Counted, tree: PlacedTree) -> list[int]:
    """Assign a distinct named node to each node of a counted tree, at the least cost of moving (thesis eq. 38).

    Args:
        move: (k, N) float: cost for node i to go to placement v.
        counted: the k nodes, grouped by kind.
        tree: a tree of these nodes.

    Returns:
        The names of the tree's nodes. A needed node gets the name of a needed node, of any kind.

    Raises:
        TooFewRobots: there is no assignment of finite cost.
    """
    names = [counted.root] * len(tree.kinds)
    for needed in (True, False):
        members = [i for kind, flag in zip(counted.kinds, counted.needed, strict=True) if flag == needed for i in kind]
        places = [n for n, kind in enumerate(tree.kinds) if kind != ROOT and counted.needed[kind] == needed]
        if places:
            chosen = identify_robots(move[np.ix_(members, [tree.cells[n] for n in places])])
            for n, member in zip(places, chosen.tolist(), strict=True):
                names[n] = members[member]
    return names


class PriceAscent:
    """Improves the prices step by step, after Polyak."""

    def __init__(self, counted: Counted) -> None:
        self._idling = [
            i for kind, needed in zip(counted.kinds, counted.needed, strict=True) if not needed for i in kind
        ]
        self._length = 1.0
        self._waited = 0
        self.prices: Floats = np.zeros(1 + sum(map(len, counted.kinds)))
        """(k,) float: λ."""
        self.bound = -np.inf
        """The best of the bounds so far."""

    def step(self, relaxation: CountedTree, known: float) -> bool:
        """Update the prices.

        Args:
            relaxation: the cheapest counted tree at the present prices.
            known: cost of the best known tree; inf if there is none.

        Returns:
            Whether further steps can help. They cannot help if the bound is infinite or reaches ``known``, or if each
            robot is counted once.
        """
        if relaxation.bound > self.bound:
            self.bound = relaxation.bound
            self._waited = 0
        else:
            self._waited += 1
        if self._waited >= PATIENCE:
            self._length = 0.5 * self._length
            self._waited = 0

        goal = known if np.isfinite(known) else 1.0 + 1.1 * relaxation.bound
        subgradient = 1.0 - np.bincount(relaxation.used, minlength=len(self.prices))
        subgradient[self._idling] = np.minimum(subgradient[self._idling], -self.prices[self._idling])
        if not subgradient.any() or goal - relaxation.bound <= 2.0 * ROUNDING * goal:
            return False
        self.prices = self.prices + self._length * (goal - relaxation.bound) / (subgradient @ subgradient) * subgradient
        self.prices[self._idling] = np.minimum(self.prices[self._idling], 0.0)
        return True
