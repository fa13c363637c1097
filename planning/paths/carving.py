"""Removes stationary discs from the free space, so that paths lead around them as around walls."""

from __future__ import annotations

import math
from collections.abc import Sequence
from functools import lru_cache
from typing import Final

import numpy as np
import shapely
from numpy.typing import ArrayLike

from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.polygon_validation import InvalidEnvironment
from planning.paths.geodesic import GeodesicMap

_PIECES: Final = 8
"""Number of straight pieces in a quarter circle, the same as around corners."""

_MARGINS: Final = (16.0, 128.0, 1024.0, 8192.0)
"""Margins that are added to a disc's radius, in tolerances. They are tried in turn until simple rings bound the
result."""

KEPT: Final = 4
"""Number of carved spaces that are cached. A planner looks for several motions around the same discs."""


def carve(
    geodesics: GeodesicMap, discs: Sequence[tuple[ArrayLike, float]], radius_m: float, starts: Floats
) -> GeodesicMap:
    """Shortest paths that keep a robot's disc clear of others.

    Args:
        geodesics: the shortest paths in the space where the robots' centres can be.
        discs: for each disc, its position and its radius, in metres. The position is a point (2,), or a path (m, 2) on
            which the disc may be anywhere. A disc that would cover a start shrinks until the start is free.
        radius_m: the radius of the robots, metres.
        starts: (n, 2) float, metres: where the robots are. If several components remain, the one with the most robots
            is taken. In a building, only the layer of the first robot remains.

    Returns:
        Shortest paths in the remaining space; ``geodesics`` itself if nothing remains, or no disc is in the way.

    Complexity: one overlay, and a new graph of the reflex vertices unless one of the last few spaces was the same.
    """
    free = geodesics.environment.layer_at((starts[0, 0], starts[0, 1])) if len(starts) else geodesics.environment
    points = shapely.points(starts)
    lines = [np.array(way, dtype=np.float64).reshape(-1, 2) for way, _ in discs]
    shapes = [shapely.Point(way[0]) if len(way) == 1 else shapely.LineString(way) for way in lines]

    reaches = []
    for shape, (_, radius) in zip(shapes, discs, strict=True):
        nearest = float(shapely.distance(shape, points).min(initial=math.inf))
        reaches.append(min((radius + radius_m) / math.cos(0.25 * math.pi / _PIECES), nearest * (1.0 - 1e-4)))

    for margin in _MARGINS:
        grown = [
            shape.buffer(reach + margin * free.tolerance_m, quad_segs=_PIECES)
            for shape, reach in zip(shapes, reaches, strict=True)
        ]
        left = free.polygon.difference(shapely.union_all(grown))
        parts = [part for part in shapely.get_parts(left) if isinstance(part, shapely.Polygon)]
        if not parts:
            return geodesics
        most = max(parts, key=lambda part: (int(shapely.covers(part, points).sum()), part.area))
        try:
            return _geodesics_in(shapely.to_wkb(most), free.name)
        except InvalidEnvironment:
            continue
    return geodesics


@lru_cache(maxsize=KEPT)
def _geodesics_in(space: bytes, name: str) -> GeodesicMap:
    """Shortest paths in a polygon, given as well-known binary.

    Raises:
        InvalidEnvironment: its rings touch each other.
    """
    polygon = shapely.from_wkb(space)
    assert isinstance(polygon, shapely.Polygon)
    return GeodesicMap(Environment(polygon.exterior.coords, [hole.coords for hole in polygon.interiors], name))
