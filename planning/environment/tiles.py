"""Cuts a map into tiles along a grid, because an intersection with the whole map takes time for each wall."""

from __future__ import annotations

from typing import Final, TypeAlias

import numpy as np
import shapely
from numpy.typing import NDArray

TILE_M: Final = 3.0
"""Spacing of the grid. One tile serves many queries."""

KEPT_TILES: Final = 64

Tile: TypeAlias = tuple[float, float, float, float]
"""The west, south, east and north bounds of a tile, metres."""


def tile_around(shapes: shapely.Geometry | NDArray[np.object_]) -> Tile:
    """Return the smallest rectangle of the grid that contains some non-empty shapes."""
    bounds = shapely.bounds(shapes).reshape(-1, 2) / TILE_M
    west, south = np.ceil(bounds.min(axis=0) - 1.0).tolist()
    east, north = np.floor(bounds.max(axis=0) + 1.0).tolist()
    return TILE_M * west, TILE_M * south, TILE_M * east, TILE_M * north


def crop(polygon: shapely.Polygon, tile: Tile) -> shapely.Geometry:
    """The parts of a polygon in a tile. O(w) for w walls."""
    parts = shapely.get_parts(shapely.intersection(polygon, shapely.box(*tile)))
    return shapely.MultiPolygon([*parts[shapely.area(parts) > 0.0]])
