"""Who sees whom, what is in sight, and how far is it: microseconds a query, beside a scan of all walls.

Targets are what TriVis (C++) took for the same points on a machine with two x86-64 cores, and, for single calls
from Python, a few times as much; these hold for maps of up to 650 vertices. A path is compared with what TriVis and the
scan take for its length alone.
"""

from __future__ import annotations

import itertools
import math
import time
from collections.abc import Callable, Iterator
from functools import partial

import numpy as np
import shapely

import maps
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.line_of_sight import segments_are_visible
from planning.environment.triangulation import Triangulation
from planning.environment.visible_region import find_ring, visible_region
from planning.kernel import kernel
from planning.paths.corner_paths import CornerPaths
from planning.paths.geodesic import GeodesicMap, find_bends, find_path
from tests.benchmarks.timing import Case, Work
from tests.places import SHARED
from tests.planning.environment import sight_by_walls
from tests.planning.environment.region_by_walls import region_by_walls
from tests.planning.paths.geodesics_by_walls import GeodesicsByWalls
from tests.planning.polygons import free_points

QUERIES = 1000

FLOOR = SHARED / "maps" / "floors" / "floor15.json"
"""No part of the project."""

MOST_FOR_REFERENCE = 2000
"""Vertices of the largest map for which the reference prepares its paths: it would take minutes."""


def cases() -> Iterator[Case]:
    """Name, target in seconds, what to time, and what to compare it with."""
    office = Environment.load(maps.path("office"))
    floors = [
        ("office", office, (0.19, 0.92, 2.0)),
        ("l457", Environment.load(maps.path("l457")), (0.19, 1.4, 3.2)),
        ("six offices", join_offices(office), (0.24, 1.4, 3.4)),
        ("space of robots in the office", office.inflated(0.2), (0.35, 2.6, 12.6)),
        ("hall of 784 pillars", hall_of_pillars(28), (0.87, 44.0, 510.0)),
    ]
    if FLOOR.exists():
        floors.insert(1, ("another office floor", Environment.load(FLOOR), (0.20, 1.2, 2.5)))
    for name, environment, targets_us in floors:
        yield from _cases_of(f"{name}, {len(environment.vertices)} vertices", environment, targets_us)
    for rows in (28, 70):  # a tenth of what it took to compare all pairs of the 3,140 walls, and no more for each
        hall = hall_of_pillars(rows)
        count = len(hall.vertices)
        yield f"Environment() of {count} vertices", 12e-6 * count, partial(Environment, hall.outer, hall.holes)


def join_offices(office: Environment, rows: int = 3) -> Environment:
    """Two offices side by side, and several such rows, joined by doors: a large floor."""
    parts = []
    for x, y in itertools.product((0.0, 37.8), 22.2 * np.arange(rows)):
        parts.append(shapely.affinity.translate(office.polygon, x, y))
        parts.append(shapely.box(35.9, y + 9.7, 36.3, y + 10.6))
        if y > 0.0:
            parts += [shapely.box(x + door, y - 0.3, x + door + 0.9, y + 0.1) for door in (3.0, 20.0)]
    floor = shapely.union_all(parts)
    return Environment(floor.exterior.coords, [hole.coords for hole in floor.interiors], "offices")


def hall_of_pillars(rows: int) -> Environment:
    """Square pillars of 1 m, every 3 m."""
    low = 3.0 * np.argwhere(np.ones((rows, rows))) + 1.0
    side = 3.0 * rows
    square = np.array([(0, 0), (1, 0), (1, 1), (0, 1)])
    return Environment([(0, 0), (side, 0), (side, side), (0, side)], list(low[:, None] + square), "hall")


def _cases_of(name: str, environment: Environment, targets_us: tuple[float, float, float]) -> Iterator[Case]:
    points = free_points(environment, 2 * QUERIES, np.random.default_rng(1))
    p = points[:QUERIES].copy()
    q = points[QUERIES:].copy()
    triangles = environment.triangles
    walls = (environment.walls, environment.tolerance_m)
    geodesics = GeodesicMap(environment)
    sight_s, region_s, length_s = (1e-6 * target for target in targets_us)
    pairs = list(zip(map(tuple, p.tolist()), map(tuple, q.tolist()), strict=True))
    few = pairs[: max(3, 20_000 // len(environment.vertices))]
    floor = shapely.Polygon(environment.outer, environment.holes)
    segments = shapely.linestrings(np.stack([p, q], axis=1))
    shapely.prepare(floor)

    yield (
        f"sight, {name}",
        sight_s,
        _each(len(p), partial(segments_are_visible, p, q, triangles)),
        "by walls",
        _each(len(p), partial(sight_by_walls.segments_are_visible, p, q, *walls)),
        "shapely, prepared",
        _each(len(p), partial(shapely.covers, floor, segments)),
    )
    yield (
        f"region in sight, {name}",
        region_s,
        _each(len(p), partial(_find_regions, p, triangles)),
        "by walls",
        _each(len(few), lambda: [region_by_walls(environment, here) for here, _ in few]),
    )
    references: list[object] = []
    if len(environment.vertices) <= MOST_FOR_REFERENCE:
        by_walls = GeodesicsByWalls(environment)
        references = ["by walls", _each(len(few), lambda: [by_walls.length(*map(np.array, pair)) for pair in few])]
    lengths = _each(len(p), partial(_add_lengths, p, q, triangles, geodesics.paths))
    yield f"length, {name}", length_s, lengths, *references
    paths = _each(len(p), partial(_count_waypoints, p, q, triangles, geodesics.paths))
    yield f"path, {name}", length_s, paths, *references
    for what, target_s, call in (
        ("sight", 2.5e-6, environment.line_of_sight),
        ("length", 7e-6, geodesics.length),
        ("path", 12e-6, geodesics.path),
        ("region", 12e-6, lambda here, _: visible_region(environment, here)),
    ):
        yield f"{what} from Python, {name}", target_s, _each(len(pairs), partial(_call_all, call, pairs))


def _each(number: int, work: Work) -> Callable[[], float]:
    """The same work, timed for one of ``number`` queries: the least time within 20 ms, as the machine is shared."""

    def run() -> float:
        least = math.inf
        start = time.perf_counter()
        while (begin := time.perf_counter()) < start + 0.02 or least == math.inf:
            work()
            least = min(least, time.perf_counter() - begin)
        return least / number

    return run


def _call_all(call: Callable[..., object], pairs: list[tuple[object, object]]) -> None:
    for p, q in pairs:
        call(p, q)


@kernel
def _find_regions(places: Floats, triangles: Triangulation) -> int:
    total = 0
    for i in range(len(places)):
        total += len(find_ring(places[i, 0], places[i, 1], triangles)[0])
    return total


@kernel
def _add_lengths(p: Floats, q: Floats, triangles: Triangulation, paths: CornerPaths) -> float:
    total = 0.0
    for i in range(len(p)):
        total += find_bends(p[i, 0], p[i, 1], q[i, 0], q[i, 1], triangles, paths)[0]
    return total


@kernel
def _count_waypoints(p: Floats, q: Floats, triangles: Triangulation, paths: CornerPaths) -> int:
    total = 0
    for i in range(len(p)):
        total += len(find_path(p[i, 0], p[i, 1], q[i, 0], q[i, 1], triangles, paths))
    return total
