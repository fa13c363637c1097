"""How far robots have to drive when others that no longer move block a door or a passage.

The map keeps such a passage, because there are teammates on both sides of it. Only the lengths of paths change.
"""

from __future__ import annotations

import math
from functools import lru_cache
from typing import Final, TypeAlias

import numpy as np
import shapely

from agents.policies.fleet import RobotKind
from planning.arrays import Floats, Ints
from planning.environment.polygon_validation import InvalidEnvironment
from planning.method_cache import cache_method
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from planning.placements.placement_graph import PlacementGraph
from planning.world.corrected_floor import floor_like
from protocol.messages import Capsule, Point

Blocked: TypeAlias = tuple[Capsule, ...]
"""The ground of the robots that do not move; metres, map frame."""

KEPT_POINTS: Final = 1024

INSIDE_M: Final = 0.02


@lru_cache(maxsize=8)
def find_detours(kind: RobotKind, blocked: Blocked) -> Detours | None:
    """The paths of one kind of robot past some ground; None if that closes no passage."""
    if not blocked:
        return None
    grown = (
        shapely.buffer(shapely.LineString([one[:2], one[2:4]]), one[4] + kind.clear_radius_m, quad_segs=4)
        for one in blocked
    )
    free = kind.graph.free.polygon
    shapes = shapely.get_parts(shapely.union_all([*grown])).tolist()
    # An obstacle closes a passage if the floor touches it on separate sides.
    closing = [one for one in shapes if shapely.get_num_geometries(shapely.line_merge(one.boundary & free)) > 1]
    return Detours(kind.graph, shapely.union_all(closing)) if closing else None


def find_path(kind: RobotKind, start: Point, goal: Point, blocked: Blocked) -> Floats:
    """The path (m, 2) that a robot takes between the free points nearest to two positions.

    It leads round the blocked passages if it can, and else up to them. It is only the start if the floor has no path.
    """
    geodesics = kind.graph.geodesics
    if not geodesics.joins(start, goal):
        return np.array([start])

    detours = find_detours(kind, blocked)
    if detours is not None and detours.length_m(start, goal) < math.inf:
        geodesics = detours.paths_from(start)
    return geodesics.path(geodesics.nearest(start), geodesics.nearest(goal))


class Detours:
    """Shortest paths in what some obstacles leave of a graph's free space. Positions are metres in the map frame.

    Args:
        graph: N placements.
        closed: where no robot's centre can be.
    """

    def __init__(self, graph: PlacementGraph, closed: shapely.Geometry) -> None:
        self._graph = graph
        self._left = shapely.difference(graph.free.polygon, closed)
        self._inside = shapely.buffer(self._left, -INSIDE_M, join_style="mitre")
        self._parts: list[tuple[GeodesicTable, Ints]] = []
        """For each part of the floor that was asked for, the paths to its placements, and the rows of these."""
        self.to_placements_m = cache_method(self._to_placements_m, KEPT_POINTS)
        """The lengths (N,) from a position to the placements; inf where no path leads. Read only."""

    def lengths_m(self, start: Point, ends: Floats) -> Floats:
        """The lengths (n,) from a position to some others (n, 2); inf where no path leads."""
        lengths_m = np.full(len(ends), math.inf)
        if (found := self._part_at(start)) is not None:
            geodesics = found[0].geodesics
            rows = np.flatnonzero(geodesics.environment.contains(ends))
            lengths_m[rows] = geodesics.lengths(geodesics.nearest(start), ends[rows])
        return lengths_m

    def length_m(self, start: Point, end: Point) -> float:
        """The length from one position to the free point nearest to another; inf if no path leads there."""
        return float(self.lengths_m(start, np.array([self._pull_inside(end)]))[0])

    def paths_from(self, start: Point) -> GeodesicMap:
        """The shortest paths in the part of the floor that has a position."""
        return self._graph.geodesics if (found := self._part_at(start)) is None else found[0].geodesics

    def _to_placements_m(self, start: Point) -> Floats:
        lengths_m = np.full(len(self._graph), math.inf)
        if (found := self._part_at(start)) is not None:
            lengths_m[found[1]] = found[0].lengths(found[0].geodesics.nearest(start))
        return lengths_m

    def _pull_inside(self, position: Point) -> Point:
        if shapely.contains_xy(self._left, *position) or self._inside.is_empty:
            return position
        x, y = shapely.get_coordinates(shapely.shortest_line(self._inside, shapely.Point(position)))[0].tolist()
        return x, y

    def _part_at(self, position: Point) -> tuple[GeodesicTable, Ints] | None:
        position = self._pull_inside(position)
        placements = self._graph.positions
        for part in self._parts:
            if part[0].geodesics.environment.contains([position])[0]:
                return part
        try:
            floor = floor_like(self._graph.free, self._left, position)
        except InvalidEnvironment:
            return None
        rows = np.flatnonzero(floor.contains(placements))
        self._parts.append((GeodesicTable(GeodesicMap(floor), placements[rows]), rows))
        return self._parts[-1]
