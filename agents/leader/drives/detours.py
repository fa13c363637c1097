"""Shortest paths for robots when other robots that no longer move block a door or a passage.

The map keeps such a passage, because there are teammates on both sides of it. Only the lengths of paths change. A
*placement* is a candidate position for a relay.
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
"""The areas that are reserved for robots that do not move. No other robot may enter them. Metres, map frame."""

CACHED_STARTS: Final = 1024
"""Number of start positions for which the path lengths to all placements are cached."""

INSIDE_M: Final = 0.02
"""A position outside the remaining free space is moved into that space, to this distance from the border."""


@lru_cache(maxsize=8)
def find_detours(kind: RobotKind, blocked: Blocked) -> Detours | None:
    """The shortest paths of one kind of robot around the blocked areas; None if these areas close no passage."""
    if not blocked:
        return None

    grown = (
        shapely.buffer(shapely.LineString([area[:2], area[2:4]]), area[4] + kind.clear_radius_m, quad_segs=4)
        for area in blocked
    )
    free = kind.graph.free.polygon
    shapes = shapely.get_parts(shapely.union_all([*grown])).tolist()

    # An obstacle closes a passage if the floor touches it on separate sides.
    closing = [area for area in shapes if shapely.get_num_geometries(shapely.line_merge(area.boundary & free)) > 1]
    return Detours(kind.graph, shapely.union_all(closing)) if closing else None


def find_path(kind: RobotKind, start: Point, goal: Point, blocked: Blocked) -> Floats:
    """The path (m, 2) that a robot takes between the free points nearest to two positions.

    The path leads around the blocked passages if that is possible. Otherwise it is the shortest path on the unblocked
    floor. If the floor has no path at all, the result has only the start.
    """
    geodesics = kind.graph.geodesics
    if not geodesics.joins(start, goal):
        return np.array([start])

    detours = find_detours(kind, blocked)
    if detours is not None and detours.length_m(start, goal) < math.inf:
        geodesics = detours.paths_from(start)
    return geodesics.path(geodesics.nearest(start), geodesics.nearest(goal))


class Detours:
    """Shortest paths in a graph's free space without some closed areas. Positions are metres in the map frame.

    Args:
        graph: the N placements and their free space.
        closed: the areas in which no robot's centre can be.
    """

    def __init__(self, graph: PlacementGraph, closed: shapely.Geometry) -> None:
        self._graph = graph
        self._remaining = shapely.difference(graph.free.polygon, closed)
        self._inside = shapely.buffer(self._remaining, -INSIDE_M, join_style="mitre")
        self._parts: list[tuple[GeodesicTable, Ints]] = []
        """For each connected part of the floor that was queried: the paths to its placements, and their rows in the
        graph."""
        self.to_placements_m = cache_method(self._to_placements_m, CACHED_STARTS)
        """The path lengths (N,) from a position to the placements; inf where there is no path. Do not modify them."""

    def lengths_m(self, start: Point, ends: Floats) -> Floats:
        """The path lengths (n,) from ``start`` to each of ``ends`` (n, 2); inf where there is no path."""
        lengths_m = np.full(len(ends), math.inf)
        if (found := self._part_at(start)) is not None:
            geodesics = found[0].geodesics
            rows = np.flatnonzero(geodesics.environment.contains(ends))
            lengths_m[rows] = geodesics.lengths(geodesics.nearest(start), ends[rows])
        return lengths_m

    def length_m(self, start: Point, end: Point) -> float:
        """The path length from ``start`` to the free point nearest to ``end``; inf if there is no path."""
        return float(self.lengths_m(start, np.array([self._pull_inside(end)]))[0])

    def paths_from(self, start: Point) -> GeodesicMap:
        """The shortest paths in the connected part of the floor that contains ``start``."""
        return self._graph.geodesics if (found := self._part_at(start)) is None else found[0].geodesics

    def _to_placements_m(self, start: Point) -> Floats:
        lengths_m = np.full(len(self._graph), math.inf)
        if (found := self._part_at(start)) is not None:
            lengths_m[found[1]] = found[0].lengths(found[0].geodesics.nearest(start))
        return lengths_m

    def _pull_inside(self, position: Point) -> Point:
        if shapely.contains_xy(self._remaining, *position) or self._inside.is_empty:
            return position
        x, y = shapely.get_coordinates(shapely.shortest_line(self._inside, shapely.Point(position)))[0].tolist()
        return x, y

    def _part_at(self, position: Point) -> tuple[GeodesicTable, Ints] | None:
        """The path table and the placements' rows for the part of the floor at a position.

        Returns None if that part is not a valid polygon.
        """
        position = self._pull_inside(position)
        placements = self._graph.positions
        for part in self._parts:
            if part[0].geodesics.environment.contains([position])[0]:
                return part
        try:
            floor = floor_like(self._graph.free, self._remaining, position)
        except InvalidEnvironment:
            return None
        rows = np.flatnonzero(floor.contains(placements))
        self._parts.append((GeodesicTable(GeodesicMap(floor), placements[rows]), rows))
        return self._parts[-1]
