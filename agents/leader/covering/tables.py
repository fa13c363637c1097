"""Chooses the stops of one floor at which robots may take posts, and caches their links.

A *spot* is a sample point of the floor at which a person may need a link.
"""

from __future__ import annotations

import math
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.links.link_belief import Believed, LinkBelief
from agents.policies.roadmap import Roadmap
from planning.arrays import Bools, Floats, Ints
from planning.segments import find_clear
from planning.world.doorways import find_doors
from protocol.messages import Point

MOST_STOPS: Final = 500
"""Approximate greatest number of stops on a floor. It sets their spacing."""


class Stops(NamedTuple):
    """The s stops among which k robots choose: the base station, the robots' own stops, and those of the floor."""

    rows: Ints
    """(s,): the row of each stop in the graph of stops."""
    positions: Floats
    """(s, 2): metres, map frame."""
    present: range
    """For each robot, the index of its position."""
    previous: range
    """For each robot, the index of its previous post."""

    @property
    def of_team(self) -> slice:
        """The base station, and the robots' own stops."""
        return slice(self.previous.stop)

    @property
    def of_floor(self) -> slice:
        """The stops that are spread over the floor."""
        return slice(self.previous.stop, None)


def find_in_the_way(roadmap: Roadmap, places: Floats) -> Bools:
    """At which of ``places`` (n, 2) a robot would block a door, stairs, or a corridor that has no lane."""
    lanes = find_doors(roadmap.world.likely).lanes(roadmap.team.envelope.clear_radius_m)
    is_clear = find_clear(np.array(places), np.ascontiguousarray(lanes), 0.0)
    is_on_steps = roadmap.graph.free.space.are_on_steps(places)
    return np.asarray(~is_clear | is_on_steps | roadmap.narrows.bars_for_good(places))


def choose_stops(roadmap: Roadmap) -> Ints:
    """The rows of the placements that serve as stops. They are spread out, and avoid doors if possible."""
    graph = roadmap.graph
    is_left = ~graph.free.space.are_on_steps(graph.positions)
    ranks = -graph.visible.sum(axis=1) + len(graph.positions) * find_in_the_way(roadmap, graph.positions)
    apart_m = 0.8 * math.sqrt(graph.free.area / MOST_STOPS)

    rows = []
    for row in np.argsort(ranks, kind="stable").tolist():  # placements that see most go first
        if is_left[row]:
            rows.append(row)
            is_left &= ~(graph.visible[row] & (cdist(graph.positions[[row]], graph.positions)[0] < apart_m))
    return np.array(rows, dtype=np.int64)


class CoverTables:
    """The links of p stops under one link model. Positions are metres in the map frame.

    Args:
        stops: (p, 2).
        spots: (n, 2), the spots of the floor.
        base: the position of the base station.
        belief: provides the link model.
    """

    def __init__(self, stops: Floats, spots: Floats, base: Point, belief: LinkBelief) -> None:
        self.links = belief.links
        self.stops = stops
        self.of_base: Floats = belief.cover(np.array([base]), spots)[0]
        """(n,): the chance that the base station covers each spot."""
        self._cover = belief.cover
        self._spots = spots
        self._covers = np.empty((len(stops), len(spots)))
        self._is_known = np.zeros(len(spots), np.bool_)

    @cached_property
    def model(self) -> Believed:
        """(p, p): the margins between the stops and their doubts, by the link model."""
        rows, columns = np.triu_indices(len(self.stops))
        found = np.empty((len(self.stops), len(self.stops)))
        found[rows, columns] = found[columns, rows] = self.links.expected_margins_db(*self.stops[[rows, columns]])
        return Believed(found, self.links.doubts_db(self.stops, self.stops, found))

    def cover_spots(self, spots: Ints) -> Floats:
        """The chance (p, m) that each stop covers each of the spots with these m indices."""
        if len(new := spots[~self._is_known[spots]]):
            self._covers[:, new] = self._cover(self.stops, self._spots[new])
            self._is_known[new] = True
        return self._covers[:, spots]
