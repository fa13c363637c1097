"""Tells a building from the free ground around it, as in an occupancy grid that is drawn by hand on white.

The *ground* is a component of free cells that covers most of the image's border. It may be the outside of a building,
or an open area whose obstacles are drawn as outlines.
"""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import scipy

from planning.arrays import Bools, Ints
from planning.map_files.grid_image import count_values

LEAST_BUILDING_M2: Final = 10.0
"""Least free area within a building. A smaller outline may be a table or a car."""

WIDEST_GAP_M: Final = 0.6
"""An opening in the outer walls of up to this width is a flaw of the map, because no door is that narrow."""

_BORDER_SHARE: Final = 0.8
"""The ground covers more than this share of the image's border."""


def is_ground(component: Bools) -> bool:
    """Whether a component of free cells (h, w) is the ground."""
    border = np.concatenate([component[0], component[-1], component[:, 0], component[:, -1]])
    return bool(border.mean() > _BORDER_SHARE)


def find_outside(ground: Bools, gap_cells: float) -> Bools:
    """Return the cells (h, w) of the ground that a disc of the diameter ``gap_cells`` reaches from beyond the image."""
    radius = gap_cells / 2 + 0.5  # distances are measured to the centres of the wall cells
    margin = math.ceil(radius) + 2
    padded = np.pad(ground, margin, constant_values=True)
    centres, _ = scipy.ndimage.label(scipy.ndimage.distance_transform_edt(padded) > radius)
    swept = scipy.ndimage.distance_transform_edt(centres != centres[0, 0]) <= radius
    outside: Bools = ground & swept[margin:-margin, margin:-margin]
    return outside


def find_gaps(inside: Bools, outside: Bools) -> list[Ints]:
    """Return the cells (n, 2), as column and row, at which the inside of a building meets the outside, gap by gap."""
    gaps, _ = scipy.ndimage.label(inside & scipy.ndimage.binary_dilation(outside), structure=np.ones((3, 3)))
    return [np.column_stack(cells[::-1]) for cells in scipy.ndimage.value_indices(gaps, ignore_value=0).values()]


def find_building(ground: Bools, free: Bools, cell_m: float) -> Bools | None:
    """Return the free cells (h, w) of the building that stands on the ground; None if there is no single building.

    The building is the hole in the ground that holds most of the other free cells.

    Args:
        ground: (h, w) the cells of the ground.
        free: (h, w) all free cells.
        cell_m: length of a cell's side.
    """
    holes, count = scipy.ndimage.label(~ground, structure=np.ones((3, 3)))
    holes[~free] = 0
    sizes = count_values(holes, count + 1)
    sizes[0] = 0

    if 2 * sizes.max() <= sizes.sum() or sizes.max() * cell_m**2 < LEAST_BUILDING_M2:
        return None
    building: Bools = holes == sizes.argmax()
    return building
