"""Finds the quickest chain that closes a gap, among candidate positions called *stops*.

The stops are the positions of the team's members, and the *placements*, which are the roadmap's candidate relay
positions. A stop that is assigned to a robot is its post. Costs are in square seconds::

    cost of a post  = drive_s² + RELAY_S2 + (DOOR_S2 if the robot has to move to a post in a door)
    cost of a chain = Σ cost of its posts + (DOUBT_S_DB * doubt_db)² + LACKING_S2 * lacking + SHORT_S2_M * end_m

``drive_s`` is the robot's driving time, and ``doubt_db`` is the uncertainty of the chain's last link. The last two
terms apply only to a chain that falls short: it lacks ``lacking`` links, and stops ``end_m`` metres before its end.
:mod:`planning.trees.quickest_chain` does the search.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist

from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB
from agents.leader.drives.detours import find_detours
from agents.leader.drives.kept_links import TRIES, find_break
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from planning.arrays import Bools, Floats
from planning.environment.certain_sight import pulled_inside
from planning.method_cache import cache_method
from planning.placements.wider_placements import WiderPlacements
from planning.segments import find_clear
from planning.trees.quickest_chain import QuickChain, quickest_chain
from planning.trees.relays import count_links
from planning.world.doorways import find_doors
from protocol.messages import Point

SETS_OFF_S: Final = 0.8
"""Time that a robot needs to set off, which is added to each drive."""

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

BESIDE_S: Final = SETS_OFF_S + 1.0
"""Tolerance for deciding whether a robot's drive to a stop passes the point where a link breaks. The drive passes that
point if ``time via the point <= direct time + BESIDE_S``."""

AT_POST_M: Final = 0.3
"""A robot within this distance of its post has arrived."""

KEPT_POST_FACTOR: Final = 0.85
"""Factor on the driving time to the post that a robot already has, so that its post does not change back and forth."""

LACKING_S2 = 1e6
"""Cost of each link that a chain lacks to reach its end, in square seconds."""

SHORT_S2_M = 1e3
"""Cost of each metre by which a chain falls short of its end, in square seconds."""

_GRID_OFFSETS_M: Final = np.array(
    [(0.35 * x, 0.35 * y) for x in range(-6, 7) for y in range(-6, 7) if 1 < x * x + y * y <= 36]
)
"""Offsets (n, 2) of the extra stops around a *missed* robot: a robot that should be heard, but is not."""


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


class GapStops:
    """The n stops of one plan, with their links and the robots' driving times.

    Args:
        roadmap: the tables of the map.
        request: has the belief about links, and the blocked areas.
        heard: the positions of this partition's members, metres. A weak link between them counts, since it delivers.
        others: all further positions that may become a stop or an end.
    """

    def __init__(self, roadmap: Roadmap, request: PlanRequest, heard: Sequence[Point], others: Sequence[Point]) -> None:
        self._roadmap = roadmap
        self._request = request
        graph = roadmap.graph
        links = request.links

        # The stops come in this order: members, other known positions, the grid around missed robots, placements.
        points = [*dict.fromkeys([*heard, *others, *_around_missed(roadmap, request)])]
        members = len({*heard})
        known = len({*heard, *others})
        self._own = own = pulled_inside(links.sight, points)
        self._places = [*points, *((x, y) for x, y in graph.positions.tolist())]
        self._rows = {place: row for row, place in reversed([*enumerate(self._places)])}
        stops = np.vstack([own, graph.positions])
        count = len(own)

        direct = np.empty((len(stops), len(stops)), np.bool_)
        direct[count:, count:] = links.restrict(graph.visible, graph.positions, graph.positions)
        # A closer learns only at its post whether its link holds, so the predicted link needs an ample margin.
        believed = request.belief.between(own[:known], stops)
        direct[:known], direct[known:count] = believed.sure_db >= AMPLE_DB, links.between(own[known:], stops)
        direct[:, :known], direct[count:, known:count] = direct[:known].T, direct[known:count, count:].T
        self._doubts_db = np.where(direct[:known], believed.doubts_db, math.inf)
        self._carries = believed.sure_db[:, :known] >= FAILING_DB
        direct[:members, :members] |= self._carries[:members, :members]
        if links.radio is not None and roadmap.team.base in request.unheard:  # silence overrules the model
            base = self._rows[roadmap.team.base_position]
            direct[:members, base] = direct[base, :members] = False
        self._linked = links.add_routers(request.belief.drop_failed(direct, stops), stops, stops)
        self._stops = stops

        doors = find_doors(request.world.likely).gaps(roadmap.apart_m)
        self._door_s2 = DOOR_S2 * _within(stops, doors, 0.0)
        self._drives_s = cache_method(self._find_drives_s, None)

    def joined(self, first: Point, others: Mapping[str, Point]) -> list[str]:
        """The names of those ``others`` that are joined to ``first``, directly or over each other. Weak links count."""
        rows = [self._rows[one] for one in (first, *others.values())]
        linked = self._linked[np.ix_(rows, rows)] | self._carries[np.ix_(rows, rows)]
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

        If the robots are too few, the chain reaches as far as they can.

        Args:
            begins: the positions at which the chain may begin.
            ends: the positions at which the chain may end.
            robots: the robots that may move, and their positions.
            kept: the posts that the robots have had up to now.
            within_m: the greatest length of the last link.
        """
        first = self._linked_with(begins)
        last = self._linked_with(ends, within_m)
        if any(last[self._rows[one]] for one in begins):
            return GapChain({}, {}, self.nearest(begins[0], ends), True)
        lacking = count_links(self._linked, last)
        if not (first & (lacking >= 0)).any():
            return None

        names = [*robots]
        end_m = self._distances_m(ends)
        begin_m = self._distances_m(begins)
        drives_s = np.reshape([self._drives_s(*one) for one in robots.items()], (len(names), len(first)))
        costs = np.square(drives_s) + RELAY_S2 + self._door_s2 * (drives_s > 0.0)
        for row, name in enumerate(names):
            if name in kept:
                costs[row, self._rows[kept[name]]] *= KEPT_POST_FACTOR**2

        # The search needs the order of the robots along the chain, so it tries three likely orders.
        rows = [self._rows[one] for one in robots.values()]
        orders = [np.argsort(ranks[rows]).tolist() for ranks in (begin_m, -end_m, begin_m - end_m)]
        short = np.where(lacking > 0, LACKING_S2 * lacking + SHORT_S2_M * end_m, np.where(lacking < 0, math.inf, 0.0))
        short += self._price_doubt(ends)
        found = self._keep_links(robots, costs, lambda: quickest_chain(self._linked, first, short, costs, orders))
        if found is None:
            return GapChain({}, {}, self.nearest(begins[0], ends), False)

        stop = found.posts[-1][1]
        reached = [one for one in ends if last[stop] and self._linked[stop, self._rows[one]]]
        return GapChain(
            {names[row]: self._places[stop] for row, stop in found.posts},
            {names[row]: float(drives_s[row, stop]) for row, stop in found.posts if drives_s[row, stop]},
            self.nearest(self._places[stop], reached or ends),
            bool(reached),
        )

    def _keep_links(
        self, robots: Mapping[str, Point], costs: Floats, search: Callable[[], QuickChain | None]
    ) -> QuickChain | None:
        """The quickest chain whose drives break no link. If a few searches find none, the quickest chain of all.

        If a robot's drive would break a link, the stops beyond that break get an infinite cost in the robot's row of
        ``costs`` (k, n), and ``search`` runs again.
        """
        names = [*robots]
        quickest = search()
        found = quickest

        for _ in range(TRIES if self._request.links.radio is not None else 0):
            if found is None:
                break
            posts = {names[row]: self._places[stop] for row, stop in found.posts}
            if (barred := find_break(self._roadmap, self._request, posts)) is None:
                return found

            drives_s = self._drives_s(barred.robot, robots[barred.robot])
            onward_s = self._find_drives_s(barred.robot, barred.beyond)
            over_break_s = onward_s[self._rows[robots[barred.robot]]] + onward_s
            is_beyond = (drives_s > 0.0) & (over_break_s <= drives_s + BESIDE_S)
            costs[names.index(barred.robot), is_beyond] = math.inf
            found = search()
        return quickest

    def resume(self, posts: Mapping[str, Point], end: Point, robots: Mapping[str, Point]) -> GapChain | None:
        """An earlier chain, with the driving times from the robots' present positions; None if its links are gone."""
        rows = [self._rows[one] for one in (*posts.values(), end)]
        if not self._linked[rows[:-1], rows[1:]].all():
            return None
        drives_s = {name: self._drives_s(name, robots[name]).item(self._rows[post]) for name, post in posts.items()}
        apart_m = self._roadmap.graph.free.space.from_above_m
        drives_s = {name: time_s for name, time_s in drives_s.items() if apart_m(robots[name], posts[name]) > AT_POST_M}
        return GapChain(dict(posts), drives_s, end, True)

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
        is_fit = self._linked_with(ends, within_m) & ~_within(self._stops, discs, 0.0)
        costs = np.square(self._drives_s(robot, position)) + self._door_s2 + self._price_doubt(ends)
        costs += NO_PERSON_LINK_S2 * ~self._linked_with(persons)
        costs[~is_fit] = math.inf
        return self._places[int(costs.argmin())] if costs.min() < math.inf else None

    def _price_doubt(self, ends: Sequence[Point]) -> Floats:
        """The cost (n,) of each stop for the doubt about its direct link to any of ``ends``, in square seconds."""
        rows = [row for one in ends if (row := self._rows[one]) < len(self._doubts_db)]
        doubts_db = np.nan_to_num(self._doubts_db[rows].min(axis=0, initial=math.inf), posinf=0.0)
        return np.asarray(np.square(DOUBT_S_DB * doubts_db))

    def _linked_with(self, places: Sequence[Point], within_m: float = math.inf) -> Bools:
        """Which stops (n,) have a link shorter than ``within_m`` to any of ``places``."""
        rows = [self._rows[one] for one in places]
        return np.asarray((self._linked[rows] & (cdist(self._stops[rows], self._stops) < within_m)).any(axis=0))

    def nearest(self, place: Point, others: Sequence[Point]) -> Point:
        """The position in ``others`` that has the shortest path from ``place``."""
        geodesics = self._roadmap.graph.geodesics
        return min(others, key=lambda one: geodesics.length(geodesics.nearest(place), geodesics.nearest(one)))

    def _distances_m(self, places: Sequence[Point]) -> Floats:
        """The length (n,) of the smallest robot's path from each stop to the nearest of ``places``."""
        graph = self._roadmap.graph
        own = np.array([graph.geodesics.nearest(one) for one in self._own])
        starts = (graph.geodesics.nearest(one) for one in places)
        lengths_m = [np.append(graph.geodesics.lengths(one, own), graph.distances_from(one)) for one in starts]
        return np.asarray(np.minimum(np.min(lengths_m, axis=0), 1e3))

    def _find_drives_s(self, robot: str, position: Point) -> Floats:
        """A robot's driving time (n,) to each stop; inf where it cannot stand, or cannot go."""
        kind = self._roadmap.fleet[robot]
        blocked = self._request.blocked
        geodesics = kind.graph.geodesics

        lengths_m = np.full(len(self._stops), math.inf)
        x, y = geodesics.nearest(position).tolist()
        own = np.array([geodesics.nearest(one) for one in self._own])
        fits = np.flatnonzero(np.hypot(*(own - self._own).T) < kind.clear_radius_m)
        if (detours := find_detours(kind, blocked)) is None:
            lengths_m[fits] = geodesics.lengths((x, y), own[fits])
            lengths_m[len(own) :] = kind.graph.distances_from((x, y))
        else:
            lengths_m[fits] = detours.lengths_m((x, y), own[fits])
            lengths_m[len(own) :] = detours.to_placements_m((x, y))
        if isinstance(kind.graph, WiderPlacements):
            lengths_m[len(own) :][~kind.graph.alike] = math.inf

        # Stairs count as longer, because the robot is slower on them.
        if (building := kind.graph.free.building) is not None and building.flights:
            rises_m = np.abs(building.elevations_m(self._stops) - building.elevations_m([position])[0])
            lengths_m += kind.stretch * building.run_per_rise * rises_m

        # No robot stops in a blocked area, or where a lost robot may be.
        lengths_m[_within(self._stops, np.reshape(blocked, (-1, 5)), kind.clear_radius_m)] = math.inf
        for path in self._request.lost.values():
            lengths_m[_within(self._stops, np.array([[*path[0], *path[-1], 0.0]]), self._roadmap.apart_m)] = math.inf

        drives_s = lengths_m / kind.speed_m_s + SETS_OFF_S
        drives_s += HELD_UP_S * (robot in self._request.held_up)
        if position in self._rows:
            drives_s[self._rows[position]] = 0.0
        drives_s[self._roadmap.mouths.contain(self._stops)] = math.inf
        return drives_s


def _around_missed(roadmap: Roadmap, request: PlanRequest) -> list[Point]:
    """A fine grid of stops around the two missed robots that were heard last.

    The links that those robots had may exist at none of the roadmap's placements.
    """
    missed = sorted((one for one in request.unheard.values() if one.missed_from), key=lambda one: -one.heard_s)
    points = np.concatenate([_GRID_OFFSETS_M[:0], *(one.position + _GRID_OFFSETS_M for one in missed[:2])])
    return [(x, y) for x, y in points[roadmap.graph.free.contains(points)].tolist()]


def _within(points: Floats, capsules: Floats, margin_m: float) -> Bools:
    """Which points (n, 2) are nearer than ``margin_m`` to any of the capsules (c, 5)."""
    return np.asarray(~find_clear(points, np.ascontiguousarray(capsules, dtype=np.float64), margin_m))
