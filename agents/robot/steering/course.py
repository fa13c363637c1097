"""Keeps a robot's *course*: its route to the goal, and the grids on which the costs of its rollouts are computed.

The grids cover a square *window* around the robot (:mod:`planning.steering.window`). One grid has the clearances from
obstacles, and the other has the *ways*: the remaining path length to the goal. A *silent* robot is a teammate that does
not answer its leader, and whose reserved area stays closed.
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from itertools import pairwise
from typing import Final, NamedTuple

import numpy as np

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.lanes import keep_to_lanes, leave_wall
from agents.robot.steering.snapshot import Snapshot
from agents.robot.steering.stairs import LocalPath, localise, nearest_goal
from planning.arrays import Floats
from planning.guard.limits import door_margin
from planning.paths.carving import carve
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import head, length, space_evenly, walk
from planning.segments import find_clear, gaps_to_capsules
from planning.steering.narrows import measure_slimmer_m
from planning.steering.rollouts import STEP_S, STEPS
from planning.steering.routes import KNOT_M, Room, find_least_clearance, pace_route, relax_band, sample_within
from planning.steering.window import Grid, centre_route, draw_capsules, measure_clearances, measure_ways
from protocol.messages import Point

CELL_M: Final = 0.06
"""Spacing of the grid of clearances."""

WAY_CELL_M: Final = 0.15
"""Greatest spacing of the grid of remaining path lengths."""

ROUTE_SPACING_M: Final = 0.08
"""Spacing of the points of the route."""

POINTS_AHEAD = 40
"""This many points at the start of the route are checked for a narrow passage."""

NEAREST_POINTS = 16
""":attr:`Course.narrowest_m` is computed from this many points at the start of the route."""

SHIFT_M: Final = 0.7
"""The window is centred on the robot again when the robot is this far from its middle."""

ROOM_M: Final = 0.15
"""Where there is room, the route keeps this much more clearance than the shortest path does."""

DETOUR_M: Final = 5.0
"""A path that is this much longer than the shortest path leads through other doors or corridors."""

LOOKS_M: Final = 1.5
"""Distance at which a robot stops before a silent robot's reserved area. The robot then has room to turn."""

SAME_GOAL_M: Final = 0.1
"""The route is computed again when the goal has moved farther than this."""

KEPT_S: Final = 1.0
"""Longest time for which a route and its grid of remaining path lengths are kept."""


class Course(NamedTuple):
    """A robot's route to its goal, and the grids on which the costs of its rollouts are computed.

    Positions are metres in the map frame.
    """

    path: Floats
    """(m, 2): the shortest path from where the robot was to the goal."""
    length_m: float
    """The length of that path."""
    route: Floats
    """(r, 2): evenly spaced points of the path within the window, moved away from the walls, with round bends."""
    inwards: Floats
    """(r, 2): where the route keeps to a lane, the unit vector from the lane to the middle; elsewhere zero."""
    paces_m_s: Floats
    """(r,): the greatest speed at each point of the route."""
    clearances: Grid
    """The distance to the nearest obstacle, in metres."""
    ways: Grid
    """The remaining path length to the goal, in metres."""
    room: Room
    """The clearance that the robot needs. The guard allows a smaller margin in a door that the scanner has measured. If
    a door is ahead, this smaller margin is assumed."""
    narrowest_m: float
    """The least clearance of a robot that follows the first part of the route."""
    waits_for: str | None = None
    """The person on a flight of stairs, if the route ends in front of that flight."""
    leaves_wall: bool = False
    """Whether the route only leads ahead to where the robot can turn round."""


class CourseKeeper:
    """Keeps one robot's course, and recomputes the parts whose inputs have changed.

    Args:
        body: the robot's body.
    """

    def __init__(self, body: SteeredBody) -> None:
        self._body = body
        self._half_m = max(body.top_m_s * STEPS * STEP_S, 1.5) + SHIFT_M + 0.3
        self._middle: Point = (math.inf, math.inf)
        self._drawn: tuple[Floats, ...] = ()
        """The arrays of obstacles from which the clearances were measured."""
        self._from_walls: Floats = np.empty((0, 0))
        """The clearances from the walls alone, which change far less often than the other obstacles."""
        self._most_m = body.clear_m + 2.0 * ROOM_M
        """The greatest clearance that makes a difference."""
        self._course: Course | None = None
        self._goal = self._middle
        self._made_s = -math.inf
        self._barred: Mapping[int, str] = {}

    def update(self, snapshot: Snapshot, goal: Point, obstacles: Floats) -> Course:
        """The course to a goal. ``obstacles`` (o, 5) are discs around standing robots and persons."""
        course = self._course
        position = snapshot.position
        drawn = snapshot.scene.walls, snapshot.scene.barriers, snapshot.silent, snapshot.things

        # Move the window with the robot, and measure the clearances again if the window or an obstacle has changed.
        if course is None or math.dist(position, self._middle) > SHIFT_M or drawn[0] is not self._drawn[0]:
            self._move_window(position, snapshot.scene.walls)
            course = None
        if course is None or any(one is not known for one, known in zip(drawn, self._drawn, strict=True)):
            self._drawn = drawn
            clearances = self._measure(*drawn[1:])
        else:
            clearances = course.clearances

        barred = {} if snapshot.stairs is None else snapshot.stairs.barred
        # New clearances make the route expire sooner.
        has_same_clearances = course is not None and clearances is course.clearances
        has_expired = snapshot.time_s > self._made_s + (KEPT_S if has_same_clearances else 0.3 * KEPT_S)
        if course is None or math.dist(goal, self._goal) > SAME_GOAL_M or barred != self._barred or has_expired:
            self._goal = goal
            self._made_s = snapshot.time_s
            self._barred = barred
            course = self._plot(snapshot, *self._find_path(snapshot, goal), clearances, obstacles)

        self._course = course if course.clearances is clearances else course._replace(clearances=clearances)
        return self._course

    def _move_window(self, middle: Point, walls: Floats) -> None:
        """Centre the window on a position, and measure the clearances from the capsules ``walls`` (w, 5)."""
        self._middle = middle
        nodes = int(2 * self._half_m / CELL_M)
        self._from_walls = measure_clearances(walls, *self._corner, CELL_M, nodes, self._most_m)

    @property
    def _corner(self) -> Point:
        """The position of the window's first node."""
        return self._middle[0] - self._half_m, self._middle[1] - self._half_m

    def _measure(self, *obstacles: Floats) -> Grid:
        """The grid of clearances from the walls, and from more arrays of capsules (o, 5)."""
        clearances = self._from_walls.copy(), *self._corner, CELL_M
        draw_capsules(*clearances, np.concatenate(obstacles), self._most_m)
        return clearances

    def _find_path(self, snapshot: Snapshot, goal: Point) -> tuple[Floats, LocalPath]:
        """The shortest path to the goal, and its part on the robot's storey or flight of stairs."""
        if snapshot.way_out is not None:
            return snapshot.way_out, LocalPath(snapshot.way_out)

        routes = snapshot.floor.routes
        position = snapshot.position
        stairs = snapshot.stairs
        if stairs is None:
            path = self._avoid_silent(snapshot, _shortest(routes, position, goal), goal)
            return path, self._end_before_silent(snapshot, LocalPath(path))

        path = _shortest(routes, position, nearest_goal(routes, stairs, position, goal))
        local = localise(path, routes, stairs)
        x, y = local.points[-1].tolist()
        local = local._replace(points=self._avoid_silent(snapshot, local.points, (x, y)))
        return path, self._end_before_silent(snapshot, local)

    def _end_before_silent(self, snapshot: Snapshot, local: LocalPath) -> LocalPath:
        """Cut a path off before the reserved area of a silent robot, if it leads through one.

        On a route that is blocked, no rollout would make progress.
        """
        if snapshot.wrecks is None or not _is_barred(local.points, snapshot.silent, self._body.box.side_m):
            return local

        length_m = length(local.points)
        along_m = np.arange(0.0, length_m, ROUTE_SPACING_M)
        is_clear = find_clear(walk(local.points, along_m), snapshot.silent, self._body.box.side_m)
        if is_clear.all() or not is_clear[0]:
            return local

        free_m = max(along_m.item(is_clear.argmin()) - LOOKS_M, ROUTE_SPACING_M)
        return local._replace(points=head(local.points, free_m), rest_m=local.rest_m + length_m - free_m)

    def _avoid_silent(self, snapshot: Snapshot, path: Floats, goal: Point) -> Floats:
        """Replace a path that silent robots block by a path round them, if there is one.

        A robot takes a long detour only where its leader expects one. Otherwise it drives up to the silent robot, and
        looks with its scanner. It also tries each gap beside a wreck that its leader counts on.
        """
        around = self._go_round(snapshot, snapshot.silent, path, goal)
        if snapshot.wrecks is None:
            return around

        falls_short = around is path or math.dist(around[-1], path[-1]) > ROUTE_SPACING_M
        if (falls_short and len(snapshot.wrecks)) or length(around) > length(path) + DETOUR_M:
            return self._go_round(snapshot, snapshot.wrecks, path, goal)
        return around

    def _go_round(self, snapshot: Snapshot, capsules: Floats, path: Floats, goal: Point) -> Floats:
        """A path round the capsules (c, 5). Returns ``path`` itself if it is free, or if there is no other path."""
        routes = snapshot.floor.routes
        clear_m = self._body.clear_m
        if _is_barred(path, capsules, clear_m):
            discs = [(one[:4].reshape(2, 2), float(one[4])) for one in capsules]
            around = _shortest(carve(routes, discs, clear_m, path[:1]), snapshot.position, goal)
            # Judge the end by the remaining path length: if the goal is cut off, the end may be behind a wall.
            if length(_shortest(routes, around[-1], path[-1])) < 4.0 * clear_m + capsules[:, 4].max():
                return around
        return path

    def _plot(self, snapshot: Snapshot, whole: Floats, local: LocalPath, clearances: Grid, obstacles: Floats) -> Course:
        """Build the course along ``local``, which is the first part of the path ``whole``."""
        body = self._body
        clear_m = body.clear_m
        if (leaving := leave_wall(local.points, snapshot, body)) is not None:
            local = LocalPath(leaving, local.rest_m + length(local.points), local.waits_for)
        path = local.points

        length_m = length(path)
        route, sampled_m = sample_within(path, length_m, ROUTE_SPACING_M, *self._middle, self._half_m)
        rest_m = local.rest_m + length_m - sampled_m
        if leaving is None:
            route = centre_route(route, clearances, clear_m + ROOM_M)
            route = _round_off(route, clearances, body)

        # Find the speeds that the route allows. A lane is near its wall, but it is no door.
        is_tight = find_least_clearance(clearances, route, POINTS_AHEAD) < clear_m
        room = room_of(body, is_at_door=is_tight and leaving is None)
        if body.takes == "steps":
            paces_m_s = np.full(len(route), body.top_m_s)
        else:
            paces_m_s = pace_route(route, clearances, body.dynamics, room)

        # Keep to the lanes. A goal in a narrow corridor moves onto its lane too.
        inwards = np.zeros(route.shape)
        if leaving is None:
            route, inwards = keep_to_lanes(route, snapshot, body, obstacles)
        if rest_m < ROUTE_SPACING_M and np.count_nonzero(inwards[-1]):
            whole = np.vstack([whole[:-1], snapshot.floor.routes.nearest(route[-1])])

        cell_m = min(WAY_CELL_M, body.door_m)
        ways = measure_ways(clearances, cell_m, route, rest_m, clear_m, obstacles), *clearances[1:3], cell_m
        least_m = find_least_clearance(clearances, route, NEAREST_POINTS)
        return Course(
            path=whole,
            length_m=length(whole),
            route=route,
            inwards=inwards,
            paces_m_s=paces_m_s,
            clearances=clearances,
            ways=ways,
            room=room,
            narrowest_m=max(least_m + measure_slimmer_m(body), body.door_m),
            waits_for=local.waits_for,
            leaves_wall=leaving is not None,
        )


def _round_off(route: Floats, clearances: Grid, body: SteeredBody) -> Floats:
    """A route (r, 2) with round bends, for a robot on wheels."""
    if body.takes == "steps":
        return route
    wanted_m = body.box.side_m + (body.clear_m - body.radius_m) + ROOM_M
    band = relax_band(space_evenly(route, KNOT_M), clearances, wanted_m, body.box.side_m)
    return space_evenly(band, ROUTE_SPACING_M)


def room_of(body: SteeredBody, *, is_at_door: bool) -> Room:
    """The clearance from walls that the guard requires of a body. It is smaller for a slow body in a door."""
    return Room(body.box, door_margin(body, body.wall_m, (body.wall_m - body.door_m) * is_at_door))


def _is_barred(path: Floats, capsules: Floats, clear_m: float) -> bool:
    """Whether a path (m, 2) comes nearer than ``clear_m`` to any of the capsules (c, 5)."""
    pieces = pairwise(path.tolist() if len(capsules) else ())
    return any(min(gaps_to_capsules(a, b, c, d, capsules).tolist()) < clear_m for (a, b), (c, d) in pieces)


def _shortest(routes: GeodesicMap, start: Point | Floats, goal: Point | Floats) -> Floats:
    return routes.path(routes.nearest_point(start), routes.nearest_point(goal))
