"""Converts the region of a set with one-sided errors between messages and the shared log.

The set is that of :mod:`agents.belief.locating.one_sided_set`.
"""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely

from agents.belief.locating.one_sided_set import RangedRegion
from planning.environment import Environment
from planning.plane import PITCH_M
from protocol.messages import ConvexPiece, OneSidedRegion, Point

MOST_CORNERS: Final = 1500
"""A region with more corners is sent as the box around it."""


def region_to_wire(held: RangedRegion | None) -> OneSidedRegion | None:
    """The message of a region; exact, unless it has very many corners."""
    if held is None:
        return None
    shape = held.shape if shapely.get_num_coordinates(held.shape) <= MOST_CORNERS else _boxes(held.shape)
    polygons = tuple(
        tuple(tuple((x, y) for x, y in shapely.get_coordinates(ring)[:-1].tolist()) for ring in shapely.get_rings(part))
        for part in shapely.get_parts(shape)
    )
    return OneSidedRegion(polygons=polygons, misfits=held.misfits, restarts=held.restarts)


def _boxes(shape: shapely.Geometry) -> shapely.Geometry:
    """The box round a region; in a building, one for each layer."""
    parts = shapely.get_parts(shape)
    layers = np.round((shapely.bounds(parts)[:, 0] - shapely.bounds(parts[0])[0]) / PITCH_M)
    return shapely.union_all([shapely.box(*shapely.total_bounds(parts[layers == one])) for one in np.unique(layers)])


def region_of(said: OneSidedRegion, room: Environment) -> RangedRegion | None:
    """The region in a message; None if its outlines cross, or it has no floor on which the person can be."""
    parts = [shapely.Polygon(outline, holes) for outline, *holes in said.polygons]
    shape = parts[0] if len(parts) == 1 else shapely.MultiPolygon(parts)
    if not shape.is_valid or shapely.area(room.free_part(shape)) <= 0.0:
        return None
    return RangedRegion(shape, said.misfits, said.restarts)


def box_around(shape: shapely.Geometry | None) -> tuple[Point, ConvexPiece]:
    """The bounding box of a region, as an origin and one convex piece.

    It is for programs that read only the pieces of a ``RangeBase``, and not its region.
    """
    x0, y0, x1, y1 = (0.0, 0.0, 0.0, 0.0) if shape is None else shapely.bounds(shape).tolist()
    wide_m = x1 - x0
    high_m = y1 - y0
    return (x0, y0), ConvexPiece(corners=((0.0, 0.0), (wide_m, 0.0), (wide_m, high_m), (0.0, high_m)), checked_m=0.0)
