"""The effort of a chain: what robots have to do, from where they are, until they join the base station to a target.

Robot i pays C_i(p) for standing at the place p. A chain takes any of the robots, in a given order, and its effort is
the sum of what they pay. Two tables give the least effort for all targets, whatever one robot would pay instead:

    ahead_i(q, m)   least effort of the robots after i that joins somebody at q to the target m
    behind_i(q)     least effort of the robots before i that has somebody at q joined to the base station

Each follows from that of the neighbour in the order by one product over (min, +), as in the thesis' §3.5.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Bools, Float32s, Int32s
from planning.kernel import kernel

STEPS: Final = 64
"""Costs are rounded down to this part of 1: the kernels take a sixth of the time with whole numbers."""

NONE: Final = 1 << 29
"""Stands for infinity among them. The sum of two does not overflow."""

BLOCK: Final = 32
"""Processors work on so many targets at once, and on a rest one by one. So rows are filled up."""


class ChainEfforts:
    """Least efforts of chains to M targets, while the robots choose what they pay, from the last one to the first.

    Args:
        visible: (n, n) bool, symmetric: which places see each other. The base station stands at the first.
        sees: (n, M) bool: which places see which targets.
        costs: (k, n) float32: what each robot pays for each place until it chooses; inf where it cannot stand.

    Complexity: O(k n²).
    """

    def __init__(self, visible: Bools, sees: Bools, costs: Float32s) -> None:
        self._visible = visible
        self._behind, self._seen = _lead_outward(visible, _counted(costs))
        self._targets, self._ahead = sees.shape[1], _in_sight(sees)
        self._left = len(costs)
        """Number of robots that have yet to choose."""

    def least(self) -> Float32s:
        """The least effort for each target, (M,); inf if the robots make no chain to it. O(n M)."""
        return _measured(_product(self._behind[self._left][None], self._ahead)[0, : self._targets])

    def compare(self, costs: Float32s) -> Float32s:
        """The same, (c, M), if the robot whose turn it is paid each of these rows (c, n). O(c n M)."""
        robot = self._left - 1
        behind = np.minimum(_counted(costs) + self._seen[robot], self._behind[robot])
        return _measured(_product(behind, self._ahead)[:, : self._targets])

    def choose(self, costs: Float32s) -> None:
        """Let that robot pay this, (n,); the one before it is next. O(e M) for e lines of sight."""
        self._left -= 1
        self._ahead = _lead_inward(self._visible, _counted(costs), self._ahead)


def efforts_to_see(costs: Float32s, sees: Bools) -> Float32s:
    """The least of each row of costs (c, n) among the places that see each target, (n, M): (c, M). O(c n M)."""
    return _measured(_product(_counted(costs), _in_sight(sees))[:, : sees.shape[1]])


def _counted(costs: Float32s) -> Int32s:
    return np.asarray(np.minimum(costs * STEPS, NONE), dtype=np.int32, order="C")


def _measured(efforts: Int32s) -> Float32s:
    return np.where(efforts < NONE, efforts.astype(np.float32) / STEPS, np.float32(np.inf))


def _in_sight(sees: Bools) -> Int32s:
    """The efforts without any robot: 0 or :data:`NONE`, in rows that are filled up."""
    places, targets = sees.shape
    efforts = np.full((places, targets + -targets % BLOCK), NONE, dtype=np.int32)
    efforts[:, :targets][sees] = 0
    return efforts


@kernel
def _lead_outward(visible: Bools, costs: Int32s) -> tuple[Int32s, Int32s]:
    """Least effort of the first i robots that has somebody joined at each place, and in sight of it: (k + 1, n)."""
    k, n = costs.shape
    behind, seen = np.empty((k + 1, n), np.int32), np.empty((k + 1, n), np.int32)
    for p in range(n):
        behind[0, p] = 0 if p == 0 else NONE
        seen[0, p] = 0 if visible[0, p] else NONE
    for i in range(k):
        after = seen[i + 1]
        for p in range(n):
            after[p] = seen[i, p]
        for p in range(n):
            effort = np.int32(seen[i, p] + costs[i, p])
            behind[i + 1, p] = min(effort, behind[i, p])
            if effort < behind[i, p]:
                for q in range(n):
                    after[q] = min(after[q], effort if visible[p, q] else np.int32(NONE))
    return behind, seen


@kernel
def _lead_inward(visible: Bools, costs: Int32s, ahead: Int32s) -> Int32s:
    found, over = ahead.copy(), np.empty(ahead.shape[1], np.int32)
    for p in range(len(costs)):
        if costs[p] < NONE:
            for m in range(len(over)):
                over[m] = costs[p] + ahead[p, m]
            for q in range(len(costs)):
                if visible[p, q]:
                    for m in range(len(over)):
                        found[q, m] = min(found[q, m], over[m])
    return found


@kernel
def _product(costs: Int32s, ahead: Int32s) -> Int32s:
    found = np.empty((len(costs), ahead.shape[1]), np.int32)
    for c in range(len(costs)):
        for m in range(ahead.shape[1]):
            found[c, m] = NONE
        for p in range(len(ahead)):
            cost = costs[c, p]
            if cost < NONE:
                for m in range(ahead.shape[1]):
                    found[c, m] = min(found[c, m], np.int32(cost + ahead[p, m]))
    return found
