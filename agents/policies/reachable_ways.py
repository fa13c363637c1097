"""Predicts the possible paths (*ways*) of a person who announces no path.

Such a person may be anywhere in their feasible set. After walking d metres, they are in the set *grown by d*: all
positions whose shortest path from the set is at most d long. So chains are proposed for the set as it is, and for the
set grown by several distances.

The proposed chains are compared on a few possible paths. These are shortest paths from the set to reachable positions
that lie as far apart as possible, and paths on which the person stays. People mostly keep their direction, so a path is
likelier if it begins in the direction in which the set has moved.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from msgspec import structs

from agents.belief.locating.target_set import TargetSet
from agents.belief.tracking.constants import SEARCH
from agents.belief.tracking.samples import sample, spread, thin
from agents.belief.tracking.search_map import SearchMap, SearchMaps, middle_of
from agents.policies import constants
from agents.policies.whereabouts import Aim, Whereabouts
from planning.arrays import Floats, Ints
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.polyline import length, tail, walk
from protocol.messages import ChainReason, Point

ROUNDING_M: Final = 1e-6
"""Tolerance for rounding errors in path lengths."""


class ReachableWays:
    """Finds the paths that a person may take in one map.

    Args:
        geodesics: shortest paths of the person.
        speed_m_s: the person's greatest speed.
        sight: the links by which robots see the person.
        home: the position assumed for the person before the first range, so that the robots wait there.
        table: the result of :func:`agents.belief.tracking.samples.spread`, if it is known.
    """

    def __init__(
        self,
        geodesics: GeodesicMap,
        speed_m_s: float,
        sight: LinkModel,
        home: Point,
        table: GeodesicTable | None = None,
    ) -> None:
        self._constants = constants.DEPLOYMENTS.reach
        self._piece_m = constants.DEPLOYMENTS.chain.piece_m
        self._geodesics = geodesics
        self._speed_m_s = speed_m_s
        self._home = home
        self.table = table or spread(geodesics)
        self._nodes = self.table.places
        self._between = self.table.between
        self.search_maps = SearchMaps(sight, self.table, speed_m_s)

    def look(self, target: TargetSet | None, known: SearchMap | None, eyes: Floats, now_s: float) -> SearchMap | None:
        """Update the search map, which records where the person can be although no radio ranges them.

        Args:
            target: the person's feasible set; None before the first range.
            known: the previous search map; None if there was none.
            eyes: positions of base station and robots, (k, 2) float, metres.
            now_s: the present time.

        Returns:
            The new search map; None while the person's tag answers.
        """
        return self.search_maps.update(known, target, eyes, now_s)

    def likely(self, target: TargetSet, seeing: Floats, silent: Floats) -> TargetSet:
        """See :meth:`agents.belief.tracking.search_map.SearchMaps.likely`."""
        return self.search_maps.likely(target, seeing, silent)

    def whereabouts(
        self,
        target: TargetSet | None,
        drift_m_s: Point,
        lead_s: float,
        searched: SearchMap | None = None,
        now_s: float = 0.0,
    ) -> Whereabouts:
        """Where the person may be ``lead_s`` from now, and where they may go from there.

        Args:
            target: the person's current feasible set; None before the first range.
            drift_m_s: velocity of the middle of the set.
            lead_s: time from now to the start of the prediction.
            searched: the search map, if no radio ranges the person.
            now_s: the current mission time. It is used only with a search map.

        Complexity: one row of the geodesic table for each sample of the set, and one shortest path for each way.
        """
        # Sample where the person is now: from the search map if it has positions, otherwise from the feasible set.
        hiding = np.empty((0, 2))
        if searched is not None and (target is not None or now_s - searched.begun_s >= SEARCH.silent_s):
            hiding = self.search_maps.hiding_places(searched, target, now_s)
        if target is None and not len(hiding):
            return self._anywhere()

        why = ChainReason() if target is None else ChainReason(agent=target.center, estimate_m2=target.area_m2)
        if target is not None and not len(hiding):
            samples = sample(self._geodesics, target.center, np.array(target.samples))
        else:
            samples = sample(self._geodesics, middle_of(hiding), hiding)

        # Move the middle along with the drift, at most at the person's top speed.
        walked_m = self._speed_m_s * lead_s
        drift = np.array(drift_m_s) * min(1.0, self._speed_m_s / max(math.hypot(*drift_m_s), 1e-9))
        x, y = self._geodesics.nearest(samples[0] + lead_s * drift).tolist()

        # Find the paths to reachable positions that lie far apart.
        reach_m = self._speed_m_s * self._constants.reach_s
        far_m = walked_m + max(reach_m, *self._constants.growths_m) + ROUNDING_M  # longer paths are never used
        rows = np.array([self.table.lengths(start, far_m) for start in samples])
        nearest = rows.argmin(axis=0)
        lengths = rows.min(axis=0)
        ends = self._far_apart(np.flatnonzero((lengths > self._piece_m) & (lengths <= reach_m + walked_m)), lengths)
        going = [self._geodesics.path(samples[nearest[end]], self._nodes[end]) for end in ends]
        chances = self._chances(going, drift)
        going = [tail(way, walked_m) for way in going]

        # The person may also stay where they are.
        staying = [place[None] for place in thin(samples, self._constants.staying)]
        stays = self._constants.stays if going else 1.0
        ways = (*going, *staying)
        likely = np.concatenate([(1.0 - stays) * chances, np.full(len(staying), stays / len(staying))])

        now = np.concatenate([samples, *(way[:1] for way in going)])
        likeliest = [going[index] for index in np.argsort(-chances, kind="stable")[: self._constants.aimed]]
        aims = self._aims(why, now, lengths - walked_m, likeliest)
        return Whereabouts((x, y), ways, likely, aims, announced=False)

    def _aims(self, why: ChainReason, now: Floats, lengths: Floats, likeliest: list[Floats]) -> tuple[Aim, ...]:
        """The *aims*: the groups of positions that the last relay of a proposed chain should see.

        There is an aim for the feasible set, for each grown set, and for each of the likeliest paths.

        ``lengths`` (n,) has the path length from the set to each node, in metres.
        """
        aims = [_aim(now, np.empty((0, 2)), why)]
        for growth_m in self._constants.growths_m:
            if np.any(lengths <= growth_m):
                grown = self._nodes[lengths <= growth_m]
                aims.append(_aim(now, grown, structs.replace(why, ahead_m=growth_m)))

        for way in likeliest:
            pieces = walk(way, np.arange(0.0, length(way) + self._piece_m, self._piece_m))
            x, y = way[-1].tolist()
            aims.append(_aim(now, pieces, structs.replace(why, ahead_m=length(way), way_end=(x, y))))
        return tuple(aims)

    def _anywhere(self) -> Whereabouts:
        """The whereabouts of a person before the first range, or once they are lost: the whole map.

        Chains are then made to see as much of the map as they can. The link to the person is assumed to hold, because
        no position is known to be out of reach.
        """
        places = thin(self._nodes, self._constants.unknown)
        ways = tuple(place[None] for place in thin(places, self._constants.ways))
        aims = (_aim(places, np.empty((0, 2)), ChainReason()),)
        return Whereabouts(self._home, ways, np.full(len(ways), 1.0 / len(ways)), aims, announced=False)

    def _far_apart(self, nodes: Ints, lengths: Floats) -> list[int]:
        """Farthest-point sampling of ``nodes``: each next node is the farthest from the set and the chosen nodes."""
        chosen: list[int] = []
        gaps = lengths[nodes].copy()
        while len(chosen) < self._constants.ways and len(nodes) and gaps.max() > self._constants.heading_m:
            chosen.append(int(nodes[gaps.argmax()]))
            gaps = np.minimum(gaps, self._between[chosen[-1], nodes])
        return chosen

    def _chances(self, ways: list[Floats], drift_m_s: Floats) -> Floats:
        """The probability of each path. The probabilities add up to 1.

        With ``direction`` as the unit vector from the start of a path to its point after ``heading_m``:

            chance ∝ exp(insistence · (direction · drift_m_s) / speed_m_s)
        """
        if not ways:
            return np.empty(0)
        begins = np.array([walk(way, np.array([self._constants.heading_m]))[0] - way[0] for way in ways])
        along = begins @ drift_m_s / np.maximum(np.hypot(*begins.T), 1e-9) / self._speed_m_s
        chances = np.exp(self._constants.insistence * along)
        return np.asarray(chances / chances.sum())


def _aim(now: Floats, later: Floats, why: ChainReason) -> Aim:
    """An aim in which the positions for ``now`` have the same total weight as the positions for ``later``."""
    shares = np.concatenate([np.full(len(places), 1.0 / max(len(places), 1)) for places in (now, later)])
    return Aim(np.concatenate([now, later]), shares / shares.sum(), why.ahead_m, why)
