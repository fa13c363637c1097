"""Finds the quickest chain that closes a gap, on the graph of stops (:mod:`agents.leader.drives.stop_graph`).

A stop that is assigned to a robot is its post. Costs are in square seconds::

    cost of a post  = drive_s² + RELAY_S2 + (DOOR_S2 if the robot has to move to a post in a door)
    cost of a chain = Σ cost of its posts + (DOUBT_S_DB * doubt_db)² + LACKING_S2 * lacking + SHORT_S2_M * end_m

``drive_s`` is the robot's travel time, and ``doubt_db`` is the uncertainty of the chain's last link. The last two
terms apply only to a chain that falls short: it lacks ``lacking`` links, and stops ``end_m`` metres before its end.
:mod:`planning.trees.quickest_chain` does the search.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping, Sequence
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB
from agents.leader.drives.stop_graph import Barred, StopGraph, find_near
from agents.leader.drives.travel_time import AT_POST_M
from planning.arrays import Bools, Floats
from planning.trees.quickest_chain import quickest_chain
from planning.trees.relays import count_links
from planning.world.doorways import find_doors
from protocol.messages import Point

HELD_UP_S: Final = 10.0
"""If a robot makes no progress, this time is added to each of its drives. Another robot then takes its post."""

RELAY_S2 = 1.0
"""Cost of each robot in a chain, in square seconds."""

DOOR_S2 = 9.0
"""Extra cost of a post in a wide door, in square seconds."""

NO_PERSON_LINK_S2: Final = 25.0
"""Extra cost of a post without a link to the person, in square seconds. It applies to a robot that closes a gap alone.
With such a post, the person has to walk back."""

DOUBT_S_DB: Final = 1.0
"""Driving time that counts as much as one decibel of doubt about the link across the gap. A closer stops as soon as its
radio route is good. So a surer post farther in the same direction costs no extra time. But a link that fails costs a
second drive."""

KEPT_POST_FACTOR: Final = 0.85
"""Factor on the driving time to the post that a robot already has, so that its post does not change back and forth."""

LACKING_S2 = 1e6
"""Cost of each link that a chain lacks to reach its end, in square seconds."""

SHORT_S2_M = 1e3
"""Cost of each metre by which a chain falls short of its end, in square seconds."""


class GapChain(NamedTuple):
    """A chain of robots at their posts. Positions are metres in the map frame."""

    posts: dict[str, Point]
    """Robot → its post, from the beginning of the chain to its end."""
    drives_s: dict[str, float]
    """Robot → its driving time to its post. Only robots that have to move are listed."""
    end: Point
    """The position that the chain is to reach."""
    is_whole: bool
    """Whether the chain reaches that position."""

    @property
    def takes_s(self) -> float:
        """How long it is until all robots are at their posts."""
        return max(self.drives_s.values(), default=0.0)


class GapChains:
    """Finds chains among the n stops of one plan. Positions are metres in the map frame."""

    def __init__(self, stops: StopGraph) -> None:
        self._stops = stops
        self._roadmap = stops.roadmap
        self._request = stops.request
        doors = find_doors(self._request.world.likely).gaps(self._roadmap.apart_m)
        self._door_s2 = DOOR_S2 * find_near(stops.positions, doors, 0.0)

    def joined(self, first: Point, others: Mapping[str, Point]) -> list[str]:
        """The names of those ``others`` that are joined to ``first``, directly or over each other. Weak links count."""
        stops = self._stops
        rows = stops.rows_of([first, *others.values()])
        among = np.ix_(rows, rows)
        linked = stops.linked[among] | (stops.believed.sure_db[among] >= FAILING_DB)
        hops = count_links(linked, np.arange(len(rows)) == 0)
        return [name for name, count in zip(others, hops[1:].tolist(), strict=True) if count >= 0]

    def chain(
        self,
        begins: Sequence[Point],
        ends: Sequence[Point],
        robots: Mapping[str, Point],
        kept: Mapping[str, Point],
        within_m: float = math.inf,
    ) -> GapChain | None:
        """The quickest chain from any of ``begins`` to any of ``ends``; None if no links can join them.

        If the robots are too few, the chain reaches as far as they can. By radio, a chain whose drives break no link
        is preferred.

        Args:
            begins: the positions at which the chain may begin.
            ends: the positions at which the chain may end.
            robots: the robots that may move, and their positions.
            kept: the posts that the robots have had up to now.
            within_m: the greatest length of the last link.
        """
        stops = self._stops
        first = self._linked_with(begins)
        last = self._linked_with(ends, within_m)
        if last[stops.rows_of(begins)].any():
            return GapChain({}, {}, self.nearest(begins[0], ends), True)
        lacking = stops.count_relays(last)
        if not (first & (lacking >= 0)).any():
            return None

        names = [*robots]
        costs = np.reshape([self._price_posts(name, robots[name], kept.get(name)) for name in names], (-1, len(first)))
        begin_m = np.min([*map(stops.distances_m, begins)], axis=0)
        end_m = np.min([*map(stops.distances_m, ends)], axis=0)
        short = np.where(lacking > 0, LACKING_S2 * lacking + SHORT_S2_M * end_m, np.where(lacking < 0, math.inf, 0.0))
        short += self._price_doubt(ends)

        # The search needs the order of the robots along the chain, so it tries three likely orders.
        rows = stops.rows_of(robots.values())
        orders = [np.argsort(ranks[rows]).tolist() for ranks in (begin_m, -end_m, begin_m - end_m)]

        def choose(barred: Barred) -> dict[str, Point] | None:
            allowed = np.where([*barred.values()], math.inf, costs) if barred else costs
            found = quickest_chain(stops.linked, first, short, allowed, orders)
            return found and {names[robot]: stops[row] for robot, row in found.posts}

        safe = None if self._request.links.radio is None else stops.avoid_breaks(robots, choose)
        if not (posts := safe or choose({})):
            return GapChain({}, {}, self.nearest(begins[0], ends), False)

        final = [*posts.values()][-1]
        row = stops.row_of(final)
        reached = [one for one in ends if last[row] and stops.linked[row, stops.row_of(one)]]
        drives_s = {name: time_s for name, time_s in self._time_posts_s(posts, robots).items() if time_s}
        return GapChain(posts, drives_s, self.nearest(final, reached or ends), bool(reached))

    def resume(self, posts: Mapping[str, Point], end: Point, robots: Mapping[str, Point]) -> GapChain | None:
        """An earlier chain, with the travel times from the robots' present positions; None if its links are gone."""
        rows = self._stops.rows_of([*posts.values(), end])
        if not self._stops.linked[rows[:-1], rows[1:]].all():
            return None

        apart_m = self._roadmap.graph.free.space.from_above_m
        far = {name: post for name, post in posts.items() if apart_m(robots[name], post) > AT_POST_M}
        return GapChain(dict(posts), self._time_posts_s(far, robots), end, True)

    def nearest_link(
        self,
        robot: str,
        position: Point,
        ends: Sequence[Point],
        taken: Collection[Point],
        within_m: float,
        persons: Sequence[Point] = (),
    ) -> Point | None:
        """Of the stops with a link to any of ``ends``, the stop that a robot reaches first; None if there is none.

        The stop keeps clear of the positions ``taken``, and its link is shorter than ``within_m``. The robot drives a
        little farther for a stop that also has a link to one of the ``persons``.
        """
        discs = np.array([(*one, *one, self._roadmap.apart_m) for one in taken]).reshape(-1, 5)
        is_fit = self._linked_with(ends, within_m) & ~find_near(self._stops.positions, discs, 0.0)
        costs = np.square(self._drives_s(robot, position)) + self._door_s2 + self._price_doubt(ends)
        costs += NO_PERSON_LINK_S2 * ~self._linked_with(persons)
        costs[~is_fit] = math.inf
        return self._stops[int(costs.argmin())] if costs.min() < math.inf else None

    def nearest(self, place: Point, others: Sequence[Point]) -> Point:
        """The position in ``others`` that has the shortest path from ``place``."""
        geodesics = self._roadmap.graph.geodesics
        return min(others, key=lambda one: geodesics.length(geodesics.nearest(place), geodesics.nearest(one)))

    def _drives_s(self, robot: str, position: Point) -> Floats:
        """A robot's travel time (n,) to each stop, with the delay of a robot that is held up."""
        drives_s = self._stops.drives_s(robot, position)
        return drives_s + HELD_UP_S * (drives_s > 0.0) if robot in self._request.held_up else drives_s

    def _time_posts_s(self, posts: Mapping[str, Point], robots: Mapping[str, Point]) -> dict[str, float]:
        return {name: self._drives_s(name, robots[name]).item(self._stops.row_of(at)) for name, at in posts.items()}

    def _price_posts(self, robot: str, position: Point, kept: Point | None) -> Floats:
        """The cost (n,) of each stop as a robot's post. ``kept`` is the post that it has had up to now."""
        drives_s = self._drives_s(robot, position)
        costs = np.square(drives_s) + RELAY_S2 + self._door_s2 * (drives_s > 0.0)
        if kept is not None:
            costs[self._stops.row_of(kept)] *= KEPT_POST_FACTOR**2
        return np.asarray(costs)

    def _price_doubt(self, ends: Sequence[Point]) -> Floats:
        """The cost (n,) of each stop for the doubt about its direct link to any of ``ends``, in square seconds."""
        believed = self._stops.believed
        rows = [row for row in self._stops.rows_of(ends) if row < len(believed.doubts_db)]
        doubts_db = np.where(believed.sure_db[rows] >= AMPLE_DB, believed.doubts_db[rows], math.inf)
        return np.asarray(np.square(DOUBT_S_DB * np.nan_to_num(doubts_db.min(axis=0, initial=math.inf), posinf=0.0)))

    def _linked_with(self, places: Sequence[Point], within_m: float = math.inf) -> Bools:
        """Which stops (n,) have a link shorter than ``within_m`` to any of ``places``."""
        stops = self._stops
        rows = stops.rows_of(places)
        return np.asarray((stops.linked[rows] & (cdist(stops.positions[rows], stops.positions) < within_m)).any(axis=0))
