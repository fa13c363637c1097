"""Chooses sites for routers that are joined to a base station, and serve a floor best.

Each spot of the floor takes its value from the chosen site that serves it best. Maximising the mean value is a
connected facility location problem, which is NP-hard. A beam search adds one router at a time, and then moves single
routers while that helps. The result is exact for one router. For more routers, no move of a single router improves it.

There are s sites, of which site 0 is the base station, and n spots.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Final, TypeAlias

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.connectivity import component_labels

BEAM: Final = 40
"""Number of choices that are kept for each number of routers."""

MOST_EXTENSIONS: Final = 4
"""Number of extensions of each choice that are kept, from the second router on. Without this limit, near copies of one
choice would fill the beam."""

ROUNDS: Final = 8
"""The posts of one relay are tried in this many rounds, so that later rounds skip the spots that are served."""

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


def count_relays_between(
    first: Bools, among: Bools, find_last: Callable[[Ints, Ints], Bools], spots: int, most: int
) -> Ints:
    """The fewest relays, at least one, of a chain from each site to each spot: (s, n); 0 if ``most`` do not suffice.

    Args:
        first: (s, p): the links between the sites and the p posts at which relays can stand.
        among: (p, p): the links between the posts.
        find_last: returns the links between some posts and some spots, given by their numbers. It is asked for each
            link at most once, and only while some site lacks a chain to the spot.
        spots: the number n of spots.
        most: the number of relays.

    Complexity: O(s p (p + n)) for each relay.
    """
    counts = np.zeros((len(first), spots), dtype=np.int64)
    last = np.zeros((len(among), spots), dtype=np.float32)  # numpy multiplies floats far faster than bools
    is_asked = np.zeros(len(among), dtype=np.bool_)
    lacking = np.arange(spots)
    reached = first.copy()
    newest = first
    for relays in range(1, most + 1):
        if not newest.any():
            break
        ends = newest.astype(np.float32)
        is_open = counts[:, lacking] == 0
        posts = np.flatnonzero(newest.any(axis=0))
        for turn in range(min(ROUNDS, len(posts))):
            tried = posts[turn::ROUNDS]
            unknown = tried[~is_asked[tried]]
            last[np.ix_(unknown, lacking)] = find_last(unknown, lacking)
            is_asked[unknown] = True

            sites, served = np.nonzero(is_open & (ends[:, tried] @ last[np.ix_(tried, lacking)] > 0.0))
            counts[sites, lacking[served]] = relays
            is_open[sites, served] = False
            stays = is_open.any(axis=0)
            lacking = lacking[stays]
            is_open = is_open[:, stays]

        newest = (ends @ among > 0.0) & ~reached
        reached |= newest
    return counts
