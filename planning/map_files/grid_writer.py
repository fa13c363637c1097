"""Writes a floor as an occupancy grid for Nav2's map server: a YAML file, and a PGM image beside it."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Final

import numpy as np
import shapely
import yaml
from numpy.typing import NDArray
from PIL import Image
from scipy import ndimage

from planning.arrays import Bools, Floats
from planning.map_files.grid_file import FREE_BELOW, OCCUPIED_ABOVE, GridFile
from planning.map_files.grid_image import read_cells

FREE = 254
UNKNOWN = 205
OCCUPIED = 0
"""The greys that Nav2's map saver writes."""

CELL_M: Final = 0.05
MOST_CELLS: Final = 16_000_000
"""Greatest number of cells. For a larger floor, the side of a cell is a multiple of :data:`CELL_M`."""

MARGIN_M: Final = 1.0
"""The grid reaches this far beyond the floor."""

_OUTSIDE_M: Final = 0.001
"""Walls are sampled this far outside the floor, so that a wall along the border of a cell leaves that cell free."""


def write_grid(path: Path, floor: shapely.Geometry, unexplored: shapely.Geometry) -> Path:
    """Write a grid, and return the path of its image.

    A cell has the state of its centre. A cell that a wall crosses is occupied, so thin walls and legs are kept. Walls
    are one cell thick, and the cells behind them are unknown. The reason is that AMCL counts a ray as a perfect match
    wherever it ends in an occupied area.

    Args:
        path: the YAML file. The image gets the same name, with the ending ``.pgm``.
        floor: the free space, metres, map frame; not empty.
        unexplored: the unexplored space in the same frame; it may be empty.

    Raises:
        OSError: a file cannot be written.
    """
    low, high = np.reshape(shapely.bounds(floor), (2, 2)) + np.array([[-MARGIN_M], [MARGIN_M]])
    cell_m = round(CELL_M * math.ceil(math.sqrt(np.prod(high - low) / MOST_CELLS) / CELL_M), 3)
    origin = (np.floor(low / cell_m) * cell_m).round(3)
    shades = grid_shades(floor, unexplored, origin, high, cell_m)
    shades[~ndimage.binary_dilation(shades != OCCUPIED, np.ones((3, 3), dtype=np.bool_))] = UNKNOWN
    return _save(path, shades, origin, cell_m)


def copy_grid(path: Path, grid: GridFile) -> Path:
    """Write all cells of a grid so that Nav2 reads them as Sightline does, and return the path of the image.

    Nav2 ignores the yaw of an origin, so a turned grid is sampled along the map's axes.

    Raises:
        BadGrid: the grid's image cannot be read.
        OSError: a file cannot be written.
    """
    cells = read_cells(grid)
    cell_m = grid.resolution_m
    shades = np.full(cells.free.shape, OCCUPIED, dtype=np.uint8)
    shades[cells.free] = FREE
    shades[cells.unexplored] = UNKNOWN

    corners = grid.to_map(np.array([[0, 0], [1, 0], [0, 1], [1, 1]]) * shades.shape[::-1])
    origin = corners.min(axis=0)
    columns, rows = np.rint(np.ptp(corners, axis=0) / cell_m).astype(int)

    # Row and column in the given grid of the first new cell's centre, and of its two neighbours.
    first, *beside = (grid.to_lattice(origin + cell_m * np.array([[0.5, 0.5], [0.5, 1.5], [1.5, 0.5]])) - 0.5)[:, ::-1]
    steps = (np.array(beside) - first).T
    sampled = ndimage.affine_transform(
        shades, steps, first, (rows, columns), order=0, mode="grid-constant", cval=UNKNOWN
    )
    return _save(path, np.asarray(sampled, dtype=np.uint8), origin, cell_m)


def _save(path: Path, shades: NDArray[np.uint8], origin: Floats, cell_m: float) -> Path:
    image = path.with_suffix(".pgm")
    Image.fromarray(shades[::-1]).save(image)  # its first row is the top
    keys = {
        "image": image.name,
        "mode": "trinary",
        "resolution": cell_m,
        "origin": [*origin.tolist(), 0.0],
        "negate": 0,
        "occupied_thresh": OCCUPIED_ABOVE,
        "free_thresh": FREE_BELOW,  # with 0.25, Nav2 would read unexplored cells as free
        "speck_area_m2": 0,  # otherwise our own reader would remove furniture legs as noise
    }
    path.write_text(yaml.safe_dump(keys, sort_keys=False, default_flow_style=None), encoding="utf-8")
    return image


def grid_shades(
    floor: shapely.Geometry, unexplored: shapely.Geometry, low: Floats, high: Floats, cell_m: float
) -> NDArray[np.uint8]:
    """The greys (h, w) of the cells between two corners (2,); row 0 lies at the lowest y.

    The corners must lie more than a millimetre outside the floor.
    """
    xs, ys = (low[axis] + cell_m * (np.arange(math.ceil((high - low)[axis] / cell_m)) + 0.5) for axis in (0, 1))
    shades = np.full((len(ys), len(xs)), OCCUPIED, dtype=np.uint8)
    shades[_holds(unexplored, xs, ys[:, None])] = UNKNOWN
    shades[_holds(floor, xs, ys[:, None])] = FREE
    around = shapely.buffer(floor, _OUTSIDE_M, join_style="mitre").boundary
    points = shapely.get_coordinates(shapely.segmentize(around, cell_m / 4))
    columns, rows = ((points[~_holds(unexplored, *points.T)] - low) // cell_m).astype(int).T
    shades[rows, columns] = OCCUPIED
    return shades


def _holds(shape: shapely.Geometry, xs: Floats, ys: Floats) -> Bools:
    """Which points lie in a shape or on its border. A copy is prepared, because the shape may be shared."""
    own = shapely.from_wkb(shapely.to_wkb(shape))
    shapely.prepare(own)
    return np.asarray(shapely.intersects_xy(own, xs, ys))
