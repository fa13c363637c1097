"""Chooses lookouts: places from which robots see all of the ground, joined to the base station by lines of sight.

Finding the fewest lookouts is NP-hard (the connected art gallery problem). The search is greedy. It adds the place that
shows the most new ground per robot, counting the robots that connect the place. Finally it drops places that are not
needed. The ground is represented by sample points, the *witnesses*. Each piece of ground that is still unseen gets a
new witness, and the search repeats until all ground is seen.
"""

from __future__ import annotations

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.lookouts.overview import Overview

_MOST_ROUNDS = 30


def choose_lookouts(overview: Overview, taste: Floats, kept: Ints) -> Ints | None:
    """Choose lookouts that see all of the ground.

    Args:
        overview: the visibility of the places. Further witnesses are added to it.
        taste: (n,) above 0: how much each place is preferred.
        kept: places to begin with; those that are not joined, or not needed in the end, are left out.

    Returns:
        (m,) int: places, or None if robots at them cannot see all of the ground.

    Complexity: O(m n w) for w witnesses, and an overlay of m regions, a few times.
    """
    for _ in range(_MOST_ROUNDS):
        chosen = _cover(overview, taste, kept[find_parents(overview, kept)[0] > -2])
        if chosen is None:
            return None
        unseen = overview.find_unseen(chosen)
        if not len(unseen):
            return chosen
        overview.add_witnesses(unseen)
    return None


def find_parents(overview: Overview, lookouts: Ints) -> tuple[Ints, Ints]:
    """The shortest chain from the base station to each lookout.

    Returns:
        (m,) int: the index of the lookout before each one, -1 for the base station, -2 if no chain reaches it.
        (m,) int: number of robots of its chain, itself included.
    """
    parents = np.where(overview.from_base[lookouts], -1, -2)
    depths = np.where(parents == -1, 1, 0)
    sight = overview.visible[np.ix_(lookouts, lookouts)]
    depth = 1
    while np.any(last := depths == depth):
        found = (parents == -2) & sight[last].any(axis=0)
        parents[found] = np.flatnonzero(last)[sight[np.ix_(last, found)].argmax(axis=0)]
        depth += 1
        depths[found] = depth
    return parents, depths


def _cover(overview: Overview, taste: Floats, kept: Ints) -> Ints | None:
    """Places that see all witnesses."""
    chosen: list[int] = kept.tolist()
    seen: Bools = np.asarray(overview.witnesses[kept].any(axis=0))
    while not seen.all():
        before, hops = _reach(overview, chosen)
        gains = (overview.witnesses & ~seen).sum(axis=1) * taste
        value = np.where(hops > 0, gains / np.maximum(hops, 1), 0.0)
        place = int(value.argmax())
        if value[place] == 0.0:
            return None
        while place >= 0:
            chosen.append(place)
            seen |= overview.witnesses[place]
            place = int(before[place])

    for place in np.array(chosen)[np.argsort(taste[chosen], kind="stable")].tolist():
        rest = [other for other in chosen if other != place]
        if _suffices(overview, np.array(rest, np.int64)):
            chosen = rest
    return np.array(chosen, np.int64)


def _reach(overview: Overview, chosen: list[int]) -> tuple[Ints, Ints]:
    """For each place: its predecessor on the shortest chain from the chosen ones, or -1; and the robots needed."""
    reached = overview.spread & (overview.from_base | overview.visible[chosen].any(axis=0))
    hops = reached.astype(np.int64)
    before = np.full(len(reached), -1)
    hops[chosen] = 0
    depth = 1
    while np.any(last := hops == depth):
        found = overview.spread & ~reached & overview.visible[last].any(axis=0)
        before[found] = np.flatnonzero(last)[overview.visible[np.ix_(last, found)].argmax(axis=0)]
        depth += 1
        hops[found] = depth
        reached = reached | found
    return before, hops


def _suffices(overview: Overview, lookouts: Ints) -> bool:
    """Whether these lookouts are connected to the base station, and see all witnesses."""
    if not overview.witnesses[lookouts].any(axis=0).all():
        return False
    return bool(np.all(find_parents(overview, lookouts)[0] > -2))
