"""The posts and spots of one floor, and their links by what the team knows of its radio."""

from __future__ import annotations

import math
from dataclasses import replace
from functools import cached_property
from typing import Final

import numpy as np
from scipy.spatial.distance import cdist
from scipy.special import expit

from agents.policies.roadmap import Roadmap
from planning.arrays import Bools, Floats, Ints
from planning.environment.certain_sight import pulled_inside
from planning.links.link_model import LinkModel
from planning.links.radio_links import NOTHING_DB
from planning.paths.polyline import length, walk
from planning.segments import find_clear
from planning.trees.relays import count_links
from planning.world.doorways import find_doors
from protocol.messages import Point

POSTS: Final = 500
"""Posts are so far apart that a floor has at most about so many."""

EVEN_DB, SPREAD_DB = 8.0, 3.0
"""A spot with this expected margin is covered with an even chance, and the odds grow e-fold with each spread."""

GRAZING_DB: Final = 9.0
"""A link that just misses a wall counts as only so much better than one that passes it."""

STEP_M: Final = 1.5
"""A path is checked for breaks at this spacing."""

SURE: Final = 0.95
"""No spot is covered with a greater chance, because the model may be wrong, and a robot may die."""

MOST_FLOOR: Final = 0.9
"""The length of the chain that a floor needs is that for this share of it."""


def find_in_the_way(roadmap: Roadmap, places: Floats) -> Bools:
    """At which of some places (n, 2) a robot would block a door or stairs."""
    lanes = find_doors(roadmap.world.likely).lanes(roadmap.team.envelope.clear_radius_m)
    is_clear = find_clear(np.array(places), np.ascontiguousarray(lanes), 0.0)
    return np.asarray(~is_clear | roadmap.graph.free.space.are_on_steps(places))


def choose_posts(roadmap: Roadmap) -> Ints:
    """The rows of those placements that serve as posts: no two close together, and those in doors only where needed."""
    graph = roadmap.graph
    is_left = ~graph.free.space.are_on_steps(graph.positions)
    ranks = -graph.visible.sum(axis=1) + len(graph.positions) * find_in_the_way(roadmap, graph.positions)
    apart_m, rows = 0.8 * math.sqrt(graph.free.area / POSTS), []
    for row in np.argsort(ranks, kind="stable").tolist():  # those that see most go first
        if is_left[row]:
            rows.append(row)
            is_left &= ~(graph.visible[row] & (cdist(graph.positions[[row]], graph.positions)[0] < apart_m))
    return np.array(rows, dtype=np.int64)


class CoverTables:
    """The links of p posts under one link model. Positions are metres in the map frame.

    Args:
        roadmap: has the floor and its spots.
        posts: (p, 2).
        links: those that plans rely on.
    """

    def __init__(self, roadmap: Roadmap, posts: Floats, links: LinkModel) -> None:
        self.links, self.drawn = links, replace(links, sight=roadmap.world.likely)
        self._posts, self._spots, self._base = posts, roadmap.destinations.places, roadmap.team.base_position
        self._covers, self._has_column = np.empty((len(posts), len(self._spots))), np.zeros(len(self._spots), np.bool_)

    @cached_property
    def linked(self) -> Bools:
        """(p, p): which posts are linked."""
        return self.links.add_routers(self.links.matrix(self._posts), self._posts, self._posts)

    @cached_property
    def fixed(self) -> Floats:
        """(f, 2): the base station, and the routers that are joined to it without a robot."""
        radios = np.array([self._base, *self.links.working_routers.values()])
        return np.asarray(radios[count_links(self.links.matrix(radios), np.arange(len(radios)) == 0) >= 0])

    @cached_property
    def robots_needed(self) -> int:
        """How many robots make a chain whose last one stands almost anywhere."""
        hops = self._hops
        return 1 + int(np.quantile(hops[hops >= 0], MOST_FLOOR, method="lower")) if (hops >= 0).any() else 0

    def robots_to(self, position: Point) -> int:
        """How many robots make a chain whose last one stands near a position; 0 if no chain gets there."""
        away_m = cdist([position], self._posts)[0]
        is_seen = self.drawn.in_sight.between(np.array([position]), self._posts)[0]
        return 1 + max(int(self._hops[np.lexsort((away_m, ~is_seen))[0]]), -1)

    @cached_property
    def _hops(self) -> Ints:
        """(p,): how many relays lie between the base station and each post; below 0 if no chain reaches it."""
        return count_links(self.linked, self.links.linked([self._base], self._posts)[0])

    def find_break(self, path: Floats, robots: int) -> Floats | None:
        """Where (2,) a path (m, 2) leaves the floor on which the last of so many robots can be joined, if it does."""
        relays = np.vstack([self._base, self._posts[(self._hops >= 0) & (self._hops < robots - 1)]])
        steps = walk(path, np.arange(0.0, length(path) + STEP_M, STEP_M))
        is_joined = self.drawn.strained.linked(steps, relays).any(axis=1)
        leaves = np.flatnonzero(~is_joined & np.logical_or.accumulate(is_joined))
        return np.asarray(steps[leaves[0]]) if len(leaves) else None

    def margins_db(self, members: Floats, others: Floats) -> Floats:
        """The margins (m, n) to count on between members (m, 2) and others (n, 2), whose poses are not exact."""
        inside, others_inside = (pulled_inside(self.links.sight, one) for one in (members, others))
        sure_db = self.links.expected_margins_db(inside[:, None], others_inside)
        return np.minimum(self.drawn.expected_margins_db(members[:, None], others), sure_db + GRAZING_DB)

    def cover(self, radios: Floats, spots: Floats) -> Floats:
        """The chance (m, n) that a radio at each of some positions (m, 2) reaches a person at each of others (n, 2)."""
        margins_db = self.drawn.expected_margins_db(radios[:, None], spots)
        return np.asarray(SURE * expit((margins_db - EVEN_DB) / SPREAD_DB) * (margins_db > NOTHING_DB))

    def posts_cover(self, columns: Ints) -> Floats:
        """The same (p, n) for all posts, and some spots of the floor."""
        if len(new := columns[~self._has_column[columns]]):
            self._covers[:, new], self._has_column[new] = self.cover(self._posts, self._spots[new]), True
        return self._covers[:, columns]
