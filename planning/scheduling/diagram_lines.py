"""Straight lines in a coordination diagram: whether robots may follow them together, and how long that takes.

The arrays of robots and tables are as in `planning.scheduling.diagram_search`: ``limits`` (l,) of all robots, one after
the other, metres; ``firsts`` (k + 1,) start of each robot's limits; ``pace`` (k,) seconds per metre; ``sizes`` (k,)
number of elements of each path; ``starts`` (k, k), for i < j, start of a pair's table in ``blocked`` and ``seen``.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.kernel import borrowing, callee

_AT_ONCE: Final = 1e-12
"""Robots count as reaching their limits together if they do so within this share of a line's length."""


@borrowing
@callee
def admits(elements: Ints, sizes: Ints, starts: Ints, blocked: Bools, seen: Bools, joined: Bools, part: Ints) -> bool:
    """Whether a combination of elements (k,) is allowed; ``part`` (k,) is scratch."""
    k = elements.shape[0]
    for i in range(k):
        for j in range(i + 1, k):
            if blocked[starts[i, j] + elements[i] * sizes[j] + elements[j]]:
                return False

    if seen.shape[0] == 0:
        return True
    for i in range(k):
        part[i] = i
    for i in range(k):
        for j in range(i + 1, k):
            if part[i] != part[j] and seen[starts[i, j] + elements[i] * sizes[j] + elements[j]]:
                mine = part[i]
                other = part[j]
                for m in range(k):
                    if part[m] == other:
                        part[m] = mine

    first = -1
    for i in range(k):
        if joined[i]:
            if first >= 0 and part[i] != first:
                return False
            first = part[i]
    return True


@callee
def line_is_free(
    a: Ints,
    b: Ints,
    limits: Floats,
    firsts: Ints,
    sizes: Ints,
    starts: Ints,
    blocked: Bools,
    seen: Bools,
    joined: Bools,
    elements: Ints,
    part: Ints,
) -> bool:
    """Whether all robots may drive at constant speeds from their limits ``a`` (k,) to their limits ``b``.

    The robots' elements stay the same until the next robot crosses a limit. The instant of crossing needs no check: it
    is allowed if the elements before and after it are. ``elements`` and ``part`` are scratch arrays.
    """
    k = a.shape[0]
    way = np.empty(k, np.int64)
    for i in range(k):
        way[i] = 1 if b[i] > a[i] else -1 if b[i] < a[i] else 0
        elements[i] = 2 * a[i] + way[i]
    while True:
        if not admits(elements, sizes, starts, blocked, seen, joined, part):
            return False
        # The share of the line at which the next robots reach a limit; robots with equal shares do so together.
        following = 1.0
        for i in range(k):
            if way[i] != 0:
                following = min(following, _share(i, a[i], b[i], elements[i] + way[i], limits, firsts))
        if following >= 1.0 - _AT_ONCE:
            return True
        for i in range(k):
            if way[i] != 0 and _share(i, a[i], b[i], elements[i] + way[i], limits, firsts) <= following + _AT_ONCE:
                elements[i] += 2 * way[i]


@borrowing
@callee
def _share(i: int, start: int, end: int, element: int, limits: Floats, firsts: Ints) -> float:
    """The share, 0 to 1, of robot i's drive from limit ``start`` to ``end`` at which it passes an even element."""
    first = limits[firsts[i] + start]
    return float((limits[firsts[i] + element // 2] - first) / (limits[firsts[i] + end] - first))


@borrowing
@callee
def span(a: Ints, b: Ints, limits: Floats, firsts: Ints, pace: Floats) -> float:
    """Seconds that the slowest robot needs from its limit in ``a`` (k,) to that in ``b``."""
    longest = 0.0
    for i in range(a.shape[0]):
        longest = max(longest, abs(limits[firsts[i] + b[i]] - limits[firsts[i] + a[i]]) * pace[i])
    return longest


@borrowing
@callee
def measure_left(a: Ints, limits: Floats, firsts: Ints, pace: Floats) -> float:
    """Sum of all robots' remaining seconds from their limits in ``a`` (k,)."""
    total = 0.0
    for i in range(a.shape[0]):
        total += (limits[firsts[i + 1] - 1] - limits[firsts[i] + a[i]]) * pace[i]
    return total
