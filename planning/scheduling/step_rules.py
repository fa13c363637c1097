"""The rules for one step of a team, and the connection that it must keep at all times.

A state holds the node of each member. In a *step*, some members, the *movers*, advance by one piece; the others stay at
their nodes. A step is allowed under two conditions. The robots are apart in all combinations of places on the way, and
the team is connected by links that hold during the whole step. Movers that may advance together may also advance one by
one, in any order. So a search with single movers is complete.
"""

from __future__ import annotations

from dataclasses import dataclass

from planning.arrays import Bytes, Ints
from planning.kernel import borrowing, callee, kernel
from planning.scheduling.pair_prospects import OPEN
from planning.scheduling.pair_tables import APART, SEES


@dataclass(frozen=True, slots=True, eq=False)
class Demand:
    """The required connection; sets of members are bit masks."""

    joined: int
    """Members that must be in one component."""
    links: Ints
    """(k,) int: the members that each member must see."""


@borrowing
@kernel
def is_joined(adjacent: Ints, joined: int) -> bool:
    """Whether a set of members is in one component; ``adjacent`` (k,): the members that each one sees, as bits."""
    reached = joined & -joined
    fresh = reached
    while joined & ~reached:
        found = 0
        for i in range(adjacent.shape[0]):
            if fresh >> i & 1:
                found |= adjacent[i]
        fresh = found & ~reached
        if fresh == 0:
            return False
        reached |= fresh
    return True


@borrowing
@callee
def _is_connected(adjacent: Ints, joined: int, links: Ints) -> bool:
    for i in range(links.shape[0]):
        if links[i] & ~adjacent[i]:
            return False
    return is_joined(adjacent, joined)


@borrowing
@callee
def _look(bits: Bytes, starts: Ints, sizes: Ints, elements: Ints, state: Ints, i: int) -> int:
    """The members that member i sees, as bits, with all members on these elements.

    Returns −1 if member i is too near to another member, or if the new state is a dead end for i and another member.
    """
    seen = 0
    for j in range(elements.shape[0]):
        if j != i:
            pair = bits[starts[i, j] + elements[i] * sizes[j] + elements[j]]
            if pair & APART == 0 or bits[starts[i, j] + 2 * (state[i] * sizes[j] + state[j])] & OPEN == 0:
                return -1
            if pair & SEES:
                seen |= 1 << j
    return seen


@borrowing
@callee
def stand(
    bits: Bytes, starts: Ints, sizes: Ints, state: Ints, joined: int, links: Ints, elements: Ints, adjacent: Ints
) -> bool:
    """Whether a state is allowed with all members at their nodes; writes their elements and whom they see."""
    for i in range(state.shape[0]):
        elements[i] = 2 * state[i]
    apart = True
    for i in range(state.shape[0]):
        adjacent[i] = _look(bits, starts, sizes, elements, state, i)
        apart = apart and adjacent[i] >= 0
    return apart and _is_connected(adjacent, joined, links)


@callee
def add_mover(
    bits: Bytes,
    starts: Ints,
    sizes: Ints,
    i: int,
    joined: int,
    links: Ints,
    elements: Ints,
    state: Ints,
    adjacent: Ints,
    trial: Ints,
) -> bool:
    """Let member i advance by one piece with the present movers, if allowed; ``state`` holds their new nodes."""
    elements[i] += 1
    state[i] += 1
    seen = _look(bits, starts, sizes, elements, state, i)
    if seen >= 0:
        trial[:] = adjacent
        trial[i] = seen
        for j in range(trial.shape[0]):
            trial[j] = trial[j] & ~(1 << i) | (seen >> j & 1) << i
        if seen == adjacent[i] or _is_connected(trial, joined, links):
            adjacent[:] = trial
            return True
    elements[i] -= 1
    state[i] -= 1
    return False
