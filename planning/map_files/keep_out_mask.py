"""Reads a keep-out mask of Nav2: an occupancy grid whose occupied cells robots may not enter."""

from __future__ import annotations

from pathlib import Path
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools
from planning.environment import Environment
from planning.map_files.grid_file import GridFile
from planning.map_files.grid_image import read_occupied

WALL_M: Final = 0.05
"""A cell whose centre is this near to a wall shows that wall."""

SMOOTHED_CELLS: Final = 0.75
"""The steps of the cells are smoothed by this many cells, outwards only."""


def read_keep_out_mask(path: Path, floor: Environment) -> BaseGeometry:
    """The polygons that cover a mask's occupied cells on a single floor; metres, map frame. They may be empty.

    Masks are usually painted on a copy of the map, so the cells that show the floor's walls are left out.

    Raises:
        BadGrid: the mask cannot be read.
    """
    grid = GridFile(path)
    occupied = read_occupied(grid)
    rows, columns = np.nonzero(occupied)
    centres = grid.to_map(np.column_stack([columns, rows]).astype(np.float64) + 0.5)
    is_on_floor = shapely.contains_xy(floor.polygon.buffer(-WALL_M, join_style="mitre"), *centres.T)
    occupied[rows[~is_on_floor], columns[~is_on_floor]] = False

    cells = shapely.buffer(_unite_cells(occupied), SMOOTHED_CELLS, join_style="mitre")
    return shapely.transform(shapely.simplify(cells, SMOOTHED_CELLS), grid.to_map)


def _unite_cells(cells: Bools) -> BaseGeometry:
    """The union of the set cells (h, w), in units of cells. Each run of cells in a row is one rectangle."""
    rows, columns = np.nonzero(np.diff(cells, axis=1, prepend=False, append=False))
    return shapely.union_all(shapely.box(columns[::2], rows[::2], columns[1::2], rows[::2] + 1))
