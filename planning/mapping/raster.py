"""Square cells in the map frame, and shapes drawn into them.

Cell (i, j) begins at (i, j) times :data:`CELL_M`. Arrays are indexed by i first. The *corner* of an array is its cell
at index (0, 0).
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Final, TypeAlias

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats, Int8s
from planning.kernel import borrowing, kernel

CELL_M: Final = 0.05
"""The side of a cell. Coarser cells would thicken the walls beside a door until no robot fits through."""

TILE: Final = 32
"""Number of cells along a tile. Robots report their scans in tiles."""

UNKNOWN = 0
FREE = 1
OCCUPIED = 2
"""The states of a cell."""

Index: TypeAlias = tuple[int, int]
"""Column and row of a cell, a tile or a block."""

Tiles: TypeAlias = Mapping[Index, Int8s]
"""Tile → the states of its cells, (TILE, TILE). These arrays are never changed."""


def edges_of(shape: BaseGeometry) -> Floats:
    """All straight pieces (e, 2, 2) of the rings of a shape, metres."""
    corners, ring = shapely.get_coordinates(shapely.get_rings(shapely.get_parts(shape)), return_index=True)
    return np.ascontiguousarray(np.stack([corners[:-1], corners[1:]], axis=1)[ring[:-1] == ring[1:]])


def square_of(index: Index, cells: int) -> shapely.Polygon:
    """The square of a tile or a block that has ``cells`` cells along a side, metres."""
    i, j = index
    side_m = cells * CELL_M
    return shapely.box(i * side_m, j * side_m, (i + 1) * side_m, (j + 1) * side_m)


def window_around(shape: BaseGeometry, beyond_m: float) -> tuple[Index, Index]:
    """Corner and size of the cells that cover a shape's bounds, and ``beyond_m`` around them."""
    x0, y0, x1, y1 = shape.bounds
    i, j = math.floor((x0 - beyond_m) / CELL_M), math.floor((y0 - beyond_m) / CELL_M)
    return (i, j), (math.ceil((x1 + beyond_m) / CELL_M) - i, math.ceil((y1 + beyond_m) / CELL_M) - j)


def centres_of(mask: Bools, corner: Index) -> Floats:
    """The centres (n, 2) of the marked cells, metres."""
    return np.asarray((np.argwhere(mask) + corner + 0.5) * CELL_M)


def assemble(tiles: Tiles, corner: Index, size: Index) -> Int8s:
    """Return the states of a rectangle of cells."""
    first = corner[0] // TILE, corner[1] // TILE
    columns, rows = ((corner[axis] + size[axis] - 1) // TILE - first[axis] + 1 for axis in (0, 1))
    cells = np.zeros((columns, TILE, rows, TILE), dtype=np.int8)
    for column, row in np.ndindex(columns, rows):
        if (tile := tiles.get((first[0] + column, first[1] + row))) is not None:
            cells[column, :, row] = tile
    i, j = corner[0] % TILE, corner[1] % TILE
    return cells.reshape(columns * TILE, rows * TILE)[i : i + size[0], j : j + size[1]]


def inside(edges: Floats, corner: Index, size: Index) -> Bools:
    """The cells whose centres lie within rings, given as their edges (e, 2, 2) in metres. O(e + cells)."""
    marks = np.zeros(size, dtype=np.bool_)
    _fill(marks, edges / CELL_M - corner - 0.5)
    return marks


def near(edges: Floats, within_m: float, corner: Index, size: Index) -> Bools:
    """The cells whose centres lie within a distance of some edges (e, 2, 2), metres."""
    marks = np.zeros(size, dtype=np.bool_)
    _stroke(marks, edges / CELL_M - corner - 0.5, within_m / CELL_M)
    return marks


@borrowing
@kernel
def _fill(marks: Bools, edges: Floats) -> None:
    """Mark each cell that has an odd number of edges below its centre. Centres have integer coordinates here."""
    columns, rows = marks.shape
    for edge in range(len(edges)):
        ax, ay = edges[edge, 0, 0], edges[edge, 0, 1]
        bx, by = edges[edge, 1, 0], edges[edge, 1, 1]
        for i in range(max(math.ceil(min(ax, bx)), 0), min(math.ceil(max(ax, bx)), columns)):
            j = max(math.ceil(ay + (i - ax) * (by - ay) / (bx - ax)), 0)
            if j < rows:
                marks[i, j] = not marks[i, j]
    for i in range(columns):
        for j in range(1, rows):
            marks[i, j] = marks[i, j] != marks[i, j - 1]


@borrowing
@kernel
def _stroke(marks: Bools, edges: Floats, reach: float) -> None:
    columns, rows = marks.shape
    for edge in range(len(edges)):
        ax, ay = edges[edge, 0, 0], edges[edge, 0, 1]
        bx, by = edges[edge, 1, 0], edges[edge, 1, 1]
        dx, dy = bx - ax, by - ay
        squared = max(dx * dx + dy * dy, 1e-12)
        for i in range(max(math.ceil(min(ax, bx) - reach), 0), min(math.floor(max(ax, bx) + reach) + 1, columns)):
            for j in range(max(math.ceil(min(ay, by) - reach), 0), min(math.floor(max(ay, by) + reach) + 1, rows)):
                share = min(max(((i - ax) * dx + (j - ay) * dy) / squared, 0.0), 1.0)
                if (ax + share * dx - i) ** 2 + (ay + share * dy - j) ** 2 <= reach * reach:
                    marks[i, j] = True
