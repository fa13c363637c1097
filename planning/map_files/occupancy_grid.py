"""Converts ROS occupancy grids (`map_server`: a YAML file beside an image) into polygonal environments.

Cells are free by the rules of map_server. One component of free cells, connected by sides, becomes a polygon with
holes. Four changes are made, in this order:

- *Specks* become free. A speck is a small group of occupied or unknown cells, connected by sides or corners, with free
  cells all around it. Its area is at most `SPECK_AREA_M2` (10 cm by 10 cm) or the file's ``speck_area_m2``. The map's
  assumptions report the number of specks on the floor, because they may be pillars.
- *Crannies* are filled. A cranny is a place that a disc cannot get near if its radius is the tolerance: a slit between
  boards, the inside of a pallet, or a crack in a wall. This may also close a passage narrower than twice the tolerance.
  The space behind that passage is then another component.
- Of two free cells that meet in a corner only, one is removed, so that walls never touch themselves.
- The outline is simplified, towards the inside only: no point of the polygon lies in a cell that is not free. Every
  point that is cut off, and every cranny, lies within the tolerance of a cell that is not free.

Isolated free cells and rooms behind windows are other components, and are left out. The tolerance is two cells
by default; the environment's `source` states it.

Bodies cannot enter unexplored space, but lines of sight and range measurements may pass through it. So the environment
also has the outline of floor and unexplored space together (:attr:`~planning.environment.Environment.unwalled`).
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import numpy as np
import scipy  # loads ndimage when it is first used, and grids that are too large need none
import shapely
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats
from planning.environment.plan_doubts import PlanDoubt
from planning.environment.space_parts import find_part
from planning.map_files.choices import LEAST_SHARE, Choices
from planning.map_files.grey_walls import describe_grey_walls
from planning.map_files.grid_corners import count_cell_corners, count_sure_corners
from planning.map_files.grid_file import GRID_SOURCE, BadGrid, GridFile
from planning.map_files.grid_image import GridCells, count_values, read_cells
from planning.map_files.outer_ground import (
    LEAST_BUILDING_M2,
    WIDEST_GAP_M,
    find_building,
    find_gaps,
    find_outside,
    is_ground,
)
from planning.map_files.outer_walls import DOOR_M

if TYPE_CHECKING:
    from planning.environment import Environment

__all__ = ["BadGrid", "load_occupancy_grid", "outline_grid"]

WHOLE_FLOOR = 0.9
"""If the floor has less than this share of the free cells, an assumption reports that. Scans always have some free
cells behind glass."""

_OPEN_GROUND = 0.8
"""Ground without a single building is taken for the floor if it has at least this share of the free cells."""

TOLERANCE_CELLS = 2
"""Default distance from walls within which the outline may be simplified, in cells."""


MOST_SURE_CORNERS = 15_000
"""Limit on the lower bound of an outline's corners (:mod:`planning.map_files.grid_corners`). At this limit, an outline
of plain walls has up to 20,000 corners."""

MOST_CELL_CORNERS = 500_000
"""Limit on the corners of a grid's cell-by-cell outline. A scanned hospital has 13,000."""


@dataclass(frozen=True, slots=True)
class _Part:
    """Cells connected by sides."""

    cells: Bools
    """(h, w) bool: the cells of the part."""
    depth: Floats
    """(h, w) float, cells: distance from each cell's centre to the centre of the nearest cell that is not free."""

    def deepest_cell(self) -> tuple[int, int]:
        """Return (row, column) of the part's cell that is farthest from the walls."""
        row, column = np.unravel_index(np.argmax(np.where(self.cells, self.depth, 0)), self.cells.shape)
        return int(row), int(column)


def load_occupancy_grid(
    path: str | Path,
    containing: ArrayLike | None = None,
    tolerance_m: float | None = None,
    choices: Choices | None = None,
) -> Environment:
    """Environment of a ROS occupancy grid, in metres in the grid's map frame, named after the file.

    Args:
        path: the YAML file, with `image` (PGM or PNG, relative to it), `resolution` [m per cell], `origin` [x, y, yaw]
            of the lower left corner, `negate`, `occupied_thresh`, `free_thresh` and, if not trinary, `mode`. Unexplored
            cells are not free, nor are cells between the two thresholds in mode `scale`. In mode `raw` a shade is an
            occupancy in percent, free below `free_thresh`, and `negate` has no effect (as in Nav2).
        containing: (2,) metres: take the component that holds this point, instead of the largest. The simplification
            never cuts off the point's cell.
        tolerance_m: distance from walls within which the outline may be simplified; at least one cell, two by default.
            A greater tolerance gives fewer corners and fewer cells to plan on. Keep it below the robots' radius.
        choices: the user's choices after the file's name. If they are given and name no part, a building is preferred
            to the free ground around it, and a floor that is a small part of the free cells is refused.

    Raises:
        BadGrid: the grid cannot be read or used.
    """
    path = Path(path)
    grid = GridFile(path)
    if tolerance_m is None:
        tolerance_m = TOLERANCE_CELLS * grid.resolution_m
    if not 1 <= _in_cells(grid, tolerance_m) < math.inf:
        raise BadGrid(
            f"{path}: the tolerance of {tolerance_m} m is not a length, or finer than the grid: "
            f"give at least its resolution, {grid.resolution_m} m"
        )
    return outline_grid(grid, read_cells(grid), containing, tolerance_m, choices)


def outline_grid(
    grid: GridFile, cells: GridCells, containing: ArrayLike | None, tolerance_m: float, choices: Choices | None
) -> Environment:
    """As :func:`load_occupancy_grid`, for cells that have been read, and a tolerance of at least one cell."""
    path = grid.path
    tolerance = _in_cells(grid, tolerance_m)
    _check_corners(grid, cells.free, tolerance, containing)
    from planning.environment import Environment  # compiled code takes a second, and grids that are too large need none
    from planning.environment.original_plan import OriginalPlan
    from planning.map_files.grid_outline import outline

    free = without_specks(cells.free, grid.speck_area_m2 / grid.resolution_m**2)
    if not free.any():
        raise BadGrid(f"{path}: the grid has no free cell: check 'negate', 'free_thresh' and 'mode' against the image")
    cell = None if containing is None else _cell_at(grid, containing, free)
    floor = _spacious_part(free, tolerance, cell)
    if floor is None:
        raise BadGrid(
            f"{path}: the free floor is nowhere wider than twice the tolerance of {tolerance_m:g} m: "
            f"give a smaller one, at least the resolution of {grid.resolution_m} m, or check 'negate' against the image"
        )
    if containing is not None and np.count_nonzero(floor.cells & (floor.depth > tolerance)) == 1:
        raise BadGrid(
            f"{path}: {_name(containing)} is in a gap no wider than twice the tolerance of {tolerance_m:g} m: "
            "choose a point on open floor, or give a smaller tolerance"
        )

    doubts: list[PlanDoubt] = []
    may_choose = choices is not None and not choices.accepts_part
    if may_choose and is_ground(floor.cells):
        floor, free, doubts = _close_gaps(grid, floor, free, tolerance, cell)
    if choices is not None and may_choose and containing is None:
        if is_ground(floor.cells):
            floor, free = _choose_side(grid, choices, floor, free, tolerance)
            _check_corners(grid, cells.free, tolerance, _position_in(grid, floor))
        choices.question_part(_area_m2(grid, floor.cells), _area_m2(grid, free), None, "open the doors in the image")
    share = np.count_nonzero(floor.cells) / np.count_nonzero(free)

    if specks := scipy.ndimage.label(floor.cells & ~cells.free, structure=np.ones((3, 3)))[1]:
        noun = "specks" if specks > 1 else "speck"
        grid.assumptions.append(
            f"taken for noise: {specks:,} {noun} of at most {grid.speck_area_m2:g} m² on the floor; "
            f"to keep posts and legs, write 'speck_area_m2: 0' into {grid.yaml_name}"
        )
    if share < WHOLE_FLOOR:
        grid.assumptions.append(
            f"{share:.0%} of the free cells; the others are not connected to these, or lie in narrow gaps"
        )
    if cells.unexplored.any():
        grid.assumptions.extend(describe_grey_walls(grid, floor.cells, cells.unexplored))

    rings = [grid.to_map(ring) for ring in outline(floor.cells, floor.depth, tolerance)]
    height, width = free.shape
    corners = grid.to_map(np.array([(0, 0), (width, 0), (width, height), (0, height)]))
    west, south = corners.min(axis=0).tolist()
    east, north = corners.max(axis=0).tolist()
    environment = Environment(
        rings[0],
        rings[1:],
        name=path.stem,
        source=f"{GRID_SOURCE} {path.name}, outline within {tolerance_m:.3g} m of its walls",
        assumptions=grid.assumptions,
        unwalled=_bound_unwalled(grid, cells, floor, rings, tolerance),
    )
    return environment.with_doubts(doubts).with_plan(OriginalPlan(path.absolute(), (west, south, east, north)))


def _in_cells(grid: GridFile, length_m: float) -> float:
    return length_m / grid.resolution_m + 1e-9


def _area_m2(grid: GridFile, cells: Bools) -> float:
    return int(np.count_nonzero(cells)) * grid.resolution_m**2


def _position_in(grid: GridFile, part: _Part) -> Floats:
    """Return a position (2,) on the open floor of a part; metres, map frame."""
    row, column = part.deepest_cell()
    position: Floats = grid.to_map(np.array([(column, row), (column + 1, row + 1)])).mean(axis=0)
    return position


def _close_gaps(
    grid: GridFile, ground: _Part, free: Bools, tolerance: float, cell: tuple[int, int] | None
) -> tuple[_Part, Bools, list[PlanDoubt]]:
    """Cut off the ground where it leaks into a building through gaps, unless ``cell`` lies outside that building.

    Returns:
        The floor, the free cells (h, w) of which it is a part, and a doubt for each gap. Without a gap, the floor is
        still the ground.
    """
    outside = find_outside(ground.cells, WIDEST_GAP_M / grid.resolution_m)
    building = find_building(outside, free, grid.resolution_m)
    if building is None or (cell is not None and not building[cell]):
        return ground, free, []
    inside = _spacious_part(building, tolerance, cell)
    if inside is None or _area_m2(grid, inside.cells & ground.cells) < LEAST_BUILDING_M2:
        return ground, free, []

    doubts = []
    for cells in find_gaps(inside.cells, outside):
        middles = shapely.MultiPoint((grid.to_map(cells) + grid.to_map(cells + 1)) / 2)
        width_m = 2 * float(shapely.minimum_bounding_radius(middles)) + grid.resolution_m
        doubts.append(PlanDoubt("gap", middles.convex_hull.buffer(2 * grid.resolution_m, quad_segs=2), width_m))
    grid.assumptions.append(
        f"left out: {_area_m2(grid, outside):,.0f} m² around the building, to which only gaps in its walls lead; "
        "keep it with part=largest behind #"
    )
    return inside, building, doubts


def _choose_side(grid: GridFile, choices: Choices, ground: _Part, free: Bools, tolerance: float) -> tuple[_Part, Bools]:
    """Choose between the ground and the space that it surrounds, and add the choice to the grid's assumptions.

    Returns:
        The floor, and the free cells (h, w) of which it is the largest part.

    Raises:
        BadGrid: the ground surrounds much space, and no part of that space is clearly the floor.
    """
    building = find_building(ground.cells, free, grid.resolution_m)
    inside = _spacious_part(free & ~ground.cells if building is None else building, tolerance, None)
    if inside is None:
        if _has_open_building(grid, ground, free):
            grid.assumptions.append("the floor includes the ground around the walls; to leave it out, shut the doors")
        return ground, free

    x, y = _position_in(grid, inside)
    to_inside = f"put the base station there, as at {x:.2f},{y:.2f}"
    to_outside = f"take the outside with {choices.spell(part='largest')}"
    ground_m2 = _area_m2(grid, ground.cells)
    inside_m2 = _area_m2(grid, inside.cells)

    if building is not None and inside_m2 >= LEAST_SHARE * _area_m2(grid, building):
        grid.assumptions.append(f"left out: {ground_m2:,.0f} m² around the building; {to_outside}")
        return inside, building
    if building is None and ground_m2 >= _OPEN_GROUND * _area_m2(grid, free):
        grid.assumptions.append(f"the floor lies outside all closed walls; to take a space within them, {to_inside}")
        return ground, free
    raise BadGrid(
        f"{grid.path}: the largest free area lies outside the walls, and the rooms within them are shut: open the "
        f"doors in the image, or choose a room and {to_inside}, or {to_outside}"
    )


def _has_open_building(grid: GridFile, ground: _Part, free: Bools) -> bool:
    """Whether the ground leads into a building through doors."""
    building = find_building(find_outside(ground.cells, DOOR_M / grid.resolution_m), free, grid.resolution_m)
    return building is not None and _area_m2(grid, building & ground.cells) >= LEAST_SHARE * _area_m2(grid, building)


def _check_corners(grid: GridFile, free: Bools, tolerance: float, containing: ArrayLike | None) -> None:
    """Raise BadGrid if the map has too many corners. Tracing the outline to count them would take many seconds."""
    of_cells = count_cell_corners(free)
    if of_cells > MOST_CELL_CORNERS:
        raise BadGrid(
            f"{grid.path}: its cells have {of_cells:,} corners, and at most {MOST_CELL_CORNERS:,} are read: clean the "
            "image of noise, cut it, or save it with a coarser resolution"
        )
    if of_cells <= MOST_SURE_CORNERS:
        return

    cell = None
    if containing is not None:
        column, row = np.floor(grid.to_lattice(containing)).astype(int).tolist()
        if not (0 <= row < free.shape[0] and 0 <= column < free.shape[1]):
            return
        cell = row, column
    speck = grid.speck_area_m2 / grid.resolution_m**2
    if count_sure_corners(free, tolerance, speck, cell, MOST_SURE_CORNERS) > MOST_SURE_CORNERS:
        raise BadGrid(
            f"{grid.path}: its walls have over {MOST_SURE_CORNERS:,} corners, more than are read: "
            f"give a tolerance above {tolerance * grid.resolution_m:g} m, or cut the grid"
        )


def _bound_unwalled(
    grid: GridFile, cells: GridCells, floor: _Part, rings: Sequence[Floats], tolerance: float
) -> Environment | None:
    """Floor and unexplored space together; None if no unexplored space borders on the floor.

    Args:
        grid: places the cells on the map.
        cells: the cells of the whole grid.
        floor: the cells of the map.
        rings: the outline of the floor, which becomes a part of the result.
        tolerance: in cells; gaps between wall cells that are narrower than twice this are closed.
    """
    from planning.environment import Environment
    from planning.map_files.grid_outline import outline

    beside = scipy.ndimage.binary_dilation(floor.cells)
    if not (beside & cells.unexplored).any():
        return None
    part = _spacious_part(without_specks(cells.free | cells.unexplored, 1), tolerance, floor.deepest_cell())
    if part is None:
        return None
    outlines = [grid.to_map(ring) for ring in outline(part.cells, part.depth, tolerance)]
    # The two outlines are simplified separately, so the floor's outline may stick out of the other a little.
    both = shapely.union(shapely.Polygon(rings[0], rings[1:]), shapely.Polygon(outlines[0], outlines[1:]))
    space = find_part(both, None, widen=True)
    return Environment(space.outer, space.holes)


def _cell_at(grid: GridFile, point: ArrayLike, free: Bools) -> tuple[int, int]:
    """Return (row, column) of the free cell that holds a point. Between cells, the first free cell is taken."""
    x, y = grid.to_lattice(point)
    for row in sorted({math.floor(y - 1e-9), math.floor(y + 1e-9)}):
        for column in sorted({math.floor(x - 1e-9), math.floor(x + 1e-9)}):
            if 0 <= row < free.shape[0] and 0 <= column < free.shape[1] and free[row, column]:
                return row, column
    raise BadGrid(f"{grid.path}: {_name(point)} is not in a free cell of the grid: choose a point on free floor")


def without_specks(free: Bools, most_cells: float) -> Bools:
    """Return the free cells, with specks made free.

    A group at the image's border is not a speck, because it may continue beyond the image.
    """
    labels, count = scipy.ndimage.label(~free, structure=np.ones((3, 3)))
    small = count_values(labels, count + 1) <= most_cells + 1e-9
    for border in (labels[0], labels[-1], labels[:, 0], labels[:, -1]):
        small[border] = False
    small[0] = True
    freed: Bools = small[labels]
    return freed


def _without_crannies(free: Bools, depth: Floats, tolerance: float) -> Bools:
    """Return the free cells that are near a cell deeper than the tolerance.

    *Near* is √2 times the tolerance: the distance from the centre of a disc to a square corner that the disc touches.
    """
    from planning.map_files.grid_distances import find_near

    return free & find_near(depth > tolerance, math.sqrt(2) * tolerance)


def _spacious_part(free: Bools, tolerance: float, cell: tuple[int, int] | None) -> _Part | None:
    """Return the largest part of the free cells after crannies are filled, or the part that contains ``cell``.

    Returns None if there are only crannies.
    """
    from planning.map_files.grid_distances import measure_depths
    from planning.map_files.grid_outline import without_pinches

    depth = measure_depths(free)
    if cell is not None:
        depth[cell] = np.inf
    spacious = _without_crannies(free, depth, tolerance)
    if not spacious.any():
        return None
    return _Part(_component(without_pinches(_component(spacious, cell), depth), cell), depth)


def _component(free: Bools, cell: tuple[int, int] | None) -> Bools:
    """Free cells connected by sides to `cell`, or, if that is None, the largest component."""
    labels, count = scipy.ndimage.label(free)
    label = labels[cell] if cell is not None else 1 + count_values(labels, count + 1)[1:].argmax()
    joined: Bools = labels == label
    return joined


def _name(point: ArrayLike) -> str:
    x, y = np.asarray(point, dtype=float)
    return f"({x:g}, {y:g})"
