"""The graph of *stops*: the positions at which robots may stand in one plan, with their links and travel times.

The leader builds one graph for each plan request. Posts, search, mender and ladder plan on it. The stops come in this
order:

1. the members that the leader hears, and the persons;
2. the other positions that the request names: the base station, goals, and unheard robots;
3. a fine grid round each *missed* robot, which should be heard but is not;
4. the roadmap's placements.

Positions are metres in the map frame.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping
from functools import cached_property
from typing import Final, TypeAlias

import numpy as np

from agents.belief.links.link_belief import Believed
from agents.belief.links.link_margins import AMPLE_DB, FAILING_DB
from agents.leader.drives.detours import find_detours
from agents.leader.drives.kept_links import TRIES, find_break
from agents.leader.drives.travel_time import SETS_OFF_S, drive_m, drive_s, time_drives_s
from agents.policies.request import PlanRequest
from agents.policies.roadmap import Roadmap
from planning.arrays import Bools, Floats, Ints
from planning.environment.certain_sight import pulled_inside
from planning.paths.geodesic import NO_WAY_M
from planning.placements.wider_placements import WiderPlacements
from planning.segments import find_clear
from planning.trees.relays import count_links
from protocol.messages import Point

BESIDE_BREAK_M: Final = 1.5
"""A *break* is the point at which the leash would stop a robot. A stop lies beyond the break if a path through the
break is at most this much longer than the shortest path."""

_GRID_OFFSETS_M: Final = np.array(
    [(0.35 * x, 0.35 * y) for x in range(-6, 7) for y in range(-6, 7) if 1 < x * x + y * y <= 36]
)
"""Offsets (g, 2) of the stops round a missed robot."""

Barred: TypeAlias = Mapping[str, Bools]
"""Robot → the stops (n,) to which it must not be sent."""


class StopGraph:
    """The n stops of one plan request. Each table is built when it is first needed."""

    def __init__(self, roadmap: Roadmap, request: PlanRequest) -> None:
        self.roadmap = roadmap
        self.request = request
        self._persons = [one.next_position for one in request.targets if one.position is not None]

        heard = (at for name, at in request.onset.places.items() if name not in request.unheard)
        members = dict.fromkeys([*heard, *self._persons])
        named = members | dict.fromkeys(_list_named(roadmap, request))
        own = named | dict.fromkeys(_around_missed(roadmap, request))
        self._members = slice(len(members))
        self._named = slice(len(named))
        self._grid = slice(len(named), len(own))
        self._own = slice(len(own))
        self._rows = {position: row for row, position in enumerate(own)}

        self.placements = slice(len(own), None)
        """The rows of the roadmap's placements."""
        self.positions: Floats = np.vstack([[*own], roadmap.graph.positions])
        """(n, 2): the position of each stop."""
        self._drives_s: dict[tuple[str, Point], Floats] = {}

    def __getitem__(self, row: int) -> Point:
        return self.positions.item(row, 0), self.positions.item(row, 1)

    def row_of(self, position: Point) -> int:
        """The row of the stop that is nearest to a position."""
        if position in self._rows:
            return self._rows[position]
        return int(np.square(self.positions - position).sum(axis=1).argmin())

    def rows_of(self, positions: Iterable[Point]) -> list[int]:
        """The rows of the stops that are nearest to some positions."""
        return [*map(self.row_of, positions)]

    @cached_property
    def believed(self) -> Believed:
        """The belief (m, n) about the links of the first m stops, which are those that the request names."""
        return self.request.belief.between(self._in_sight[self._named], self._in_sight)

    @cached_property
    def linked(self) -> Bools:
        """(n, n): which stops are linked, directly or over routers.

        A robot learns only at its stop whether a link holds, so a predicted link needs an ample margin. A weak link
        between two members counts, since it delivers.
        """
        request = self.request
        links = request.links
        stops = self._in_sight
        members = self._members

        direct = np.empty((len(stops), len(stops)), np.bool_)
        direct[self.placements, self.placements] = self.roadmap.link_placements(links.without_routers)
        direct[self._grid, self._own] = links.between(stops[self._grid], stops[self._own])
        direct[self._grid, self.placements] = self.roadmap.link_memory.reaching(
            links.without_routers, stops[self._grid]
        )
        direct[:, self._grid] = direct[self._grid].T
        direct[self._named] = self.believed.sure_db >= AMPLE_DB
        direct[:, self._named] = direct[self._named].T
        direct[members, members] |= self.believed.sure_db[members, members] >= FAILING_DB

        if links.radio is not None and self.roadmap.team.base in request.unheard:  # silence overrules the model
            base = self.row_of(self.roadmap.team.base_position)
            direct[members, base] = False
            direct[base, members] = False
        return links.add_routers(request.belief.drop_failed(direct, stops), stops, stops)

    def count_relays(self, is_joined: Bools) -> Ints:
        """The fewest relays (n,) between each stop and a chain that is linked with the stops ``is_joined`` (n,).

        The count is -1 where no relays suffice.
        """
        return count_links(self.linked, is_joined)

    def drives_s(self, robot: str, position: Point) -> Floats:
        """A robot's travel time (n,) from its stop to each stop; inf where it cannot go, or must not stand.

        The result is cached, so do not modify it.
        """
        if (robot, position) in self._drives_s:
            return self._drives_s[robot, position]

        clear_m = self.roadmap.fleet[robot].clear_radius_m
        is_reserved = find_near(self.positions, np.reshape(self.request.blocked, (-1, 5)), clear_m)
        drives_s = np.where(is_reserved | self._is_occupied, math.inf, self._time_s(robot, position))
        drives_s[self.row_of(position)] = 0.0
        drives_s[self.roadmap.mouths.contain(self.positions)] = math.inf

        self._drives_s[robot, position] = drives_s
        return drives_s

    def drive_m(self, robot: str, goal: Point) -> float:
        """The length of a robot's path to any position; inf if it has none."""
        return drive_m(self.roadmap.fleet[robot], self.request.onset.places[robot], goal, self.request.blocked)

    def drive_s(self, robot: str, goal: Point) -> float:
        """A robot's travel time to any position; inf if it cannot get there."""
        return drive_s(self.roadmap.fleet[robot], self.request.onset.places[robot], goal, self.request.blocked)

    def distances_m(self, start: Point) -> Floats:
        """The length (n,) of the smallest robot's path from a position to each stop, whatever is blocked."""
        graph = self.roadmap.graph
        own = np.array([graph.geodesics.nearest(one) for one in self.positions[self._own]])
        free = graph.geodesics.nearest(start)
        return np.minimum(np.append(graph.geodesics.lengths(free, own), graph.distances_from(free)), NO_WAY_M)

    def avoid_breaks(
        self,
        robots: Mapping[str, Point],
        choose: Callable[[Barred], dict[str, Point] | None],
        permitted: Collection[Point] = (),
        *,
        bars_all: bool = False,
    ) -> dict[str, Point] | None:
        """The goals of some robots, chosen so that the leash stops none of them; None if a few tries find none.

        After each try, the stops beyond the break are barred for the robot that the leash would stop. If that robot is
        needed as a relay, another may still go there.

        Args:
            robots: the robots that may get goals, and their positions.
            choose: returns the best goals that are not barred, or None if there are none.
            permitted: stops that are never barred. Goals that are all among them are not tested.
            bars_all: whether they are barred for the other robots too, unless only a tie stops that robot.
        """
        barred = {name: np.zeros(len(self.positions), np.bool_) for name in robots}
        for _ in range(TRIES):
            goals = choose(barred)
            if goals is None or {*goals.values()} <= {*permitted}:
                return goals
            if (found := find_break(self.roadmap, self.request, goals)) is None:
                return goals

            for name in robots if bars_all and not found.is_tied else [found.robot]:
                barred[name] |= self._find_beyond(name, robots[name], found.beyond)
                barred[name][self.rows_of(permitted)] = False
        return None

    def _find_beyond(self, robot: str, position: Point, point: Point) -> Bools:
        """The stops (n,) that a robot at a position reaches by way of a point."""
        direct_s = self._time_s(robot, position)
        onward_s = self._time_s(robot, point)
        by_point_s = onward_s[self.row_of(position)] + onward_s - SETS_OFF_S
        beside_s = BESIDE_BREAK_M / self.roadmap.fleet[robot].speed_m_s
        return np.asarray((direct_s > 0.0) & (by_point_s <= direct_s + beside_s))

    @cached_property
    def _in_sight(self) -> Floats:
        """(n, 2): the stops, each moved into the map on which links are planned."""
        own = pulled_inside(self.request.links.sight, self.positions[self._own])
        return np.vstack([own, self.positions[self.placements]])

    @cached_property
    def _is_occupied(self) -> Bools:
        """(n,): the stops of the persons, and those where a lost robot may be, or to which a robot is sent."""
        request = self.request
        segments = [(*goal, *goal, 0.0) for goal in request.sent.values()]
        for path in request.lost.values():
            segments += [(*start, *end, 0.0) for start, end in zip(path, [*path[1:], path[-1]], strict=True)]

        is_occupied = find_near(self.positions, np.reshape(segments, (-1, 5)), self.roadmap.apart_m)
        is_occupied[self.rows_of(self._persons)] = True
        return is_occupied

    def _time_s(self, robot: str, start: Point) -> Floats:
        """A robot's travel time (n,) from any position to each stop; inf where it does not fit, or has no path."""
        kind = self.roadmap.fleet[robot]
        geodesics = kind.graph.geodesics
        x, y = geodesics.nearest(start).tolist()
        own = np.array([geodesics.nearest(one) for one in self.positions[self._own]])

        if (detours := find_detours(kind, self.request.blocked)) is None:
            lengths_m = np.append(geodesics.lengths((x, y), own), kind.graph.distances_from((x, y)))
        else:
            lengths_m = np.append(detours.lengths_m((x, y), own), detours.to_placements_m((x, y)))

        fits = lengths_m < NO_WAY_M
        fits[self._own] &= np.hypot(*(own - self._in_sight[self._own]).T) < kind.clear_radius_m
        if isinstance(kind.graph, WiderPlacements):
            fits[self.placements] &= kind.graph.alike
        return time_drives_s(kind, start, self.positions, np.where(fits, lengths_m, math.inf))


def find_near(points: Floats, capsules: Floats, margin_m: float) -> Bools:
    """Which points (n, 2) are nearer than ``margin_m`` to any of the capsules (c, 5)."""
    return np.asarray(~find_clear(points, np.ascontiguousarray(capsules, dtype=np.float64), margin_m))


def _list_named(roadmap: Roadmap, request: PlanRequest) -> list[Point]:
    """The positions of all members, and the goals and posts that they have been given."""
    unheard = request.unheard.values()
    return [
        roadmap.team.base_position,
        *request.onset.places.values(),
        *(one.goal for one in request.tasks if not one.escorts),
        *(one.position for one in (request.previous.placements if request.previous else ())),
        *(at for posts, _ in request.memory.closing.values() for at in posts.values()),
        *(one.post for one in unheard if one.post),
        *(one.position for one in unheard),
    ]


def _around_missed(roadmap: Roadmap, request: PlanRequest) -> list[Point]:
    """A fine grid of stops round the two missed robots that were heard last.

    The links that those robots had may exist at none of the roadmap's placements.
    """
    missed = sorted((one for one in request.unheard.values() if one.missed_from), key=lambda one: -one.heard_s)
    points = np.concatenate([_GRID_OFFSETS_M[:0], *(one.position + _GRID_OFFSETS_M for one in missed[:2])])
    return [(x, y) for x, y in points[roadmap.graph.free.contains(points)].tolist()]
