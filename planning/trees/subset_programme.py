"""The cheapest tree over all topologies and all placements: the subset programme, exact.

There are k^(k−2) trees on k nodes, each with N^k placements. Yet 2^(k−1) min-plus products give the optimum. Let
F[B](v) be the least cost of attaching the nodes B, in any shape, below a node in placement v. The nodes B form
branches. A branch is a rooted tree that is attached by one edge. Let A be the nodes of the branch that contains the
lowest-numbered node of B, and let h[A](v) be the least cost of that branch:

    h[A](v) = min over u of μ W[u, v] + min over i in A of C_i(u) + F[A without i](u)
    F[B](v) = min over A ⊆ B with the lowest node of B of h[A](v) + F[B without A](v),      F[∅] = 0

C_i(u) is the cost for node i to go to u. Every tree can be decomposed in this way, and every composition is a tree. So
the optimum over all topologies is min over v of C_r(v) + F[all but r](v), with any node r as the root of the whole. F
does not record which node is in v, which saves a factor k compared with a table for each root.

Nodes with the same costs need no names. A *kind* is a group of nodes with the same C. A set of nodes is then replaced
by its number of nodes of each kind. With n_i nodes of kind i, Π(n_i + 1) such counts replace 2^(k−1) sets. Robots that
start from the same place are one kind. Robots with *different* costs can also count as one kind, which has the cost of
its cheapest robot in each placement. The programme then gives a lower bound (`planning.trees.redeployment_bound`). With
all robots as one kind at no cost, the programme gives the Steiner tree of fixed size.

Some nodes may be optional. The optimum is then the least cost over all counts that contain the needed nodes. Costs are
not negative, so an optimal tree needs no optional node as a leaf. Only branches with a needed node are therefore
considered.

A Steiner tree may branch anywhere, and only its edges have a cost. In this programme, a branching point is a member of
the team. That member is in the tree only once, and has its own cost of moving.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import borrowing, kernel
from planning.trees.min_plus import SparseLinks, min_plus

ROOT: Final = -1
"""The marker for the kind of the root, and for the root's parent."""


@dataclass(frozen=True, slots=True, eq=False)
class PlacedTree:
    """A tree whose nodes are known only by their kinds; node 0 is the root."""

    kinds: list[int]
    """Kind of each node."""
    cells: list[int]
    """Placement of each node."""
    parents: list[int]
    """Parent of each node."""


@dataclass(frozen=True, slots=True, eq=False)
class SubsetProgramme:
    """The solved recurrence. A *state* counts the nodes of each kind; it is the index of the tables' first axis."""

    cost: float
    """The least cost; inf if there is no tree."""
    links: SparseLinks
    root_costs: Floats
    """(N,) float: C of the root."""
    costs: Floats
    """(c, N) float: C of each kind."""
    counts: Ints
    """(s, c) int: number of nodes of each kind in each state."""
    strides: Ints
    """(c,) int: the difference between the index of a state and the index of the state with one more node of a kind."""
    hanging: Floats
    """(s, N) float: F."""
    branches: Floats
    """(s, N) float: h."""
    best: int
    """The state below the root of the cheapest tree."""

    def tree(self) -> PlacedTree:
        """A cheapest tree, reconstructed from the tables; only if the cost is finite.

        Complexity: O(k s c + k N) for k nodes, s states and c kinds.
        """
        tree = PlacedTree([ROOT], [int(np.argmin(self.root_costs + self.hanging[self.best]))], [ROOT])
        below = [(self.best, 0)]
        while below:
            state, parent = below.pop()
            v = tree.cells[parent]
            while state:
                branch = self._first_branch(state, v)
                state -= branch
                kind, cell = self._root_of(branch, v)
                tree.kinds.append(kind)
                tree.cells.append(cell)
                tree.parents.append(parent)
                below.append((branch - int(self.strides[kind]), len(tree.cells) - 1))
        return tree

    def _first_branch(self, state: int, v: int) -> int:
        """The A of a state B that minimises h[A](v) + F[B without A](v)."""
        lowest = int(np.flatnonzero(self.counts[state])[0])
        within = (self.counts[: state + 1] <= self.counts[state]).all(axis=1)
        choices = np.flatnonzero(within & (self.counts[: state + 1, lowest] > 0))
        return int(choices[np.argmin(self.branches[choices, v] + self.hanging[state - choices, v])])

    def _root_of(self, branch: int, v: int) -> tuple[int, int]:
        """Kind and placement of the root of a branch that is attached to a node in v."""
        cells, weights = self.links.of(v)
        kinds = np.flatnonzero(self.counts[branch])
        totals = self.costs[kinds][:, cells] + self.hanging[branch - self.strides[kinds]][:, cells] + weights
        kind, cell = np.unravel_index(np.argmin(totals), totals.shape)
        return int(kinds[kind]), int(cells[cell])


def states_of(numbers: list[int]) -> int:
    """Number of states of a programme with these numbers of nodes per kind; 1 for none."""
    return math.prod(number + 1 for number in numbers)


def solve_subsets(
    links: SparseLinks, root_costs: Floats, costs: Floats, numbers: list[int], needed: list[bool]
) -> SubsetProgramme:
    """Solve the programme.

    Args:
        links: the links among N placements.
        root_costs: (N,) float: C of the root, which is always needed.
        costs: (c, N) float: C of each kind except the root; inf if it cannot go there. Not negative for optional kinds.
        numbers: number of nodes of each kind.
        needed: for each kind, whether all of its nodes must be in the tree; else any number may be left out.

    Complexity: O(3^(k−1) N + 2^(k−1) (k N + N²)) time and O(2^k N) memory for k nodes of k kinds; less if kinds have
    several nodes.
    """
    digits = np.indices([number + 1 for number in numbers], dtype=np.int64).reshape(len(numbers), states_of(numbers))
    counts = np.ascontiguousarray(digits.T)
    strides = np.array([states_of(numbers[kind + 1 :]) for kind in range(len(numbers))], dtype=np.int64)
    wanted = np.array(needed, dtype=np.bool_)
    sizes = np.where(counts[:, wanted].any(axis=1), counts.sum(axis=1), 0)

    hanging = np.full((len(counts), links.number), np.inf)
    branches = np.full((len(counts), links.number), np.inf)
    hanging[0] = 0.0
    finite_hanging = np.zeros(len(counts), dtype=np.bool_)
    finite_branches = np.zeros(len(counts), dtype=np.bool_)
    finite_hanging[0] = True
    for size in range(1, int(sizes.max(initial=0)) + 1):
        states = np.flatnonzero(sizes == size)
        rooted = np.full((len(states), links.number), np.inf)
        _root(rooted, states, costs, counts, strides, hanging, finite_hanging)
        branches[states] = min_plus(links, rooted)
        finite_branches[states] = np.isfinite(branches[states]).any(axis=1)
        _hang(states, counts, strides, hanging, finite_hanging, branches, finite_branches)

    complete = np.flatnonzero((counts[:, wanted] == counts[-1, wanted]).all(axis=1))
    totals = (root_costs + hanging[complete]).min(axis=1)
    best = int(np.argmin(totals))
    return SubsetProgramme(
        cost=float(totals[best]),
        links=links,
        root_costs=root_costs,
        costs=costs,
        counts=counts,
        strides=strides,
        hanging=hanging,
        branches=branches,
        best=int(complete[best]),
    )


@borrowing
@kernel
def _root(
    rooted: Floats, states: Ints, costs: Floats, counts: Ints, strides: Ints, hanging: Floats, finite_hanging: Bools
) -> None:
    """Choose the root of each branch: min over kinds i in A of C_i + F[A without one i]."""
    for place in range(len(states)):
        least = rooted[place]
        for kind in range(len(costs)):
            rest = states[place] - strides[kind]
            if counts[states[place], kind] > 0 and finite_hanging[rest]:
                cost = costs[kind]
                below = hanging[rest]
                for v in range(len(least)):
                    total = cost[v] + below[v]
                    least[v] = total if total < least[v] else least[v]


@kernel
def _hang(
    states: Ints,
    counts: Ints,
    strides: Ints,
    hanging: Floats,
    finite_hanging: Bools,
    branches: Floats,
    finite_branches: Bools,
) -> None:
    """Compute F for some states, from h of the same and smaller states. This is the second line of the recurrence."""
    kinds = len(strides)
    taken = np.empty(kinds, dtype=np.int64)
    for state in states:
        held = counts[state]
        least = hanging[state]
        lowest = 0
        while held[lowest] == 0:
            lowest += 1

        # Enumerate all subsets of the state that contain a node of the lowest kind, by counting as with digits.
        taken[:] = 0
        taken[lowest] = 1
        part = strides[lowest]
        while True:
            rest = state - part
            if finite_branches[part] and finite_hanging[rest]:
                branch = branches[part]
                others = hanging[rest]
                for v in range(len(least)):
                    total = branch[v] + others[v]
                    least[v] = total if total < least[v] else least[v]

            kind = kinds - 1
            while kind >= 0 and taken[kind] == held[kind]:
                smallest = 1 if kind == lowest else 0
                part -= (taken[kind] - smallest) * strides[kind]
                taken[kind] = smallest
                kind -= 1
            if kind < 0:
                break
            taken[kind] += 1
            part += strides[kind]

        finite_hanging[state] = least.min() < np.inf
