"""Where a walker can be in free space: clips regions to the walls, and finds what can be reached from them.

Regions are shapely geometries, metres, map frame. All rounding is outwards: no reachable place is left out.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Final

import numpy as np
import shapely
from numpy.typing import NDArray

from planning.arrays import Floats
from planning.environment import Environment

ROUNDING_M: Final = 1e-4
"""Outlines of pieces are widened by this before they are joined, so that slivers remain polygons."""

SEGMENTS: Final = 4
"""Segments that approximate a quarter of a circle."""

OUTWARDS: Final = 1.0 / math.cos(math.pi / (4 * SEGMENTS))
"""A polygon of so many segments, inscribed in a circle of this radius, contains the unit circle."""

FEW: Final = 2
"""For no more shapes it does not pay to crop the ground."""

BESIDE_M: Final = 0.1
"""It is cropped so far from them."""


class WalkableGround:
    """The free space of the centre of a walker.

    Args:
        room: the map inflated by the walker's radius.
    """

    def __init__(self, room: Environment) -> None:
        self._room, self.polygon = room, room.polygon
        self._box = shapely.box(*shapely.bounds(shapely.buffer(self.polygon, 1.0)))
        """Stands for the whole polygon, whose many corners cost time, where pieces touch none of its sides."""

    def clip(self, pieces: Sequence[Floats]) -> shapely.Geometry:
        """The part of convex pieces, (n, 2) float each, in free space; if none, the free point nearest to the first."""
        around = outlines(pieces)
        ground, at_walls = np.full(len(around), self._box, dtype=object), ~self._room.surrounds(around)
        ground[at_walls] = cropped(self.polygon, around[at_walls])
        region = shapely.union_all(shapely.intersection(around, ground))
        if region.is_empty:
            return shapely.Point(shapely.get_coordinates(shapely.shortest_line(self.polygon, around[0]))[0])
        return region

    def hull(self, pieces: Sequence[Floats]) -> shapely.Geometry | None:
        """A convex region around what :meth:`clip` leaves of the pieces, but for rounding; None if that is not sure."""
        corners = np.concatenate(pieces)
        with self._room.prepared_polygon() as polygon:
            left = shapely.contains_xy(polygon, corners).any()
        if not left:
            return None  # perhaps nothing is left, and the nearest place counts
        return shapely.LineString(corners).convex_hull

    def walked(self, region: shapely.Geometry, distance_m: float) -> shapely.Geometry:
        """Everything within walking distance of a region through free space, and a little more.

        A walk of this length stays within this straight-line distance of the region. So the result is the free space
        within that distance, reduced to the parts connected with the region. The shorter the distance, the less the
        result leaks through walls.
        """
        near = shapely.intersection(widened(region, distance_m), self.polygon)
        parts = shapely.get_parts(near)
        return shapely.union_all(parts[shapely.dwithin(parts, region, ROUNDING_M)])


def cropped(ground: shapely.Geometry, shapes: NDArray[np.object_]) -> shapely.Geometry:
    """At least as much of some ground as these shapes (n,) meet: each intersection takes time with all of its walls."""
    if len(shapes) <= FEW:
        return ground
    box = shapely.box(*(shapely.total_bounds(shapes) + BESIDE_M * np.array([-1.0, -1.0, 1.0, 1.0])))
    parts = shapely.get_parts(shapely.intersection(ground, box))
    return shapely.MultiPolygon([*parts[shapely.area(parts) > 0.0]])


def widened(region: shapely.Geometry, distance_m: float) -> shapely.Geometry:
    """All points within a distance of a region; exceeds the distance by at most 2 %."""
    return shapely.buffer(region, OUTWARDS * distance_m, quad_segs=SEGMENTS)


def outlines(pieces: Sequence[Floats]) -> NDArray[np.object_]:
    """(n,) polygons around convex pieces; valid however their corners are rounded."""
    lines = shapely.linestrings(
        np.concatenate(pieces), indices=np.repeat(np.arange(len(pieces)), list(map(len, pieces)))
    )
    return np.asarray(shapely.buffer(shapely.convex_hull(lines), ROUNDING_M, quad_segs=1))
