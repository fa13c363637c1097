"""The stops among which a gap is closed, their links, and how long each robot needs to each."""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Final, NamedTuple

import numpy as np
from scipy.spatial.distance import cdist

from agents.policies.detours import find_detours
from agents.policies.kept_links import TRIES, find_break
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from agents.team.link_margins import AMPLE_DB, FAILING_DB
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
"""What a robot loses by setting off."""

HELD_UP_S: Final = 10.0
"""A robot that does not get on counts as so much slower, so that another takes its post."""

RELAY_S2 = 1.0
DOOR_S2 = 9.0
"""One more robot in a chain costs so many square seconds, and a post in a wide door so many more."""

LOSES_S2: Final = 25.0
"""A lone closer's post costs so many square seconds if the person has to walk back to reach it."""

DOUBT_S_DB: Final = 1.0
"""Each decibel of doubt about the link across the gap counts as so long a drive. A closer stops as soon as its route is
good, so a surer post in the same direction costs nothing, while a link that fails costs a second drive."""

BESIDE_S: Final = SETS_OFF_S + 1.0
"""A stop lies beyond a break if the path over the break takes at most so much longer than the shortest."""

AT_POST_M: Final = 0.3
"""A robot that is so near to its post has taken it."""

KEPT: Final = 0.85
"""The post that a robot already has counts as this share of its distance, so that it does not waver."""

LACKING_S2 = 1e6
SHORT_S2_M = 1e3
"""A chain that does not reach its end pays so much for each link that it lacks, and for each metre."""

_AROUND: Final = np.array([(0.35 * x, 0.35 * y) for x in range(-6, 7) for y in range(-6, 7) if 1 < x * x + y * y <= 36])
"""Metres."""


class GapChain(NamedTuple):
    """Some robots at their posts. Positions are metres in the map frame."""

    posts: dict[str, Point]
    """From the beginning of the chain to its end."""
    drives_s: dict[str, float]
    """How long each of those needs that have to move."""
    end: Point
    """The position that it is to reach."""
    is_whole: bool

    @property
    def takes_s(self) -> float:
        """How long it is until all robots are at their posts."""
        return max(self.drives_s.values(), default=0.0)


class GapStops:
    """The n stops of one plan: the positions of some members, then the placements.

    Args:
        roadmap: the tables of the map.
        request: has the belief about links, and the ground that is blocked.
        heard: the positions of this part's members, metres. A weak link between them counts, since it carries.
        others: all further positions that may become a stop or an end.
    """

    def __init__(self, roadmap: Roadmap, request: PlanRequest, heard: Sequence[Point], others: Sequence[Point]) -> None:
        self._roadmap = roadmap
        self._request = request
        graph = roadmap.graph
        links = request.links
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
        # A closer learns only at its post whether its link holds, so it keeps the whole reserve.
        believed = request.belief.between(own[:known], stops)
        direct[:known], direct[known:count] = believed.sure_db >= AMPLE_DB, links.between(own[known:], stops)
        direct[:, :known], direct[count:, known:count] = direct[:known].T, direct[known:count, count:].T
        self._doubts_db = np.where(direct[:known], believed.doubts_db, math.inf)
        self._carries = believed.sure_db[:, :known] >= FAILING_DB
        direct[:members, :members] |= self._carries[:members, :members]
        if links.radio is not None and roadmap.team.base in request.unheard:  # whatever the model says
            base = self._rows[roadmap.team.base_position]
            direct[:members, base] = direct[base, :members] = False
        self._linked = links.add_routers(request.belief.drop_failed(direct, stops), stops, stops)
        self._stops = stops
        doors = find_doors(request.world.likely).gaps(roadmap.apart_m)
        self._door_s2 = DOOR_S2 * _within(stops, doors, 0.0)
        self._drives_s = cache_method(self._find_drives_s, None)

    def joined(self, first: Point, others: Mapping[str, Point]) -> list[str]:
        """Those of some members that are joined to a position over each other, if weak links count too."""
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
        """The quickest chain from any of some positions to any of some others; None if no links join these.

        If the robots are too few, the chain reaches as far as they can. ``kept`` has the posts that they had so far,
        and ``within_m`` is the greatest length of the last link.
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
                costs[row, self._rows[kept[name]]] *= KEPT**2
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
        """The first chain of a search that the leash would permit; if there is none, the first of all.

        Between two searches, the stops beyond the break get an infinite cost in the robot's row of ``costs`` (k, n).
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
        """An earlier chain, with the times that robots at some positions still need; None if its links are gone."""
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
        """The stop that a robot reaches first among those with a link to any of some positions; None if none.

        The robot drives a little farther for a stop that also has a link to one of the ``persons``.
        """
        discs = np.array([(*one, *one, self._roadmap.apart_m) for one in taken]).reshape(-1, 5)
        is_fit = self._linked_with(ends, within_m) & ~_within(self._stops, discs, 0.0)
        costs = np.square(self._drives_s(robot, position)) + self._door_s2 + self._price_doubt(ends)
        costs += LOSES_S2 * ~self._linked_with(persons)
        costs[~is_fit] = math.inf
        return self._places[int(costs.argmin())] if costs.min() < math.inf else None

    def _price_doubt(self, ends: Sequence[Point]) -> Floats:
        """The square seconds (n,) that each stop costs for the doubt of its direct link to any of some positions."""
        rows = [row for one in ends if (row := self._rows[one]) < len(self._doubts_db)]
        doubts_db = np.nan_to_num(self._doubts_db[rows].min(axis=0, initial=math.inf), posinf=0.0)
        return np.asarray(np.square(DOUBT_S_DB * doubts_db))

    def _linked_with(self, places: Sequence[Point], within_m: float = math.inf) -> Bools:
        rows = [self._rows[one] for one in places]
        return np.asarray((self._linked[rows] & (cdist(self._stops[rows], self._stops) < within_m)).any(axis=0))

    def nearest(self, place: Point, others: Sequence[Point]) -> Point:
        """That of some positions to which the shortest path leads from another."""
        geodesics = self._roadmap.graph.geodesics
        return min(others, key=lambda one: geodesics.length(geodesics.nearest(place), geodesics.nearest(one)))

    def _distances_m(self, places: Sequence[Point]) -> Floats:
        """How far each stop (n,) is from the nearest of some positions, for the smallest robot."""
        graph = self._roadmap.graph
        own = np.array([graph.geodesics.nearest(one) for one in self._own])
        starts = (graph.geodesics.nearest(one) for one in places)
        lengths_m = [np.append(graph.geodesics.lengths(one, own), graph.distances_from(one)) for one in starts]
        return np.asarray(np.minimum(np.min(lengths_m, axis=0), 1e3))

    def _find_drives_s(self, robot: str, position: Point) -> Floats:
        """How long a robot needs to each stop (n,); inf where it cannot stand, or cannot go."""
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
        if (building := kind.graph.free.building) is not None and building.flights:
            rises_m = np.abs(building.elevations_m(self._stops) - building.elevations_m([position])[0])
            lengths_m += kind.stretch * building.run_per_rise * rises_m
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
    """A fine grid around the latest robots that are missed. No placement may have the links that they had."""
    missed = sorted((one for one in request.unheard.values() if one.missed_from), key=lambda one: -one.heard_s)
    points = np.concatenate([_AROUND[:0], *(one.position + _AROUND for one in missed[:2])])
    return [(x, y) for x, y in points[roadmap.graph.free.contains(points)].tolist()]


def _within(points: Floats, capsules: Floats, margin_m: float) -> Bools:
    """Which points (n, 2) are nearer to some capsules (c, 5) than a margin."""
    return np.asarray(~find_clear(points, np.ascontiguousarray(capsules, dtype=np.float64), margin_m))
