"""Finds one robot's most valuable path through space and time, by dynamic programming over the placements.

    V(t, p) = max( worth(t + 1, p) + V(t + 1, p),  max over legs p → q of worth on the leg + V(t + its moments, q) )

A *leg* is a drive between two placements. Its first moment counts as a moment in p, and its last as a moment in q. The
moments between count as they would in the worse of the two placements.

Symbols: T moments (time steps), N placements, e legs, c moves. Times and lengths are counted in moments of driving.
"""

from __future__ import annotations

from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Float32s, Floats, Ints
from planning.kernel import kernel

ROUNDED: Final = 0.3
"""A leg's duration is rounded down if it exceeds a whole number of moments by at most this share of a moment. If all
durations were rounded up, no robot could keep pace."""

STRETCH: Final = 12
"""A leg is left out if two shorter legs take no longer, with a tolerance of one moment in this many."""

NEAREST: Final = 48
"""Number of placements near a leg's start that are tried as the stop between two shorter legs."""

UNREACHED: Final = -1e6


class LegLists(NamedTuple):
    """The legs from each placement, the shortest first."""

    starts: Ints
    """(N + 1,): the index at which each placement's list starts, and the index at which the last list ends."""
    ends: Ints
    """(e,): the placement at which each leg ends."""
    moments: Ints
    """(e,): the duration of each leg, at least 1."""


def list_legs(drives: Floats) -> LegLists:
    """Return a small set of legs that still leads everywhere. O(N²).

    ``drives`` (N, N) has the durations of all drives in moments, and inf for an impossible drive.
    """
    moments = np.maximum(np.ceil(drives - ROUNDED), 1.0)
    np.fill_diagonal(moments, np.inf)
    ends = []
    for row in moments:
        order = np.argsort(row, kind="stable")
        first = row[order[:NEAREST], None]
        second = moments[order[:NEAREST]]
        # Only shorter legs replace a leg. Otherwise two legs could each be left out because of the other.
        over = np.where(np.maximum(first, second) < row, first + second, np.inf).min(axis=0)
        ends.append(order[(over > np.floor(row + row / STRETCH))[order]])
    taken = np.concatenate([row[own] for row, own in zip(moments, ends, strict=True)]).astype(np.int64)
    return LegLists(np.cumsum([0, *map(len, ends)]), np.concatenate(ends), taken)


@kernel
def find_values(
    worths: Float32s, in_way: Float32s, earliest: Ints, starts: Ints, ends: Ints, moments: Ints, driving: float
) -> tuple[Float32s, Float32s, Ints]:
    """Compute the table V of the module's formula.

    Args:
        worths: (T, N): the value of each moment in each placement.
        in_way: (T, N): the cost of standing in each placement at each moment.
        earliest: (N,): the first moment at which the robot can be in each placement. Earlier moments are skipped.
        starts: the field of :class:`LegLists`.
        ends: the field of :class:`LegLists`.
        moments: the field of :class:`LegLists`.
        driving: cost of a moment on a leg. The cost doubles by the last moment, so that robots prefer to arrive early.

    Returns:
        (T, N) each: the value of all later moments; the sum of the worths from moment 1 up to each moment; and the leg
            that the robot takes at that moment, -1 if it stays.

    Complexity: O(T e).
    """
    count, n = worths.shape
    sums = np.zeros((count, n), np.float32)
    values = np.zeros((count, n), np.float32)
    takes = np.empty((count, n), np.int64)

    for t in range(count):
        for p in range(n):
            sums[t, p] = sums[t - 1, p] + worths[t, p] if t else 0.0
            takes[t, p] = -1

    for t in range(count - 2, -1, -1):
        cost = np.float32(driving * (1.0 + t / count))
        for p in range(n):
            if earliest[p] > t:
                values[t, p] = UNREACHED
                continue
            best = values[t + 1, p] + worths[t + 1, p] - in_way[t + 1, p]
            for leg in range(np.uint64(starts[p]), np.uint64(starts[p + 1])):
                if t + moments[leg] >= count:
                    break
                q = np.uint64(ends[leg])
                then = np.uint64(t + moments[leg])
                last = np.uint64(t + moments[leg] - 1)
                first = min(np.uint64(t + 1), last)
                between = min(sums[last, p] - sums[first, p], sums[last, q] - sums[first, q])
                value = sums[first, p] - sums[t, p] + between + worths[then, q] + values[then, q]
                value -= cost * np.float32(moments[leg])
                if value > best:
                    best = value
                    takes[t, p] = leg
            values[t, p] = best
    return values, sums, takes


@kernel
def value_moves(
    worths: Float32s, free: Floats, waits: int, away: Float32s, values: Float32s, sums: Float32s, driving: float
) -> tuple[Floats, Ints]:
    """Return the value of each move, if the robot goes on from its goal to a nearby placement, and then follows V.

    Args:
        worths: (c, t): the value of each of the first t moments, during the move and then at its goal. The last value
            also holds for all later moments.
        free: (c,) float: the moment from which the robot can go on.
        waits: the last moment until which the robot may wait at the goal. A placement is nearby if the robot gets there
            between that moment and t.
        away: (c, N): the time from each goal to each placement.
        values: the first result of :func:`find_values`.
        sums: the second result of :func:`find_values`.
        driving: cost of a moment on a leg, as for :func:`find_values`.

    Returns:
        The values, (c,) float; and (c, 3) int: when the robot goes on, to which placement, and when it arrives.

    Complexity: O(c (T + N)), as few placements are nearby.
    """
    count = len(values)
    known = worths.shape[1]
    found = np.empty(len(away))
    onward = np.zeros((len(away), 3), np.int64)
    own = np.zeros(count)

    for c in range(len(away)):
        found[c] = -np.inf
        nearest = np.inf
        for t in range(1, count):
            own[t] = own[t - 1] + worths[c, min(t, known - 1)]
        for q in range(away.shape[1]):
            nearest = min(nearest, away[c, q])

        for q in range(away.shape[1]):
            if away[c, q] > max(known - 1.0 - waits, nearest + 2.0):
                continue
            for moment in range(int(free[c]), max(int(free[c]), waits) + 1):
                since = min(moment, count - 2)
                arrives = min(max(free[c], moment) + away[c, q], count - 1.001)
                value = own[since] - driving * away[c, q]
                # Interpolate between two moments, so that the cost of a move grows evenly with its delay.
                for t in range(int(arrives), int(arrives) + 2):
                    on_way = min(own[t] - own[since], sums[t, q] - sums[since, q])
                    value += (1.0 - abs(t - arrives)) * (on_way + values[t, q])
                if value > found[c]:
                    found[c] = value
                    onward[c, 0] = since
                    onward[c, 1] = q
                    onward[c, 2] = int(arrives + 0.5)
    return found, onward
