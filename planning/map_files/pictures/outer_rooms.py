"""Finds the rooms that only windows separate from the outside, so that the walls alone do not enclose them."""

from __future__ import annotations

from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools
from planning.map_files.pictures.cell_grid import SheetGrid
from planning.map_files.pictures.strokes import Blots, at_least, closed, grown, opened

_LEAST_M2: Final = 1.0
_LEAST_DOUBTED_M2: Final = 4.0
_WINDOW_M: Final = 0.4
"""The lines of a window lie within this width."""
_DOOR_M: Final = 1.5


def find_outer_rooms(
    grid: SheetGrid, lines: Bools, walls: Bools, footprint: shapely.Geometry
) -> tuple[list[BaseGeometry], list[BaseGeometry]]:
    """Return the areas beside a footprint that thin lines enclose: the rooms, and the areas that may be rooms.

    A room has windows towards the outside, or lies wide open to the floor. In contrast, a terrace or a yard has only a
    single line around it, and is entered through a door. All areas are in metres, map frame.

    Args:
        grid: the grid of the masks.
        lines: (h, w): all ink, in any colour and however faint.
        walls: (h, w): the cells of the walls.
        footprint: the area that the walls enclose.
    """
    built = grid.cells(footprint) | walls
    ends = grown(lines & ~grown(built, 2), 3) & grown(walls, 3)  # a hairline fades just before it meets a wall
    lines = closed(lines | built | ends, 1)
    paper = Blots(~lines, diagonal=False)
    box = grid.cells(shapely.oriented_envelope(footprint).buffer(1.0, join_style="mitre"))
    outside = paper.cells((paper.shares(box) < 0.9) | paper.at_border())

    near = grid.count(_WINDOW_M)
    glazed = at_least(closed(lines & ~built, grid.count(0.17)), max(3, grid.count(0.08)))
    pockets = Blots(opened(~built & ~outside, grid.count(0.3)))

    rooms = []
    doubted = []
    for part in np.flatnonzero(pockets.areas * grid.cell_m**2 > _LEAST_M2).tolist():
        at, mask = pockets.around(part, 2 * near)
        border = grown(mask, 2) & ~grown(mask, 1)
        walled = border & grown(walls[at], 2)
        to_floor = border & grown(built[at], 1) & ~walled
        opening = border & ~walled & ~to_floor
        is_glazed = (opening & grown(glazed[at], 4)).sum() > 0.7 * opening.sum()
        is_open = to_floor.sum() > max(grid.count(_DOOR_M), 0.2 * border.sum())
        open_share = opening.sum() / max(border.sum(), 1)

        floor = opened((grown(mask, 3) & built[at]) | (mask & ~(glazed[at] & grown(outside[at], near))), 3)
        if (floor & ~lines[at]).sum() < 0.5 * mask.sum():
            continue
        area = shapely.union_all(grid.within(at).outlines(floor))

        # A corner room has windows on two sides. The strip between a dimension line and a wall has one long open side.
        is_compact = area.convex_hull.length**2 < 24 * area.area
        most_open = 0.65 if is_glazed and is_open else 0.52 if is_glazed and is_compact else 0.4
        if (is_glazed or is_open) and open_share < most_open:
            rooms.append(area)
        elif open_share < 0.7 and area.buffer(-0.7).area > 0.0 and area.area > _LEAST_DOUBTED_M2:
            doubted.append(area)
    return rooms, doubted
