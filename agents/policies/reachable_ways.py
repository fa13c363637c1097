"""Where an independent person may go: from anywhere in their feasible set, by shortest paths, to anywhere in reach.

Such a person has no path that one could plan for. But after d metres they are in the set *grown by d*, which holds all
positions whose shortest path from the set is at most d long. So chains are proposed for the set as it is, and for the
set grown by some distances.

They are compared on a few ways: shortest paths from the set to places in reach that are as far apart as possible, and
staying in place. People who walk mostly walk on, so ways in the direction in which the set has moved are likelier.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from msgspec import structs

from agents.policies import constants
from agents.policies.whereabouts import Aim, Whereabouts
from agents.sensing.target_set import TargetSet
from agents.tracking.constants import SEARCH
from agents.tracking.samples import sample, spread, thin
from agents.tracking.search_map import SearchMap, SearchMaps, middle_of
from planning.arrays import Floats, Ints
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.polyline import length, tail, walk
from protocol.messages import ChainReason, Point

ROUNDING_M: Final = 1e-6


class ReachableWays:
    """Finds the paths that a person may take in one map.

    Args:
        geodesics: shortest paths of the person.
        speed_m_s: the person's greatest speed.
        sight: the map in which robots see the person, or the link model on it.
        home: the position assumed for the person before the first range, so that the robots wait there.
        table: the result of :func:`agents.tracking.samples.spread`, if it is known.
    """

    def __init__(
        self,
        geodesics: GeodesicMap,
        speed_m_s: float,
        sight: Environment | LinkModel,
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
        """What the team knows from silence after another look.

        Args:
            target: the person's feasible set; None before the first range.
            known: the search map before; None: there was none.
            eyes: positions of base station and robots, (k, 2) float, metres.
            now_s: the present time.

        Returns:
            None while the person answers.
        """
        return self.search_maps.update(known, target, eyes, now_s)

    @property
    def hides(self) -> Floats:
        """The places of search maps, (n, 2) float, metres."""
        return self._nodes

    def chances(self, known: SearchMap, now_s: float) -> Floats:
        """See :meth:`agents.tracking.search_map.SearchMaps.chances`."""
        return self.search_maps.chances(known, now_s)

    def likely(self, target: TargetSet, seeing: Floats, silent: Floats) -> TargetSet:
        """See :meth:`agents.tracking.search_map.SearchMaps.likely`."""
        return self.search_maps.likely(target, seeing, silent)

    def whereabouts(
        self,
        target: TargetSet | None,
        drift_m_s: Point,
        lead_s: float,
        searched: SearchMap | None = None,
        now_s: float = 0.0,
    ) -> Whereabouts:
        """Where the person may be some moments from now, and go from there.

        Args:
            target: its feasible set now; None before the first range.
            drift_m_s: velocity of the middle of the set.
            lead_s: how long the moment is ahead.
            searched: what the team knows from silence.
            now_s: the present time, if it knows anything.

        Complexity: one row of the geodesic table for each sample of the set, and one shortest path for each way.
        """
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
        gone_m = self._speed_m_s * lead_s
        drift = np.array(drift_m_s) * min(1.0, self._speed_m_s / max(math.hypot(*drift_m_s), 1e-9))
        x, y = self._geodesics.nearest(samples[0] + lead_s * drift).tolist()
        reach_m = self._speed_m_s * self._constants.reach_s
        # Nobody asks how far it is to places beyond.
        far_m = gone_m + max(reach_m, *self._constants.growths_m) + ROUNDING_M
        rows = np.array([self.table.lengths(start, far_m) for start in samples])
        nearest = rows.argmin(axis=0)
        lengths = rows.min(axis=0)
        ends = self._far_apart(np.flatnonzero((lengths > self._piece_m) & (lengths <= reach_m + gone_m)), lengths)
        going = [self._geodesics.path(samples[nearest[end]], self._nodes[end]) for end in ends]
        chances = self._chances(going, drift)
        going = [tail(way, gone_m) for way in going]
        staying = [place[None] for place in thin(samples, self._constants.staying)]
        stays = self._constants.stays if going else 1.0
        ways = (*going, *staying)
        likely = np.concatenate([(1.0 - stays) * chances, np.full(len(staying), stays / len(staying))])
        now = np.concatenate([samples, *(way[:1] for way in going)])
        likeliest = [going[index] for index in np.argsort(-chances, kind="stable")[: self._constants.aimed]]
        aims = self._aims(why, now, lengths - gone_m, likeliest)
        return Whereabouts((x, y), ways, likely, aims, announced=False)

    def _aims(self, why: ChainReason, now: Floats, lengths: Floats, likeliest: list[Floats]) -> tuple[Aim, ...]:
        """Aims for the set, for the set grown, and for the set with each of the likeliest ways.

        ``lengths`` (n,), metres, says how far each node is from the set.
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

        Chains are then made to see as much of the map as they can. The link to the person is taken to hold, because no
        position is known to be out of reach.
        """
        places = thin(self._nodes, self._constants.unknown)
        ways = tuple(place[None] for place in thin(places, self._constants.ways))
        aims = (_aim(places, np.empty((0, 2)), ChainReason()),)
        return Whereabouts(self._home, ways, np.full(len(ways), 1.0 / len(ways)), aims, announced=False)

    def _far_apart(self, nodes: Ints, lengths: Floats) -> list[int]:
        """A few of these nodes: first the farthest from the set, then always the one farthest from those chosen."""
        chosen: list[int] = []
        gaps = lengths[nodes].copy()
        while len(chosen) < self._constants.ways and len(nodes) and gaps.max() > self._constants.heading_m:
            chosen.append(int(nodes[gaps.argmax()]))
            gaps = np.minimum(gaps, self._between[chosen[-1], nodes])
        return chosen

    def _chances(self, ways: list[Floats], drift_m_s: Floats) -> Floats:
        """Probability of each way, sum 1: greater the more it begins in the direction of the drift."""
        if not ways:
            return np.empty(0)
        begins = np.array([walk(way, np.array([self._constants.heading_m]))[0] - way[0] for way in ways])
        along = begins @ drift_m_s / np.maximum(np.hypot(*begins.T), 1e-9) / self._speed_m_s
        chances = np.exp(self._constants.insistence * along)
        return np.asarray(chances / chances.sum())


def _aim(now: Floats, later: Floats, why: ChainReason) -> Aim:
    """An aim in which the set as it is weighs as much as all that is added for later."""
    shares = np.concatenate([np.full(len(places), 1.0 / max(len(places), 1)) for places in (now, later)])
    return Aim(np.concatenate([now, later]), shares / shares.sum(), why.ahead_m, why)
