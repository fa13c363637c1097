"""The pairs of nodes from which two members can still reach their goals, if only these two matter.

The problem is relaxed for every pair of members. The other members block nobody, and each of them counts as visible
wherever some position on its path is visible. What a pair cannot do in the relaxed problem is impossible. So a state is
a dead end for the team if it is a dead end for any pair, wherever the others are. If a pair starts at a dead end, no
schedule exists on these elements, and that pair is reported as the cause.

For two members, one pass over their table, backwards from their goals, finds all states that are no dead end.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Bytes, Ints
from planning.kernel import borrowing, callee, kernel
from planning.scheduling.pair_tables import APART, SEES

OPEN: Final = 4
"""Bit that is set for a pair of nodes if both members can reach their goals from these nodes."""


@kernel
def find_seen(bits: Bytes, starts: Ints, sizes: Ints) -> Ints:
    """For each element of each member, a bit mask of the members whose paths it sees in part: (k, most elements)."""
    k = sizes.shape[0]
    seen = np.zeros((k, sizes.max()), np.int64)
    for i in range(k):
        for j in range(k):
            if j == i:
                continue
            for e in range(sizes[i]):
                row = starts[i, j] + e * sizes[j]
                for f in range(sizes[j]):
                    if bits[row + f] & SEES:
                        seen[i, e] |= 1 << j
                        break
    return seen


@borrowing
@callee
def _spread(reached: int, whole: Ints, among: int) -> int:
    """Members of the set ``among`` that are joined to ``reached`` within the set; ``whole`` is from `_join_all`."""
    fresh = reached
    while fresh:
        found = 0
        for m in range(whole.shape[0]):
            if fresh >> m & 1:
                found |= whole[m]
        fresh = found & among & ~reached
        reached |= fresh
    return reached


@callee
def _join_all(seen: Ints) -> Ints:
    """For each member, a bit mask of the members that it sees from at least one of its elements: (k,)."""
    whole = np.zeros(seen.shape[0], np.int64)
    for i in range(seen.shape[0]):
        for e in range(seen.shape[1]):
            whole[i] |= seen[i, e]
    return whole


@callee
def _may_be_joined(linked: bool, one: int, other: int, joined: int) -> bool:
    """Whether the set ``joined`` may be in one component, given what two members reach and whether they are linked."""
    if linked or one & other:
        one = other = one | other
    return joined & ~one == 0 or joined & ~other == 0 or joined & (one | other) == 0


@kernel
def find_isolation(seen: Ints, sizes: Ints, joined: int) -> tuple[int, int]:
    """Find a member and its first element that is cut off from ``joined``, wherever the others are; else −1, −1.

    Args:
        seen: the result of `find_seen`.
        sizes: the field of the pair tables.
        joined: members that must be in one component, as bits.
    """
    whole = _join_all(seen)
    for i in range(sizes.shape[0]):
        if joined >> i & 1:
            for e in range(sizes[i]):
                if joined & ~(1 << i | _spread(seen[i, e], whole, ~(1 << i))):
                    return i, e
    return -1, -1


@kernel
def mark_prospects(bits: Bytes, starts: Ints, sizes: Ints, last: Ints, joined: int, links: Ints) -> Ints:
    """Set `OPEN` in all tables.

    Args:
        bits: the field of the pair tables.
        starts: the field of the pair tables.
        sizes: the field of the pair tables.
        last: (k,) int: each member's last node.
        joined: members that have to be in one component, as bits.
        links: (k,) int: the members that each member must see.

    Returns:
        (m, 2) int: pairs that are at a dead end from their start.

    Complexity: O(k² n²) for n elements each.
    """
    k = sizes.shape[0]
    seen = find_seen(bits, starts, sizes)
    whole = _join_all(seen)
    reach = np.empty((2, seen.shape[1]), np.int64)
    closed = np.empty((k * k, 2), np.int64)
    found = 0

    for i in range(k):
        for j in range(i):
            among = ~(1 << i | 1 << j)
            for side, member in enumerate((i, j)):
                for e in range(sizes[member]):
                    reach[side, e] = 1 << member | _spread(seen[member, e] & among, whole, among)

            required = links[i] >> j & 1 == 1
            if not required and _is_open(bits, starts[i, j], sizes, i, j, reach, joined):
                for at, count in ((starts[i, j], sizes[i] * sizes[j]), (starts[j, i], sizes[i] * sizes[j])):
                    for entry in range(at, at + count):
                        bits[entry] |= OPEN
                continue

            for a in range(last[i], -1, -1):
                for b in range(last[j], -1, -1):
                    if _leads_on(bits, starts[i, j], sizes[j], a, b, last[i], last[j], reach, joined, required):
                        bits[starts[i, j] + 2 * a * sizes[j] + 2 * b] |= OPEN
                        bits[starts[j, i] + 2 * b * sizes[i] + 2 * a] |= OPEN
            if bits[starts[i, j]] & OPEN == 0:
                closed[found, 0], closed[found, 1] = i, j
                found += 1
    return closed[:found].copy()


@callee
def _is_open(bits: Bytes, start: int, sizes: Ints, i: int, j: int, reach: Ints, joined: int) -> bool:
    """Whether two members never constrain each other: never near, and joined through others wherever they are."""
    for side, member in enumerate((i, j)):
        for e in range(sizes[member]):
            if joined & ~reach[side, e]:
                return False
    return bool(np.all(bits[start : start + sizes[i] * sizes[j]] & APART))


@borrowing
@callee
def _leads_on(
    bits: Bytes,
    start: int,
    width: int,
    a: int,
    b: int,
    last_a: int,
    last_b: int,
    reach: Ints,
    joined: int,
    required: bool,
) -> bool:
    """Whether two members may be at nodes a and b, and are at their goals or can advance to an `OPEN` state."""
    if not _is_free(bits, start, width, 2 * a, 2 * b, reach, joined, required):
        return False
    if a == last_a and b == last_b:
        return True
    if (
        a < last_a
        and bits[start + 2 * (a + 1) * width + 2 * b] & OPEN
        and _is_free(bits, start, width, 2 * a + 1, 2 * b, reach, joined, required)
    ):
        return True
    return (
        b < last_b
        and bits[start + 2 * a * width + 2 * (b + 1)] & OPEN != 0
        and _is_free(bits, start, width, 2 * a, 2 * b + 1, reach, joined, required)
    )


@borrowing
@callee
def _is_free(bits: Bytes, start: int, width: int, e: int, f: int, reach: Ints, joined: int, required: bool) -> bool:
    """Whether two members may be on elements e and f, if only these two matter."""
    pair = bits[start + e * width + f]
    linked = pair & SEES != 0
    return pair & APART != 0 and (linked or not required) and _may_be_joined(linked, reach[0, e], reach[1, f], joined)
