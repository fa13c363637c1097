"""Finds the order in which members advance, by a search in the product of their elements.

`planning.scheduling.step_rules` defines the allowed steps. First, all advance together: each step has as many movers as
possible, chosen by the longest remaining time. This usually succeeds and gives a short schedule. If the team gets
stuck, a depth-first search visits each state once. Three rules keep that search small:

- It never enters a state that is a dead end for some pair of members (`planning.scheduling.pair_prospects`).
- A piece without conflicts is driven at once, without trying alternatives (`planning.scheduling.pair_conflicts`).
- If only collisions matter, groups of members without conflicts between them are searched one after the other, as their
  relative order is irrelevant.

The search moves one member at a time; afterwards, every move is shifted to the earliest possible step.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np

from planning.arrays import Bytes, Floats, Ints
from planning.kernel import borrowing, callee, kernel
from planning.scheduling.pair_conflicts import find_cluster, find_last_ahead, find_last_conflicts, move_freely
from planning.scheduling.pair_prospects import OPEN, mark_prospects
from planning.scheduling.pair_tables import PairTables
from planning.scheduling.step_rules import Demand, add_mover, stand

SAME_TIME_S: Final = 1e-9
"""Times that differ by less than this count as equal."""

BEST_ATTEMPT_STATES: Final = 1000
"""Greatest number of states in the search for a best attempt, once it is proven that not all can reach their goals."""


@dataclass(frozen=True, slots=True, eq=False)
class FoundOrder:
    """The result of a search.

    Attributes:
        states: (n + 1, k) int: the members' successive nodes. They end at the last nodes if the order is complete, and
            otherwise at the state with the least remaining time.
        complete: whether all members end at their last nodes.
        proven: if not complete: whether it is proven that no complete order exists.
        closed: (m, 2) int: pairs of members that cannot reach their last nodes even without the others.
    """

    states: Ints
    complete: bool
    proven: bool
    closed: Ints


def search_order(tables: PairTables, demand: Demand, durations: Floats, last: Ints, most_states: int) -> FoundOrder:
    """Find steps that bring all members from their first to their last nodes.

    Args:
        tables: the tables of all pairs; this function sets the bit `OPEN` in them.
        demand: the connection that is required at all times.
        durations: (k, n) float, seconds: duration of each piece of each member; 0 beyond its last.
        last: (k,) int: each member's last node; 0 for one that stands, or may be anywhere on its path.
        most_states: greatest number of states of the depth-first search.

    Complexity: O(k² n²) for n elements each; each step or state O(k²).
    """
    bits = tables.bits
    starts = tables.starts
    sizes = tables.sizes
    remaining = _sum_up(durations)
    closed = mark_prospects(bits, starts, sizes, last, demand.joined, demand.links)
    for i, j in (*closed, *closed[:, ::-1]):
        tables.table(i, j)[...] |= OPEN

    states = _go_together(bits, starts, sizes, demand.joined, demand.links, remaining, last, False)
    if np.array_equal(states[-1], last):
        return FoundOrder(states, complete=True, proven=False, closed=closed)

    most = min(most_states, BEST_ATTEMPT_STATES) if len(closed) > 0 else most_states
    found, exhausted = _search(bits, starts, sizes, demand.joined, demand.links, remaining, last, most)
    if np.array_equal(found[-1], last):
        hastened = _hasten(found, bits, starts, sizes, demand.joined, demand.links)
        return FoundOrder(hastened, complete=True, proven=False, closed=closed)

    rows = np.arange(len(last))
    if remaining[rows, found[-1]].sum() < remaining[rows, states[-1]].sum():
        states = found
    return FoundOrder(states, complete=False, proven=bool(exhausted) or len(closed) > 0, closed=closed)


def order_in_time(tables: PairTables, demand: Demand, durations: Floats, last: Ints) -> Ints:
    """Let all advance together, but let a member join a step only if it has reached its node in time.

    In an order of :func:`search_order`, all pieces of a step are driven together, whatever their lengths. So robots on
    short pieces around a corner are slowed down by robots on long pieces. This function avoids that. But if the members
    constrain each other at every step, the order of :func:`search_order` is better.

    Args:
        tables: the tables of all pairs, as :func:`search_order` has marked them.
        demand: the connection that is required at all times.
        durations: (k, n) float, seconds: duration of each piece of each member.
        last: (k,) int: each member's last node.

    Returns:
        (n + 1, k) int: the members' successive nodes, until nobody can advance.

    Complexity: O(k² n) for n elements each.
    """
    remaining = _sum_up(durations)
    states: Ints = _go_together(
        tables.bits, tables.starts, tables.sizes, demand.joined, demand.links, remaining, last, True
    )
    return states


def _sum_up(durations: Floats) -> Floats:
    """Remaining time of each member from each of its nodes: (k, n + 1), seconds."""
    remaining = np.zeros((len(durations), durations.shape[1] + 1))
    remaining[:, :-1] = np.cumsum(durations[:, ::-1], axis=1)[:, ::-1]
    return remaining


@borrowing
@callee
def _rank(state: Ints, last: Ints, remaining: Floats, ranked: Ints) -> int:
    """Write the members that are not at their goals, longest remaining time first; return their number."""
    count = 0
    for i in range(state.shape[0]):
        if state[i] < last[i]:
            k = count
            while k > 0 and remaining[ranked[k - 1], state[ranked[k - 1]]] < remaining[i, state[i]]:
                ranked[k] = ranked[k - 1]
                k -= 1
            ranked[k] = i
            count += 1
    return count


@kernel
def _go_together(
    bits: Bytes, starts: Ints, sizes: Ints, joined: int, links: Ints, remaining: Floats, last: Ints, in_time: bool
) -> Ints:
    """Steps with as many movers as possible, until nobody can advance: states (n + 1, k).

    With ``in_time``, a step includes only members that have reached their nodes when its first movers start.
    """
    k = last.shape[0]
    states = np.zeros((last.sum() + 1, k), np.int64)
    state = np.zeros(k, np.int64)
    elements = np.zeros(k, np.int64)
    adjacent = np.zeros(k, np.int64)
    trial = np.zeros(k, np.int64)
    ranked = np.zeros(k, np.int64)
    there = np.zeros(k)  # when each member reaches its node

    n = 0
    moved = stand(bits, starts, sizes, state, joined, links, elements, adjacent)
    while moved:
        moved = False
        count = _rank(states[n], last, remaining, ranked)
        stand(bits, starts, sizes, state, joined, links, elements, adjacent)
        begun = np.inf
        for r in np.argsort(there[ranked[:count]], kind="mergesort"):
            i = ranked[r]
            if there[i] > begun + SAME_TIME_S:
                break
            if add_mover(bits, starts, sizes, i, joined, links, elements, state, adjacent, trial):
                moved = True
                if in_time:
                    begun = min(begun, there[i])

        if moved:
            if in_time:
                for i in range(k):
                    if state[i] > states[n, i]:
                        there[i] = max(there[i], begun) + remaining[i, states[n, i]] - remaining[i, state[i]]
            n += 1
            states[n] = state
    return states[: n + 1].copy()


@callee
def _find_slot(state: Ints, known: Ints, slots: Ints) -> int:
    """Slot of a state, or the free slot for it, in a hash table; ``slots`` holds rows of ``known``, −1 if empty."""
    h = np.uint64(1469598103934665603)
    for i in range(state.shape[0]):
        h = (h ^ np.uint64(state[i])) * np.uint64(1099511628211)
        h ^= h >> np.uint64(29)
    slot = np.int64(h & np.uint64(slots.shape[0] - 1))
    while slots[slot] >= 0 and not np.array_equal(known[slots[slot]], state):
        slot = (slot + 1) % slots.shape[0]
    return int(slot)


@kernel
def _search(
    bits: Bytes, starts: Ints, sizes: Ints, joined: int, links: Ints, remaining: Floats, last: Ints, most_states: int
) -> tuple[Ints, bool]:
    """Search depth first. Return the states (n + 1, k), and whether the search was exhaustive.

    In each step, either a single member moves, or all members move whose next pieces have no conflicts.
    """
    k = last.shape[0]
    known = np.zeros((most_states + 1, k), np.int64)
    before = np.full(most_states + 1, -1, np.int64)
    tried = np.zeros(most_states + 1, np.int64)
    size = 64
    while size < 2 * most_states:
        size *= 2
    slots = np.full(size, -1, np.int64)

    state = np.zeros(k, np.int64)
    elements = np.zeros(k, np.int64)
    adjacent = np.zeros(k, np.int64)
    trial = np.zeros(k, np.int64)
    ranked = np.zeros(k, np.int64)
    conflicts = find_last_conflicts(bits, starts, sizes, last)
    ahead = find_last_ahead(conflicts)
    grouped = joined == 0 and not links.any()

    slots[_find_slot(state, known, slots)] = 0
    found = 1
    top = 0
    best = 0
    least = np.inf
    if not stand(bits, starts, sizes, state, joined, links, elements, adjacent):
        top = -1

    while top >= 0 and found <= most_states:
        here = known[top]
        count = _rank(here, last, remaining, ranked)
        if tried[top] == 0:
            left = 0.0
            for i in range(k):
                left += remaining[i, here[i]]
            if left < least:
                best, least = top, left
            if count == 0:
                break

        if tried[top] > count:
            top = before[top]
            continue
        if tried[top] == 0 and move_freely(conflicts, here, last, state):
            tried[top] = count + 1
        else:
            tried[top] = max(1, tried[top])
            i = ranked[tried[top] - 1]
            tried[top] += 1
            if grouped and not find_cluster(ahead, here, ranked[0]) >> i & 1:
                continue
            state[:] = here
            if not stand(bits, starts, sizes, state, joined, links, elements, adjacent):
                continue  # pieces without conflicts have led into a dead end
            if not add_mover(bits, starts, sizes, i, joined, links, elements, state, adjacent, trial):
                continue

        slot = _find_slot(state, known, slots)
        if slots[slot] < 0:
            known[found] = state
            before[found] = top
            slots[slot] = found
            top = found
            found += 1

    # Trace the states back from the best one.
    length = 0
    row = best
    while row >= 0:
        length += 1
        row = before[row]
    states = np.empty((length, k), np.int64)
    row = best
    while row >= 0:
        length -= 1
        states[length] = known[row]
        row = before[row]
    return states, top < 0


@kernel
def _hasten(states: Ints, bits: Bytes, starts: Ints, sizes: Ints, joined: int, links: Ints) -> Ints:
    """Shift each move to the earliest step that its mover may join: states (n + 1, k)."""
    k = states.shape[1]
    states = states.copy()
    state = np.zeros(k, np.int64)
    elements = np.zeros(k, np.int64)
    adjacent = np.zeros(k, np.int64)
    trial = np.zeros(k, np.int64)

    for t in range(1, states.shape[0] - 1):
        for i in range(k):
            # A step stays allowed if one of its movers is taken out. So each mover may be shifted to an earlier step.
            u = t
            while u > 0 and states[u, i] < states[u + 1, i] and states[u - 1, i] == states[u, i]:
                state[:] = states[u - 1]
                stand(bits, starts, sizes, state, joined, links, elements, adjacent)
                for j in range(k):
                    if states[u - 1, j] < states[u, j]:
                        add_mover(bits, starts, sizes, j, joined, links, elements, state, adjacent, trial)
                if not add_mover(bits, starts, sizes, i, joined, links, elements, state, adjacent, trial):
                    break
                states[u, i] += 1
                u -= 1

    kept = 1
    for t in range(1, states.shape[0]):
        if not np.array_equal(states[t], states[kept - 1]):
            states[kept] = states[t]
            kept += 1
    return states[:kept].copy()
