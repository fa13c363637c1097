"""Recognises a picture as a laser map, which is an occupancy grid without its YAML file, and gives its cells.

A laser map shows white floor on a uniform grey that stands for unexplored space. But a drawing may also lie on a grey
background. So a picture counts as a laser map only in three cases:

- It has exactly the greys that ROS saves.
- Its background meets the floor without a wall between them.
- The floor surrounds a grey area, called a core.
"""

from __future__ import annotations

from typing import Final

import numpy as np
import scipy  # loads ndimage when it is first used, and drawings on white paper need none
import shapely
from PIL import Image
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Bytes
from planning.map_files.grid_image import SAVED_AS_UNEXPLORED, GridCells

SAVED_AS_FREE: Final = 254
"""The grey that the map savers of ROS write for free cells."""

GROUNDS: Final = range(90, 236)
"""The greys that can stand for unexplored space."""

WHITE: Final = 230
"""The darkest grey that can be floor."""

_GREYS_ALIKE: Final = 6
"""Number of grey levels by which a flat grey varies in a picture that was saved with lossy compression."""

_WALL_DARKER_GREYS: Final = 16
"""Least number of grey levels by which a wall is darker than unexplored space."""

_COLOURED: Final = 32
"""The least difference between red, green and blue of a coloured pixel."""

_STRAY_SHARE: Final = 0.01
"""Share of a picture that may be of any colour, such as a robot's track."""

_BORDER_SHARE: Final = 0.7
"""Least share of a picture's border that unexplored space covers."""

_JOINED_SHARE: Final = 2 / 3
"""Least share of the white cells that is connected. In a laser map, a robot has driven through the floor, so most of
the floor is connected."""

_UNEXPLORED_PIXELS: Final = 7
"""Least width of an unexplored area, in pixels. A thinner grey may be a line, or the blur beside one."""

_CORE_PIXELS: Final = 21
"""Least width, in pixels, of a core whose grey differs from the background. A thinner grey area may be a drawn wall."""

_PAGE_TOLERANCE: Final = 0.05
"""Greatest share by which the area of a sheet of paper differs from the area within its corners."""


def is_laser_map(picture: Image.Image) -> bool:
    """Whether a picture in RGB is a laser map rather than a drawing."""
    grey = picture.convert("L")
    shares = np.array(grey.histogram()) / (grey.width * grey.height)
    saved = shares[[SAVED_AS_UNEXPLORED, SAVED_AS_FREE]]
    if saved.min() > _STRAY_SHARE and saved.sum() + shares[0] + shares[-1] > 1.0 - _STRAY_SHARE:
        return True

    greys = np.asarray(grey)
    ground, share = _find_ground(greys)
    if ground not in GROUNDS or share < _BORDER_SHARE:
        return False
    if np.mean(np.ptp(np.asarray(picture)[::3, ::3], axis=2) >= _COLOURED) > _STRAY_SHARE:
        return False

    white = greys >= _darkest_floor(ground)
    floor = _largest(white)
    if not np.count_nonzero(floor) > max(_JOINED_SHARE * np.count_nonzero(white), _CORE_PIXELS**2):
        return False

    unexplored = _broad((greys >= ground - _GREYS_ALIKE) & (greys <= ground + _GREYS_ALIKE), _UNEXPLORED_PIXELS)
    frontier = floor & scipy.ndimage.binary_dilation(unexplored, iterations=2, mask=greys >= ground - _GREYS_ALIKE)
    if np.count_nonzero(frontier) >= _UNEXPLORED_PIXELS:
        return not _is_page(frontier, int(np.count_nonzero(~unexplored)))
    cores = unexplored | _broad(~white & (greys >= GROUNDS.start), _CORE_PIXELS)
    return bool((cores & scipy.ndimage.binary_fill_holes(floor)).any())


def read_laser_cells(picture: Image.Image) -> tuple[GridCells, str]:
    """Return the cells of a laser map, and a text that says how the greys were interpreted."""
    greys = np.asarray(picture.convert("L"))[::-1]
    ground, _ = _find_ground(greys)
    if ground not in GROUNDS:
        ground = SAVED_AS_UNEXPLORED
    free = greys >= _darkest_floor(ground)
    unexplored = ~free & (greys > ground - _WALL_DARKER_GREYS)
    return GridCells(free, unexplored), f"white is floor, grey {ground} is unexplored, and darker cells are walls"


def measure_floor(cells: GridCells) -> BaseGeometry:
    """The convex hull of the largest piece of floor; in cells."""
    floor = _largest(cells.free)
    rows = np.flatnonzero(floor.any(axis=1))
    firsts = floor[rows].argmax(axis=1)
    ends = floor.shape[1] - floor[rows, ::-1].argmax(axis=1)
    corners = [np.column_stack([columns, rows + above]) for columns in (firsts, ends) for above in (0, 1)]
    return shapely.MultiPoint(np.vstack(corners)).convex_hull


def _find_ground(greys: Bytes) -> tuple[int, float]:
    """The most frequent grey on the border of a picture (h, w), and the share of the border that is like it."""
    counts = np.bincount(np.concatenate([greys[0], greys[-1], greys[:, 0], greys[:, -1]]))
    ground = int(counts.argmax())
    return ground, float(counts[max(ground - _GREYS_ALIKE, 0) : ground + _GREYS_ALIKE + 1].sum() / counts.sum())


def _darkest_floor(ground: int) -> int:
    return max(WHITE, (ground + 255) // 2)


def _broad(cells: Bools, side: int) -> Bools:
    """The cells (h, w) that lie in a full square of this side."""
    return np.asarray(scipy.ndimage.maximum_filter(scipy.ndimage.minimum_filter(cells, side), side))


def _largest(cells: Bools) -> Bools:
    """The largest group of cells (h, w) that are connected by their sides."""
    labels, _ = scipy.ndimage.label(cells)
    return np.asarray(cells & (labels == np.bincount(labels[cells], minlength=1).argmax()))


def _is_page(edge: Bools, pixels: int) -> bool:
    """Return whether the edge (h, w) between white and grey bounds a sheet of paper with an area of ``pixels``."""
    hull = shapely.MultiPoint(np.argwhere(edge)).convex_hull
    return bool(abs(hull.area - pixels) < _PAGE_TOLERANCE * pixels and np.count_nonzero(edge) > 0.5 * hull.length)
