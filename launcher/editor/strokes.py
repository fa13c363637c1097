"""Applies the user's strokes to free space. All shapes are in metres, in the map frame."""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from launcher.editor.draft import FloorCorrection, Ruling
from planning.arrays import Floats

WALL_M: Final = 0.12
"""The thickness of a drawn wall."""

SNAP_M: Final = 0.4
"""Snapping distance. A drawn wall is extended to a wall within this distance, and a door snaps to a wall within this
distance."""

DOOR_M: Final = 1.0
"""The width of a door, unless it is drawn wider."""

THICKEST_M: Final = 1.0
"""Greatest thickness of a wall that a door can open."""

_OVERLAP_M: Final = 0.05
"""A drawn shape overlaps its neighbours by this much, because traced walls are not quite straight."""


def shape_of(stroke: FloorCorrection, space: BaseGeometry) -> BaseGeometry:
    """Return the area that a stroke covers in some free space. The area is empty for a door with no wall nearby."""
    if isinstance(stroke, Ruling):
        return shapely.union_all([shapely.Polygon(outer, holes).buffer(0.0) for outer, *holes in stroke.areas])
    start = np.array(stroke.start)
    end = np.array(stroke.end)
    if stroke.tool == "door":
        return _door(space, (start + end) / 2, max(DOOR_M, float(np.linalg.norm(end - start))))
    if stroke.tool == "wall":
        line = shapely.LineString([_extended(space, end, start), _extended(space, start, end)])
        return line.buffer(WALL_M / 2, cap_style="square")
    return shapely.MultiPoint([start, end]).envelope.buffer(0.0)


def with_stroke(space: BaseGeometry, stroke: FloorCorrection, shape: BaseGeometry) -> BaseGeometry:
    """The free space after a stroke that covers ``shape``."""
    if stroke.tool == "keep":
        return space
    return space.union(shape) if stroke.tool in ("door", "erase") else space.difference(shape)


def _extended(space: BaseGeometry, start: Floats, end: Floats) -> Floats:
    """The end (2,) of a drawn wall, extended to the next wall if only a small, unintended gap would be left."""
    length_m = float(np.linalg.norm(end - start))
    if not length_m or not shapely.contains_xy(space, *end):
        return end
    ahead = shapely.LineString([end, end + SNAP_M * (end - start) / length_m])
    hits = shapely.get_coordinates(ahead.intersection(space.boundary))
    nearest: Floats = min(hits, key=lambda hit: float(np.linalg.norm(hit - end)), default=end)
    return nearest


def _door(space: BaseGeometry, middle: Floats, width_m: float) -> BaseGeometry:
    """A rectangle through the wall nearest to a point (2,); empty unless that wall has floor on both sides."""
    click = shapely.Point(middle)
    rings = shapely.get_rings(shapely.get_parts(shapely.orient_polygons(space)))
    if not len(rings):
        return shapely.Polygon()

    corners = shapely.get_coordinates(rings[shapely.distance(rings, click).argmin()])
    edges = np.asarray(shapely.linestrings(np.stack([corners[:-1], corners[1:]], axis=1)))
    # Short edges are penalised: they are the end faces of walls, and a door there would run along the wall.
    costs_m = shapely.distance(edges, click) + SNAP_M * (shapely.length(edges) < SNAP_M)
    nearest = int(costs_m.argmin())
    along = (corners[nearest + 1] - corners[nearest]) / edges[nearest].length
    into = np.array([along[1], -along[0]])  # the floor lies to the left of each edge
    foot = shapely.get_coordinates(shapely.shortest_line(edges[nearest], click))[0]

    beyond = shapely.LineString([foot + 1e-4 * into, foot + THICKEST_M * into]).intersection(space)
    if beyond.is_empty or (edges[nearest].distance(click) > SNAP_M and space.covers(click)):
        return shapely.Polygon()
    thickness_m = beyond.distance(shapely.Point(foot))
    if edges[nearest].distance(click) > SNAP_M + thickness_m:
        return shapely.Polygon()
    across = shapely.LineString([foot - _OVERLAP_M * into, foot + (thickness_m + _OVERLAP_M) * into])
    return across.buffer(width_m / 2, cap_style="flat")
