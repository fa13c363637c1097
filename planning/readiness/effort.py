"""The *effort* of a chain: the cost for robots to get from their positions into a chain from base station to target.

Robot i has the cost C_i(p) for standing at the place p. A chain takes any of the robots, in a given order, and its
effort is the sum of their costs. With two tables, the least effort to all targets is quickly found again when the costs
of one robot change:

    ahead_i(q, m)   least effort of the robots after i that connects a member at q to the target m
    behind_i(q)     least effort of the robots before i that connects a member at q to the base station

Each robot's table follows from the table of its neighbour in the order by one (min, +) product, as in the thesis' §3.5.
"""

from __future__ import annotations

from copy import copy as shallow_copy
from typing import Final

import numpy as np

from planning.arrays import Bools, Float32s, Int32s, Ints
from planning.kernel import kernel

STEPS: Final = 64
"""Costs are rounded down to multiples of 1 / this number. With integers, the kernels take a sixth of the time."""

NONE: Final = 1 << 29
"""The integer that stands for an infinite cost. The sum of two does not overflow."""

BLOCK: Final = 32
"""Number of targets that a processor handles at once. Rows are padded to a multiple of this number, because leftover
targets would be handled one by one."""


class ChainEfforts:
    """Least efforts of chains to M targets. The robots choose their costs in turn, from the last robot to the first.

    Args:
        visible: (n, n) bool, symmetric: which places see each other. The base station stands at the first.
        sees: (n, M) bool: which places see which targets.
        costs: (k, n) float32: each robot's cost for each place until it chooses; inf where it cannot stand.

    Complexity: O(n² + k e) for e lines of sight.
    """

    def __init__(self, visible: Bools, sees: Bools, costs: Float32s) -> None:
        self._lines = _list_lines(visible)
        self._behind, self._seen = _lead_outward(*self._lines, _to_integers(costs))
        self._targets = sees.shape[1]
        self._ahead = _in_sight(sees)
        self._left = len(costs)
        """Number of robots that have yet to choose."""

    def of(self, costs: Float32s) -> ChainEfforts:
        """Return a copy for robots with these costs, (k, n). No robot may have chosen yet. O(k e)."""
        other = shallow_copy(self)
        other._behind, other._seen = _lead_outward(*self._lines, _to_integers(costs))
        other._left = len(costs)
        return other

    def least(self) -> Float32s:
        """The least effort for each target, (M,); inf if the robots make no chain to it. O(n M)."""
        return np.asarray(_to_floats(_product(self._behind[self._left][None], self._ahead), self._targets)[0])

    def compare(self, costs: Float32s) -> Float32s:
        """Return the least efforts (c, M) if the current robot had each row of ``costs`` (c, n). O(c n M)."""
        robot = self._left - 1
        behind = np.minimum(_to_integers(costs) + self._seen[robot], self._behind[robot])
        return _to_floats(_product(behind, self._ahead), self._targets)

    def choose(self, costs: Float32s) -> None:
        """Fix the current robot's costs, (n,). The robot before it is next. O(e M) for e lines of sight."""
        self._left -= 1
        self._ahead = _lead_inward(*self._lines, _to_integers(costs[None])[0], self._ahead)


def efforts_to_see(costs: Float32s, sees: Bools) -> Float32s:
    """For each row of costs (c, n) and each target, the least cost of a place that sees the target: (c, M).

    ``sees`` (n, M) says which places see which targets. O(c n M).
    """
    return _to_floats(_product(_to_integers(costs), _in_sight(sees)), sees.shape[1])


def least_sums(costs: Float32s, rests: Float32s) -> Float32s:
    """The least sum, over all places, of each row of costs (c, n) and each column of rests (n, M): (c, M). O(c n M)."""
    filled = np.full((len(rests), rests.shape[1] + -rests.shape[1] % BLOCK), np.inf, dtype=np.float32)
    filled[:, : rests.shape[1]] = rests
    return _to_floats(_product(_to_integers(costs), _to_integers(filled)), rests.shape[1])


def _list_lines(visible: Bools) -> tuple[Ints, Ints]:
    """Return adjacency lists: the index at which each starts and the last one ends, and the places that each sees."""
    n = len(visible)
    lines = np.flatnonzero(visible)
    starts = np.searchsorted(lines, n * np.arange(n + 1))
    return starts, lines - np.repeat(n * np.arange(n), np.diff(starts))


@kernel
def _to_integers(costs: Float32s) -> Int32s:
    counted = np.empty(costs.shape, np.int32)
    for c in range(costs.shape[0]):
        for p in range(costs.shape[1]):
            counted[c, p] = min(costs[c, p] * np.float32(STEPS), np.float32(NONE))
    return counted


@kernel
def _to_floats(efforts: Int32s, targets: int) -> Float32s:
    measured = np.empty((len(efforts), targets), np.float32)
    for c in range(len(efforts)):
        for m in range(targets):
            measured[c, m] = np.float32(efforts[c, m]) / np.float32(STEPS) if efforts[c, m] < NONE else np.inf
    return measured


def _in_sight(sees: Bools) -> Int32s:
    """The efforts without any robot: 0 or :data:`NONE`, in padded rows."""
    places, targets = sees.shape
    hidden = np.ones((places, targets + -targets % BLOCK), dtype=np.bool_)
    np.logical_not(sees, out=hidden[:, :targets])
    return hidden * np.int32(NONE)


@kernel
def _lead_outward(starts: Ints, ends: Ints, costs: Int32s) -> tuple[Int32s, Int32s]:
    """Return two tables (k + 1, n) of the least effort of the first i robots.

    The first is the effort to have a connected member at each place. The second is the effort to have a connected
    member in sight of each place.
    """
    k, n = costs.shape
    behind = np.empty((k + 1, n), np.int32)
    seen = np.empty((k + 1, n), np.int32)
    for p in range(n):
        behind[0, p] = 0 if p == 0 else NONE
        seen[0, p] = NONE
    for line in range(starts[1]):
        seen[0, ends[line]] = 0

    for i in range(k):
        after = seen[i + 1]
        for p in range(n):
            after[p] = seen[i, p]
        for p in range(n):
            effort = np.int32(seen[i, p] + costs[i, p])
            behind[i + 1, p] = min(effort, behind[i, p])
            if effort < behind[i, p]:
                for line in range(starts[p], starts[p + 1]):
                    after[ends[line]] = min(after[ends[line]], effort)
    return behind, seen


@kernel
def _lead_inward(starts: Ints, ends: Ints, costs: Int32s, ahead: Int32s) -> Int32s:
    found = ahead.copy()
    over = np.empty(ahead.shape[1], np.int32)
    for p in range(len(costs)):
        if costs[p] < NONE:
            for m in range(len(over)):
                over[m] = costs[p] + ahead[p, m]
            for line in range(starts[p], starts[p + 1]):
                q = ends[line]
                for m in range(len(over)):
                    found[q, m] = min(found[q, m], over[m])
    return found


@kernel
def _product(costs: Int32s, ahead: Int32s) -> Int32s:
    """The (min, +) product. The rows of costs are similar, so most places can be ruled out for all rows at once."""
    n, targets = ahead.shape
    least = costs[0].copy()
    most = costs[0].copy()
    bound = np.empty(targets, np.int32)
    for c in range(1, len(costs)):
        for p in range(n):
            least[p], most[p] = min(least[p], costs[c, p]), max(most[p], costs[c, p])

    # The greatest cost of each place gives an upper bound for every row.
    for m in range(targets):
        bound[m] = NONE
    for p in range(n):
        cost = most[p]
        if cost < NONE:
            for m in range(targets):
                bound[m] = min(bound[m], np.int32(cost + ahead[p, m]))

    found = np.empty((len(costs), targets), np.int32)
    for c in range(len(costs)):
        for m in range(targets):
            found[c, m] = bound[m]

    # Only a place whose least cost beats that bound for some target is worked out row by row.
    for p in range(n):
        cost = least[p]
        counts = False
        if cost < most[p]:
            for m in range(targets):
                counts |= np.int32(cost + ahead[p, m]) < bound[m]
        for c in range(len(costs) if counts else 0):
            cost = costs[c, p]
            for m in range(targets):
                found[c, m] = min(found[c, m], np.int32(cost + ahead[p, m]))
    return found
