"""Chooses the candidate posts of one floor, and caches their links to each other and to the floor's spots.

A *spot* is a sample point of the floor at which a person may need a link.
"""

from __future__ import annotations

import math
from functools import cached_property
from typing import Final

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.links.link_belief import LinkBelief
from agents.policies.roadmap import Roadmap
from planning.arrays import Bools, Floats, Ints
from planning.segments import find_clear
from planning.trees.relays import count_links
from planning.world.doorways import find_doors
from protocol.messages import Point

MOST_POSTS: Final = 500
"""Approximate greatest number of candidate posts on a floor. It sets their spacing."""

REACHED_SHARE: Final = 0.9
"""The robots count as enough for the floor if their chain can reach this share of the candidate posts."""


def find_in_the_way(roadmap: Roadmap, places: Floats) -> Bools:
    """At which of ``places`` (n, 2) a robot would block a door, stairs, or a corridor that has no lane."""
    lanes = find_doors(roadmap.world.likely).lanes(roadmap.team.envelope.clear_radius_m)
    is_clear = find_clear(np.array(places), np.ascontiguousarray(lanes), 0.0)
    is_on_steps = roadmap.graph.free.space.are_on_steps(places)
    return np.asarray(~is_clear | is_on_steps | roadmap.narrows.bars_for_good(places))


def choose_posts(roadmap: Roadmap) -> Ints:
    """The rows of the placements that serve as candidate posts. They are spread out, and avoid doors if possible."""
    graph = roadmap.graph
    is_left = ~graph.free.space.are_on_steps(graph.positions)
    ranks = -graph.visible.sum(axis=1) + len(graph.positions) * find_in_the_way(roadmap, graph.positions)
    apart_m = 0.8 * math.sqrt(graph.free.area / MOST_POSTS)

    rows = []
    for row in np.argsort(ranks, kind="stable").tolist():  # placements that see most go first
        if is_left[row]:
            rows.append(row)
            is_left &= ~(graph.visible[row] & (cdist(graph.positions[[row]], graph.positions)[0] < apart_m))
    return np.array(rows, dtype=np.int64)


class CoverTables:
    """The links of p posts under one link model. Positions are metres in the map frame.

    Args:
        roadmap: provides the floor and its spots.
        posts: (p, 2), the candidate posts.
        belief: provides the link model.
    """

    def __init__(self, roadmap: Roadmap, posts: Floats, belief: LinkBelief) -> None:
        self.links = belief.links
        self.drawn = belief.drawn
        self._cover = belief.cover
        self._posts = posts
        self._spots = roadmap.destinations.places
        self._base = roadmap.team.base_position
        self._covers = np.empty((len(posts), len(self._spots)))
        self._has_column = np.zeros(len(self._spots), np.bool_)

    @cached_property
    def model_db(self) -> Floats:
        """(p, p): the margins between the posts, by the link model."""
        rows, columns = np.triu_indices(len(self._posts))
        found = np.empty((len(self._posts), len(self._posts)))
        found[rows, columns] = found[columns, rows] = self.links.expected_margins_db(*self._posts[[rows, columns]])
        return found

    @cached_property
    def robots_needed(self) -> int:
        """Number of robots with which a chain can end at almost any post (``REACHED_SHARE``)."""
        hops = self._hops
        return 1 + int(np.quantile(hops[hops >= 0], REACHED_SHARE, method="lower")) if (hops >= 0).any() else 0

    def robots_to(self, position: Point) -> int:
        """Number of robots in a chain whose last robot stands near a position; 0 if no chain gets there."""
        away_m = cdist([position], self._posts)[0]
        is_seen = self.drawn.in_sight.between(np.array([position]), self._posts)[0]
        return 1 + max(int(self._hops[np.lexsort((away_m, ~is_seen))[0]]), -1)

    @cached_property
    def _hops(self) -> Ints:
        """(p,): how many relays lie between the base station and each post; below 0 if no chain reaches it."""
        linked = self.links.add_routers(self.links.matrix(self._posts), self._posts, self._posts)
        return count_links(linked, self.links.linked([self._base], self._posts)[0])

    def posts_cover(self, columns: Ints) -> Floats:
        """The chance (p, n) that each post covers each of the n spots with the indices ``columns``."""
        if len(new := columns[~self._has_column[columns]]):
            self._covers[:, new] = self._cover(self._posts, self._spots[new])
            self._has_column[new] = True
        return self._covers[:, columns]
