"""The search map: where a person may be whom nobody has ranged for a while.

If robots see a position and get no answer from there, the person is not there. So the map holds, for each of n sample
positions, the earliest time at which the person can be there unseen. A position in sight is empty. When the position is
out of sight again, the person first has to walk there from a position that stayed hidden.

Answers can be lost, and a wall can block the signal. So the map is a guess that tells the team where to look. It never
narrows the feasible set (:mod:`agents.belief.locating.shared_estimate`), which surely contains the person and keeps
robots clear of them.
"""

from __future__ import annotations

import itertools
from dataclasses import dataclass, replace
from functools import cached_property

import numpy as np
from scipy.spatial import KDTree

from agents.belief.locating.target_set import TargetSet
from agents.belief.tracking.constants import SEARCH
from agents.belief.tracking.samples import sample
from planning.arrays import Bools, Floats, Ints
from planning.environment.places_in_view import sort_places
from planning.links.link_model import LinkModel
from planning.links.search_kernels import find_covered, find_least_times
from planning.paths.geodesic_table import GeodesicTable

SOON_S = 0.1
"""This time is added to ``there_s`` in :meth:`SearchMaps.chances`. So a position still has some weight if the person
can only just have reached it."""


@dataclass(frozen=True, eq=False)
class SearchMap:
    """What a team has learned about a lost person by looking, and getting no answer."""

    begun_s: float
    """When the team lost the person."""
    since_s: Floats
    """(n,) float: the earliest time at which the person can be at each position unseen."""
    eyes: Floats
    """(k, 2) float, metres: the positions from which the team looked last."""
    seen_s: Floats
    """(n,) float: when each position was last in sight; -inf: not since the person was lost."""
    places: Floats | None = None
    """(n, 2) float, metres: the sample positions. They change when the floor's map changes."""


class SearchMaps:
    """Creates and updates the search maps of one environment.

    Args:
        links: the links by which robots see the person.
        table: lengths of the person's shortest paths to the n positions of a search map.
        speed_m_s: the person's top speed.
    """

    def __init__(self, links: LinkModel, table: GeodesicTable, speed_m_s: float) -> None:
        self._links = links.without_routers
        self._table = table
        self._speed_m_s = speed_m_s
        self._sorted = sort_places(table.places, self._links.sight.triangles)
        apart_m = (table.between + np.diag(np.full(len(table.places), np.inf))).min(axis=1, initial=np.inf)
        self._between_s = np.maximum(0.0, table.between - apart_m, order="C") / speed_m_s
        """(n, n): the walking time from position i to position j, minus the walking time from j to its nearest
        neighbour. The person is mostly between the sample positions, and so may arrive that much sooner."""

    @cached_property
    def _ranking(self) -> Ints:
        """(n, n): row j lists the positions by their walking time to position j."""
        return np.ascontiguousarray(self._between_s.T.argsort(axis=1))

    @property
    def places(self) -> Floats:
        """The n sample positions of each search map: (n, 2) float, metres."""
        return self._table.places

    def update(self, known: SearchMap | None, region: TargetSet | None, eyes: Floats, now_s: float) -> SearchMap | None:
        """The search map after another look; None while the person answers.

        Args:
            known: the search map before; None if there was none.
            region: the person's feasible set; None before the first range.
            eyes: (k, 2) float, metres: positions of the peers that ask for ranges.
            now_s: the present time.
        """
        if region is not None and now_s - region.newest_s < SEARCH.silent_s:
            return None

        if known is None:
            geodesics = self._table.geodesics
            starts = np.empty((0, 2)) if region is None else sample(geodesics, region.center, np.array(region.samples))
            known = self.begin(starts, now_s)
        elif known.places is not None and known.places is not self.places:
            # The floor's map has changed. Each new position takes the times of the nearest old one.
            rows = KDTree(known.places).query(self.places)[1]
            known = replace(known, since_s=known.since_s[rows], seen_s=known.seen_s[rows])
        return replace(self.look(known, eyes, now_s), places=self.places)

    def begin(self, places: Floats, now_s: float) -> SearchMap:
        """The first map for a person who is now at one of ``places`` (m, 2), metres, or anywhere if m is 0."""
        nobody = np.empty((0, 2))
        never_s = np.full(len(self._between_s), -np.inf)
        if not len(places):
            return SearchMap(now_s, np.full(len(self._between_s), now_s), nobody, never_s)
        rows = [self._table.lengths(place) for place in places]
        return SearchMap(now_s, now_s + np.min(rows, axis=0) / self._speed_m_s, nobody, never_s)

    def look(self, known: SearchMap, eyes: Floats, now_s: float) -> SearchMap:
        """The map after the peers at ``eyes`` (k, 2), metres, have asked for a range and got no answer.

        Complexity: O(k n) lines of sight and O(n²).
        """
        starts = np.array(eyes, dtype=np.float64, order="C").reshape(-1, 2)
        seen = find_covered(starts, self.places, self._sorted, self._links.tables)
        since_s = known.since_s

        # The person hides somewhere, perhaps between two positions. If they cannot have reached any hidden position
        # yet, shift all times so that they have just reached the first.
        first_s = since_s[~seen].min(initial=np.inf)
        if first_s < np.inf:
            since_s = since_s - max(0.0, first_s - now_s)

        # From the hiding places, the person can walk back to every position.
        hiding = ~seen & (since_s <= now_s)
        back_s = now_s + find_least_times(self._between_s, self._ranking, hiding)
        later_s = np.maximum(back_s, np.nextafter(now_s, np.inf))
        seen_s = np.where(seen, now_s, known.seen_s)
        return SearchMap(known.begun_s, np.where(seen, later_s, np.minimum(since_s, back_s)), eyes, seen_s)

    def chances(self, known: SearchMap, now_s: float) -> Floats:
        """The relative likelihood (n,) that the person is at each position. It is not normalised.

        Soon after a position was in sight, only a person who ran can have come there. So a position counts by how long
        it has been out of sight, and by the time ``there_s`` for which the person can have been there::

            (1 − exp(−(now_s − seen_s) / filling_s)) · (there_s + SOON_S) / (max there_s + SOON_S)

        A position that the person cannot have reached yet gets 0.
        """
        unseen = 1.0 - np.exp((known.seen_s - now_s) / SEARCH.filling_s)
        there_s = np.maximum(now_s - known.since_s, 0.0)  # the person can never be at some positions
        return np.where(known.since_s <= now_s, unseen * (there_s + SOON_S) / (there_s.max() + SOON_S), 0.0)

    def hiding_places(self, known: SearchMap, target: TargetSet | None, now_s: float) -> Floats:
        """The positions (m, 2), metres, at which the person may be; empty if the robots see all such positions.

        The map's positions are too far apart for a person who has just gone round a corner. So the samples of the
        feasible set count too. A sample is left out if it was in sight, or if the map shows that the person cannot be
        there yet.
        """
        places = self._table.places.compress(known.since_s <= now_s, axis=0)
        if target is None:
            return places
        samples = np.array(target.samples)
        gaps_m = np.hypot(*(samples[:, None] - self._table.places).transpose(2, 0, 1))
        earliest_s = known.since_s[gaps_m.argmin(axis=1)] - gaps_m.min(axis=1) / self._speed_m_s
        return np.concatenate([samples[(earliest_s <= now_s) & ~self._sees(known.eyes, samples)], places])

    def likely(self, target: TargetSet, seeing: Floats, silent: Floats) -> TargetSet:
        """The feasible set without the samples that contradict which peers get an answer.

        The error bounds of ranges are wider than most errors, so the set reaches round corners and through thin walls.
        A condition that would remove all remaining samples is skipped.

        Args:
            target: the feasible set.
            seeing: positions of the peers that range the person, (k, 2) float, metres.
            silent: positions of the peers that get no answer, (k, 2) float, metres.
        """
        samples = np.array(target.samples)
        likely = np.ones(len(samples), dtype=np.bool_)
        for fits in (~self._sees(silent, samples), *(self._sees(eye[None], samples) for eye in seeing)):
            if np.any(likely & fits):
                likely &= fits
        if likely.all():
            return target
        x, y = middle_of(samples[likely]).tolist()
        return replace(target, center=(x, y), samples=tuple(itertools.compress(target.samples, likely)))

    def _sees(self, eyes: Floats, points: Floats) -> Bools:
        """Which of the points (m, 2) are in sight of any of the eyes (k, 2), metres: (m,) bool."""
        seen = np.zeros(len(points), dtype=np.bool_)
        for eye in eyes:
            seen |= self._links.direct(eye, points)
        return seen


def middle_of(places: Floats) -> Floats:
    """The most central of the positions (m, 2): its greatest distance to the others is the least."""
    gaps_m = np.hypot(*(places[:, None] - places).transpose(2, 0, 1))
    return np.asarray(places[gaps_m.max(axis=1).argmin()])
