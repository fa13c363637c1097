"""The effort of a chain: what robots have to do, from where they are, until they join the base station to a target.

Robot i pays C_i(p) for standing at the place p. A chain takes any of the robots, in a given order, and its effort is
the sum of what they pay. Two tables give the least effort for all targets, whatever one robot would pay instead:

    ahead_i(q, m)   least effort of the robots after i that joins somebody at q to the target m
    behind_i(q)     least effort of the robots before i that has somebody at q joined to the base station

Each follows from that of the neighbour in the order by one product over (min, +), as in the thesis' §3.5.
"""

from __future__ import annotations

from copy import copy as shallow_copy
from typing import Final

import numpy as np

from planning.arrays import Bools, Float32s, Int32s, Ints
from planning.kernel import kernel

STEPS: Final = 64
"""Costs are rounded down to this part of 1: the kernels take a sixth of the time with whole numbers."""

NONE: Final = 1 << 29
"""Stands for infinity among them. The sum of two does not overflow."""

BLOCK: Final = 32
"""Processors work on this many targets at once, and on a rest one by one. So rows are filled up."""


class ChainEfforts:
    """Least efforts of chains to M targets, while the robots choose what they pay, from the last one to the first.

    Args:
        visible: (n, n) bool, symmetric: which places see each other. The base station stands at the first.
        sees: (n, M) bool: which places see which targets.
        costs: (k, n) float32: what each robot pays for each place until it chooses; inf where it cannot stand.

    Complexity: O(n² + k e) for e lines of sight.
    """

    def __init__(self, visible: Bools, sees: Bools, costs: Float32s) -> None:
        self._lines = _list_lines(visible)
        self._behind, self._seen = _lead_outward(*self._lines, _counted(costs))
        self._targets = sees.shape[1]
        self._ahead = _in_sight(sees)
        self._left = len(costs)
        """Number of robots that have yet to choose."""

    def of(self, costs: Float32s) -> ChainEfforts:
        """The same for robots that pay these costs, (k, n), as long as nobody has chosen. O(k e)."""
        other = shallow_copy(self)
        other._behind, other._seen = _lead_outward(*self._lines, _counted(costs))
        other._left = len(costs)
        return other

    def least(self) -> Float32s:
        """The least effort for each target, (M,); inf if the robots make no chain to it. O(n M)."""
        return np.asarray(_measured(_product(self._behind[self._left][None], self._ahead), self._targets)[0])

    def compare(self, costs: Float32s) -> Float32s:
        """The same, (c, M), if the robot whose turn it is paid each of these rows (c, n). O(c n M)."""
        robot = self._left - 1
        behind = np.minimum(_counted(costs) + self._seen[robot], self._behind[robot])
        return _measured(_product(behind, self._ahead), self._targets)

    def choose(self, costs: Float32s) -> None:
        """Let that robot pay this, (n,); the one before it is next. O(e M) for e lines of sight."""
        self._left -= 1
        self._ahead = _lead_inward(*self._lines, _counted(costs[None])[0], self._ahead)


def efforts_to_see(costs: Float32s, sees: Bools) -> Float32s:
    """The least of each row of costs (c, n) among the places that see each target, (n, M): (c, M). O(c n M)."""
    return _measured(_product(_counted(costs), _in_sight(sees)), sees.shape[1])


def least_sums(costs: Float32s, rests: Float32s) -> Float32s:
    """The least sum, over all places, of each row of costs (c, n) and each column of rests (n, M): (c, M). O(c n M)."""
    filled = np.full((len(rests), rests.shape[1] + -rests.shape[1] % BLOCK), np.inf, dtype=np.float32)
    filled[:, : rests.shape[1]] = rests
    return _measured(_product(_counted(costs), _counted(filled)), rests.shape[1])


def _list_lines(visible: Bools) -> tuple[Ints, Ints]:
    """Where the list of each place starts, and the last one ends; the lists of the places that each sees."""
    n = len(visible)
    lines = np.flatnonzero(visible)
    starts = np.searchsorted(lines, n * np.arange(n + 1))
    return starts, lines - np.repeat(n * np.arange(n), np.diff(starts))


@kernel
def _counted(costs: Float32s) -> Int32s:
    counted = np.empty(costs.shape, np.int32)
    for c in range(costs.shape[0]):
        for p in range(costs.shape[1]):
            counted[c, p] = min(costs[c, p] * np.float32(STEPS), np.float32(NONE))
    return counted


@kernel
def _measured(efforts: Int32s, targets: int) -> Float32s:
    measured = np.empty((len(efforts), targets), np.float32)
    for c in range(len(efforts)):
        for m in range(targets):
            measured[c, m] = np.float32(efforts[c, m]) / np.float32(STEPS) if efforts[c, m] < NONE else np.inf
    return measured


def _in_sight(sees: Bools) -> Int32s:
    """The efforts without any robot: 0 or :data:`NONE`, in rows that are filled up."""
    places, targets = sees.shape
    hidden = np.ones((places, targets + -targets % BLOCK), dtype=np.bool_)
    np.logical_not(sees, out=hidden[:, :targets])
    return hidden * np.int32(NONE)


@kernel
def _lead_outward(starts: Ints, ends: Ints, costs: Int32s) -> tuple[Int32s, Int32s]:
    """Least effort of the first i robots that has somebody joined at each place, and in sight of it: (k + 1, n)."""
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
    """Over (min, +). The rows of costs are much alike, so most places are too dear in all of them for every target."""
    n, targets = ahead.shape
    least = costs[0].copy()
    most = costs[0].copy()
    bound = np.empty(targets, np.int32)
    for c in range(1, len(costs)):
        for p in range(n):
            least[p], most[p] = min(least[p], costs[c, p]), max(most[p], costs[c, p])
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
