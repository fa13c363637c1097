"""Chooses sites for routers that are joined to a base station, and serve a floor best.

Each spot of the floor takes its value from the chosen site that serves it best. Maximising the mean value is a
connected facility location problem, which is NP-hard. A beam search adds one router at a time, and then moves single
routers while that helps. The result is exact for one router. For more routers, no move of a single router improves it.

There are s sites, of which site 0 is the base station, and n spots.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.connectivity import component_labels

BEAM: Final = 40
"""Number of choices that are kept for each number of routers."""

MOST_EXTENSIONS: Final = 4
"""Number of extensions of each choice that are kept, from the second router on. Without this limit, near copies of one
choice would fill the beam."""

_Choice: TypeAlias = tuple[int, ...]


def grow_cover(linked: Bools, values: Floats) -> Iterator[tuple[tuple[int, ...], float]]:
    """Yield the sites for 0, 1, 2 ... routers with their mean value, until no further site can be joined.

    Args:
        linked: (s, s), symmetric: which sites have a link.
        values: (s, n): the value of each spot if it is served from each site.

    Yields:
        The sites in rising order, beginning with site 0, and the mean value of the spots.

    Complexity: O(BEAM s n) for each router, and O(k s n) for each move among k routers.
    """
    found: dict[_Choice, float] = {(0,): float(values[0].mean())}
    while found:
        beam = sorted(found, key=found.__getitem__, reverse=True)[:BEAM]
        best, value = max(
            (_improve(linked, values, one, found[one]) for one in beam[:MOST_EXTENSIONS]), key=lambda one: one[1]
        )
        yield best, value
        found = {}
        for choice in dict.fromkeys([best, *beam]):
            found |= _extend(linked, values, choice, MOST_EXTENSIONS if len(choice) > 1 else BEAM)


def _extend(linked: Bools, values: Floats, choice: _Choice, most: int) -> dict[_Choice, float]:
    """The best joined choices that have one more site, with their mean values. ``choice`` need not be joined."""
    taken = [*choice]
    labels = np.asarray(component_labels(np.ascontiguousarray(linked[np.ix_(taken, taken)])))
    joins = np.all([linked[taken][labels == label].any(axis=0) for label in np.unique(labels)], axis=0)
    joins[taken] = False
    sites = np.flatnonzero(joins)
    served = values[joins]
    means = np.maximum(served, values[taken].max(axis=0), out=served).mean(axis=1)
    best = np.argsort(-means, kind="stable")[:most]
    return {tuple(sorted([*choice, int(sites[row])])): float(means[row]) for row in best}


def _improve(linked: Bools, values: Floats, choice: _Choice, value: float) -> tuple[_Choice, float]:
    """Repeat the best move of a single router, until no move raises the value."""
    while True:
        moves = {choice: value}
        for row in range(1, len(choice)):
            moves |= _extend(linked, values, choice[:row] + choice[row + 1 :], 1)
        if moves[best := max(moves, key=moves.__getitem__)] <= value:
            return choice, value
        choice = best
        value = moves[best]


def count_relays_between(first: Bools, among: Bools, last: Bools, most: int) -> Ints:
    """The fewest relays, at least one, of a chain from each site to each spot: (s, n); 0 if ``most`` do not suffice.

    Args:
        first: (s, p): the links between the sites and the p posts at which relays can stand.
        among: (p, p): the links between the posts.
        last: (p, n): the links between the posts and the spots.
        most: the number of relays.

    Complexity: O(s p (p + n)) for each relay.
    """
    counts = np.zeros((len(first), last.shape[1]), dtype=np.int64)
    reached = first.copy()
    newest = first
    for relays in range(1, most + 1):
        if not newest.any():
            break
        ends = newest.astype(np.float32)  # numpy multiplies floats far faster than bools
        counts[(counts == 0) & (ends @ last > 0.0)] = relays
        newest = (ends @ among > 0.0) & ~reached
        reached |= newest
    return counts
