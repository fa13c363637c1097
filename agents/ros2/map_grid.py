"""The map of a mission, with its corrections, as a ``nav_msgs/OccupancyGrid``."""

from __future__ import annotations

import math
from collections.abc import Collection
from typing import Any, Final

import numpy as np
import shapely

from agents.reporting.shown_floor import ShownFloor
from agents.ros2.messages import message
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.map_files import grid_writer
from protocol.messages import MapArea

FREE: Final = 0
WALL: Final = 100
UNKNOWN: Final = -1

CELL_M: Final = 0.05
"""Side of a cell, as in most maps of robots."""

MOST_CELLS: Final = 4_000_000
"""Greatest number of cells in a grid. A larger map gets larger cells."""

AROUND_M: Final = 10.0
"""Greatest distance that the grid reaches beyond the floor. Without a plan, unexplored space is a kilometre wide."""

OUTER_WALL_M: Final = 0.05
"""Thickness of the outer wall of the building. Nothing is known of what lies behind it."""


def map_grid(environment: Environment, frame: str, areas: Collection[MapArea] = (), storey: int = 0) -> Any:
    """Draw the map as a grid. Even a wall that is thinner than a cell is drawn.

    Cells outside the building and in unexplored space are unknown. Every obstacle for wheels is occupied. The cells of
    all revisions are aligned with each other, unless the map grows so large that the cells have to grow.

    Args:
        environment: the floor plan.
        frame: the name of the map's frame.
        areas: the corrections of one revision.
        storey: in a building, the number of the storey that is drawn, in the building's frame.

    Complexity: O(c log n) for c cells and n corners.
    """
    if isinstance(floor := environment, BuildingFloor):
        environment = next(layer for layer in floor.layers if floor.space.are_on_storey(layer.outer[0], storey))
        areas = [area for area in areas if floor.space.are_on_storey(area.outline[0], storey)]
    shown = ShownFloor(environment, areas)
    ground = shown.corrected.ground
    inside = shapely.union(ground, shown.unexplored)
    (low, high), (first, last) = (np.reshape(shapely.bounds(shape), (2, 2)) for shape in (inside, ground))
    low = np.maximum(low, first - AROUND_M)
    high = np.minimum(high, last + AROUND_M)
    cell_m = max(CELL_M, math.sqrt(float(np.prod(high - low)) / MOST_CELLS))
    # A border of unknown cells.
    low = (np.floor(low / cell_m) - 2.0) * cell_m
    high = high + 2.0 * cell_m

    building = shapely.union_all(shapely.polygons(shapely.get_exterior_ring(shapely.get_parts(inside))))
    walled = shapely.buffer(building, OUTER_WALL_M, join_style="mitre", mitre_limit=1.5)
    outside = shapely.difference(shapely.box(*(low - cell_m), *(high + cell_m)), walled)
    unknown = shapely.union(shown.unexplored, outside)
    shades = grid_writer.grid_shades(shown.corrected.drivable, unknown, low, high, cell_m)

    data = np.select([shades == grid_writer.FREE, shades == grid_writer.UNKNOWN], [FREE, UNKNOWN], WALL)
    x, y = floor.space.in_frame(low.tolist())
    info = {
        "resolution": cell_m,
        "width": data.shape[1],
        "height": data.shape[0],
        "origin": {"position": {"x": x, "y": y}, "orientation": {"w": 1.0}},
    }
    return message("nav_msgs/OccupancyGrid", header={"frame_id": frame}, info=info, data=data.ravel().tolist())
