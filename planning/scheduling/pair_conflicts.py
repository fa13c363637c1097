"""Conflicts between members: where the order of moves matters, and which moves need no search.

The next piece of a member is in *conflict* with an element of another member in two cases. In the first, robots on the
piece and on the element could overlap. In the second, the member sees the element from its node, but not from the whole
piece. A piece that has no conflict with the others' remaining paths can be driven at once. Whatever the others do, that
move blocks nobody and breaks no line of sight.
"""

from __future__ import annotations

import numpy as np

from planning.arrays import Bytes, Ints
from planning.kernel import borrowing, callee, kernel
from planning.scheduling.pair_tables import APART, SEES


@kernel
def find_last_conflicts(bits: Bytes, starts: Ints, sizes: Ints, last: Ints) -> Ints:
    """(k, k, most nodes) int: last element of member j in conflict with i's piece after each node; −1 for none.

    Args:
        bits: the field of the pair tables.
        starts: the field of the pair tables.
        sizes: the field of the pair tables.
        last: (k,) int: each member's last node.
    """
    k = sizes.shape[0]
    found = np.full((k, k, last.max() + 1), -1, np.int64)
    for i in range(k):
        for j in range(k):
            if j == i:
                continue
            for a in range(last[i]):
                node = starts[i, j] + 2 * a * sizes[j]
                piece = node + sizes[j]
                for f in range(sizes[j] - 1, -1, -1):
                    if bits[piece + f] & APART == 0 or bits[node + f] & ~bits[piece + f] & SEES != 0:
                        found[i, j, a] = f
                        break
    return found


@callee
def find_last_ahead(conflicts: Ints) -> Ints:
    """Like `find_last_conflicts`, but for all pieces of i from a node on: (k, k, most nodes) int."""
    ahead = conflicts.copy()
    for a in range(conflicts.shape[2] - 2, -1, -1):
        ahead[:, :, a] = np.maximum(ahead[:, :, a], ahead[:, :, a + 1])
    return ahead


@borrowing
@callee
def move_freely(conflicts: Ints, state: Ints, last: Ints, moved: Ints) -> bool:
    """Advance every member whose next piece has no remaining conflict by one piece; return whether any advances.

    ``state`` (k,) has the members' nodes; their new nodes are written to ``moved`` (k,).
    """
    k = state.shape[0]
    any_moves = False
    for i in range(k):
        free = state[i] < last[i]
        for j in range(k):
            if free and conflicts[i, j, state[i]] >= 2 * state[j]:
                free = False
        moved[i] = state[i] + 1 if free else state[i]
        any_moves = any_moves or free
    return any_moves


@borrowing
@callee
def find_cluster(ahead: Ints, state: Ints, member: int) -> int:
    """The group of a given member, as bits: members with direct or indirect conflicts on their remaining paths."""
    cluster = 1 << member
    fresh = cluster
    while fresh:
        found = 0
        for i in range(state.shape[0]):
            if fresh >> i & 1:
                for j in range(state.shape[0]):
                    if ahead[i, j, state[i]] >= 2 * state[j] or ahead[j, i, state[j]] >= 2 * state[i]:
                        found |= 1 << j
        fresh = found & ~cluster
        cluster |= fresh
    return cluster
