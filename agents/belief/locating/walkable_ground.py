"""Clips regions to free space, and finds the positions that a person can walk to from a region.

Regions are shapely geometries, metres, map frame. All rounding is outwards: no reachable position is left out.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final, cast

import numpy as np
import shapely
from numpy.typing import NDArray

from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.piece_distance import JoinedPolygons

ROUNDING_M: Final = 1e-4
"""Convex pieces are widened by this when they are joined, so that very thin pieces remain polygons."""

SEGMENTS: Final = 4
"""Number of segments that approximate a quarter of a circle."""

OUTWARDS: Final = 1.0 / math.cos(math.pi / (4 * SEGMENTS))
"""Multiply a radius by this factor so that a polygon with :data:`SEGMENTS` segments per quarter contains the circle."""


class WalkableGround:
    """The free space of the centre of a walker.

    Args:
        room: the map inflated by the walker's radius.
    """

    def __init__(self, room: Environment) -> None:
        self._room = room
        self.polygon = room.polygon

    def clip(self, pieces: Sequence[Floats]) -> shapely.Geometry:
        """The part of some convex pieces, (n, 2) each, that lies in free space.

        If no part does, the result is the free point that is nearest to the first piece.
        """
        hulls = _hulls(pieces)
        together = cast(shapely.GeometryCollection, shapely.geometrycollections(hulls))
        region = _valid(shapely.buffer(together, ROUNDING_M, join_style="mitre", mitre_limit=1.5))  # this joins them
        if not self._room.surrounds(region):
            region = self._room.free_part(region)
        if shapely.is_empty(region):
            return shapely.Point(shapely.get_coordinates(shapely.shortest_line(self.polygon, hulls[0]))[0])
        return region

    def unclipped(self, pieces: JoinedPolygons) -> JoinedPolygons | None:
        """The pieces themselves if they surely contain the result of :meth:`clip`, apart from rounding; else None."""
        if not self._room.contains(pieces[0]).any():
            return None  # `clip` may return the nearest free point, which is outside the pieces
        return pieces

    def walked(self, region: shapely.Geometry, distance_m: float) -> shapely.Geometry:
        """Everything within walking distance of a region through free space, and a little more.

        A walk of this length stays within this straight-line distance of the region. So the result is the free space
        within that distance, reduced to the parts connected with the region. The shorter the distance, the less the
        result leaks through walls.
        """
        near = widened(region, distance_m)
        if self._room.surrounds(near):
            return near
        near = self._room.free_part(near)
        if isinstance(near, shapely.Polygon):
            return near
        parts = shapely.get_parts(near)
        is_reached = shapely.dwithin(parts, region, ROUNDING_M)
        return near if is_reached.all() else _joined(parts[is_reached])


def widened(region: shapely.Geometry, distance_m: float) -> shapely.Geometry:
    """All points within a distance of a region; exceeds the distance by at most 2 %."""
    return _valid(shapely.buffer(region, OUTWARDS * distance_m, quad_segs=SEGMENTS))


def _valid(buffered: shapely.Geometry) -> shapely.Geometry:
    """A buffer without the overlapping parts that GEOS can return if two corners all but coincide."""
    if shapely.is_valid(buffered):
        return buffered
    return shapely.make_valid(buffered, method="structure", keep_collapsed=False)


def _joined(parts: NDArray[np.object_]) -> shapely.Geometry:
    """One geometry of some parts that do not overlap. Polygons need no union for that."""
    if not len(parts) or not all(isinstance(part, shapely.Polygon) for part in parts):
        return shapely.union_all(parts)
    return cast(shapely.Geometry, parts[0] if len(parts) == 1 else shapely.multipolygons(parts))


def outlines(pieces: Sequence[Floats]) -> NDArray[np.object_]:
    """(n,) polygons around convex pieces; valid however their corners are rounded."""
    return np.asarray(shapely.buffer(_hulls(pieces), ROUNDING_M, quad_segs=1))


def _hulls(pieces: Sequence[Floats]) -> NDArray[np.object_]:
    owners = np.repeat(np.arange(len(pieces)), list(map(len, pieces)))
    return np.asarray(shapely.convex_hull(shapely.linestrings(np.concatenate(pieces), indices=owners)))
