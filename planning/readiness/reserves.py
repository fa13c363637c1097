"""Assigns spares to the positions at which a standing chain has to grow along each predicted trajectory.

Efforts (:mod:`planning.readiness.effort`) consider one position at a time. So they may count on the same robot for all
corners of a trajectory, although that robot has to stay at the first corner. Here, each additional relay takes another
spare.
"""

from __future__ import annotations

import math

import numpy as np

from planning.arrays import Bools, Float32s, Floats, Ints
from planning.kernel import kernel


def count_missing(visible: Bools, sees: Bools, chain: Ints, most: int) -> Ints:
    """How many relays a chain lacks for each target, up to ``most``: (M,) int.

    Args:
        visible: (n, n) bool: which places see each other.
        sees: (n, M) bool: which of them see which targets.
        chain: the places of base station and relays.
        most: at least 0.

    Complexity: O(most · n (n + M)).
    """
    missing = np.zeros(sees.shape[1], dtype=np.int64)
    reached = chain
    for _ in range(most):
        lacks = ~sees[reached].any(axis=0)
        if not lacks.any():
            break
        missing += lacks
        reached = np.flatnonzero(visible[reached].any(axis=0))
    return missing


def call_up(missing: Ints, drives_s: Float32s) -> Ints:
    """Return when each spare joins the chain on each trajectory, (k, p) int; -1: never. The nearest spare goes first.

    Args:
        missing: (p, t) int: how many relays the chain lacks on each trajectory at each moment.
        drives_s: (k, p, t), finite: the time until each spare sees the agent at each of these positions.
    """
    walks = np.arange(len(missing))
    moments = np.full(drives_s.shape[:2], -1)
    for called in range(len(drives_s)):
        lacks = missing > called
        first = lacks.argmax(axis=1)
        nearest = np.where(moments < 0, drives_s[:, walks, first], np.inf).argmin(axis=0)
        moments[nearest, walks] = np.where(lacks.any(axis=1), first, -1)
    return moments


@kernel
def follow_chain(
    places: Floats, visible: Bools, covered: Bools, rest: Floats, astray: float, is_wanted: Bools
) -> Floats:
    """Return the length (n,), metres, of the best path from each place to a place with a finite ``rest``.

    A path consists of legs, which are lines of sight between two places. A leg is in the chain's sight if one member of
    the chain sees both of its ends. Other legs count ``astray`` times their length.

    Args:
        places: (n, 2) float, metres.
        visible: (n, n) bool, symmetric: which of them see each other.
        covered: (k, n) bool: the places that each member of the chain is linked with; k is at most 63.
        rest: (n,) float, metres: the terminal cost of each place; inf where no path ends.
        astray: the factor on the length of a leg that is out of the chain's sight.
        is_wanted: (n,) bool: the places whose lengths have to be exact. Others may come out too great.

    Complexity: O(n) for each place that is no farther than the wanted ones, by Dijkstra's method.
    """
    n = len(places)
    seen_by = np.zeros(n, np.int64)
    lengths = rest.copy()
    waiting = rest.copy()
    for member in range(len(covered)):
        for p in range(n):
            seen_by[p] |= np.int64(covered[member, p]) << member

    left = 0
    for p in range(n):
        left += is_wanted[p]

    while left > 0:
        p = 0
        least = np.inf
        for q in range(n):
            if waiting[q] < least:
                p, least = q, waiting[q]
        if least == np.inf:
            break
        waiting[p] = np.inf
        left -= is_wanted[p]

        for q in range(n):
            if visible[p, q] and lengths[q] > least:
                leg = math.sqrt((places[p, 0] - places[q, 0]) ** 2 + (places[p, 1] - places[q, 1]) ** 2)
                length = least + (leg if seen_by[p] & seen_by[q] else astray * leg)
                if length < lengths[q]:
                    lengths[q] = waiting[q] = length
    return lengths
