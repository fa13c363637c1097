"""The kernels of a search among n fixed places: which are in view, and how soon a person gets from some to the rest."""

from __future__ import annotations

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.environment.places_in_view import SortedPlaces, may_see
from planning.kernel import kernel
from planning.links.link_kernels import LinkTables, linked_from, locate


@kernel
def find_covered(eyes: Floats, places: Floats, sorted_places: SortedPlaces, links: LinkTables) -> Bools:
    """Which places (n, 2) are linked with any of the eyes (k, 2), metres, by a model without routers: (n,) bool."""
    triangles, _, _, _, _, radio, layers = links
    is_covered = np.zeros(len(places), dtype=np.bool_)
    is_near = np.ones(len(places), dtype=np.bool_)

    for eye in range(len(eyes)):
        x, y = eyes[eye, 0], eyes[eye, 1]
        located = locate(x, y, links)
        if not len(radio) and not len(layers):  # links through walls and along flights leave the cones of sight
            is_near = may_see(x, y, sorted_places, triangles)
        for j in range(len(places)):
            if is_near[j] and not is_covered[j]:
                is_covered[j] = linked_from(located, x, y, places[j, 0], places[j, 1], links)
    return is_covered


@kernel
def find_least_times(between_s: Floats, ranking: Ints, is_source: Bools) -> Floats:
    """The least time (n,) from any source to each place. It is 0 at a source, and infinite if there is no source.

    Args:
        between_s: (n, n): the time from the place of the row to the place of the column.
        ranking: (n, n): row j lists all places by their time to place j, the least first.
        is_source: (n,).
    """
    least_s = np.zeros(len(is_source))
    sources = 0
    for j in range(len(is_source)):
        sources += is_source[j]
        least_s[j] = 0.0 if is_source[j] else np.inf

    # A few sources are quickly tried. Among many, each place finds one early in its ranking.
    if 4 * sources < len(is_source):
        for i in range(len(is_source)):
            for j in range(len(is_source) if is_source[i] else 0):
                least_s[j] = min(least_s[j], between_s[i, j])
        return least_s

    for j in range(len(is_source)):
        if not is_source[j]:
            rank = 0
            while not is_source[ranking[j, rank]]:
                rank += 1
            least_s[j] = between_s[ranking[j, rank], j]
    return least_s
