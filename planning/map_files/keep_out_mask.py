"""Reads a keep-out mask of Nav2: an occupancy grid whose occupied cells robots may not enter.

A mask is usually painted on a copy of the map, so it also shows the map's walls and specks. Those are left out.
"""

from __future__ import annotations

import math
from pathlib import Path
from typing import Final

import numpy as np
import scipy
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools
from planning.environment import Environment
from planning.map_files.grid_file import GridFile
from planning.map_files.grid_image import read_occupied
from planning.map_files.occupancy_grid import without_specks

WALL_M: Final = 0.05
"""A cell whose centre is this near to a wall shows that wall."""

THICKEST_WALL_M: Final = 0.6
"""Beyond the floor, an occupied area counts only if it is wider than this. It may be a room whose door was shut when
the map was made, and which robots find later."""

SMOOTHED_CELLS: Final = 0.75
"""The steps of the cells are smoothed by this many cells, outwards only."""


def read_keep_out_mask(path: Path, floor: Environment) -> BaseGeometry:
    """The polygons that cover a mask's painted cells, for a single floor; metres, map frame. They may be empty.

    Raises:
        BadGrid: the mask cannot be read.
    """
    grid = GridFile(path)
    cell_m = grid.resolution_m
    occupied = ~without_specks(~read_occupied(grid), grid.speck_area_m2 / cell_m**2)

    on_floor = _select(grid, occupied, floor.polygon.buffer(-WALL_M, join_style="mitre"))
    beyond = occupied & ~_select(grid, occupied, floor.polygon.buffer(2.0 * cell_m, join_style="mitre"))
    side = 2 * math.floor(0.5 * THICKEST_WALL_M / cell_m) + 1
    wide = scipy.ndimage.maximum_filter(scipy.ndimage.minimum_filter(beyond, side), side)

    cells = shapely.buffer(_unite_cells(on_floor | wide), SMOOTHED_CELLS, join_style="mitre")
    return shapely.transform(shapely.simplify(cells, SMOOTHED_CELLS), grid.to_map)


def _select(grid: GridFile, cells: Bools, area: BaseGeometry) -> Bools:
    """Those of some cells (h, w) whose centres lie in an area; metres, map frame."""
    centres = grid.to_map(np.argwhere(cells)[:, ::-1].astype(np.float64) + 0.5)
    selected = np.zeros(cells.shape, np.bool_)
    selected[cells] = shapely.contains_xy(area, centres[:, 0], centres[:, 1])
    return selected


def _unite_cells(cells: Bools) -> BaseGeometry:
    """The union of the set cells (h, w), in units of cells. Each run of cells in a row is one rectangle."""
    rows, columns = np.nonzero(np.diff(cells, axis=1, prepend=False, append=False))
    return shapely.union_all(shapely.box(columns[::2], rows[::2], columns[1::2], rows[::2] + 1))
