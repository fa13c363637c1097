"""The occupancy grid is the map: compared with it at each cell."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

from agents.belief.map_areas import area_of
from agents.ros2 import map_grid
from planning.environment import Environment

OUTER = [(1.0, 2.0), (9.0, 2.0), (8.0, 7.5), (1.0, 6.0)]
HOLE = [(3.0, 3.0), (5.0, 3.3), (4.0, 5.0)]
THIN = [(6.0, 3.0), (6.01, 3.0), (6.01, 5.0), (6.0, 5.0)]
HOLE_IN_HALL = [(2.0, 1.0), (3.0, 1.0), (3.0, 3.0), (2.0, 3.0)]


@pytest.mark.parametrize("most", [map_grid.MOST_CELLS, 2000])
def test_cells_are_what_the_map_has_there(most: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(map_grid, "MOST_CELLS", most)
    unwalled = Environment([*OUTER[:2], (8.5, 7.5), (1.0, 7.0)], [HOLE, THIN])
    environment = Environment(OUTER, [HOLE, THIN], unwalled=unwalled)
    grid = map_grid.map_grid(environment, "map")
    info = grid.info
    cell_m = grid.info.resolution
    assert info.width * info.height <= 1.3 * most
    data = np.array(grid.data).reshape(info.height, info.width)
    rows, columns = np.indices(data.shape)
    centers = shapely.points(
        info.origin.position.x + cell_m * (columns + 0.5), info.origin.position.y + cell_m * (rows + 0.5)
    )
    borders = shapely.union(environment.polygon.boundary, unwalled.polygon.boundary)
    clear = shapely.distance(borders, centers) > 1.5 * cell_m
    free = shapely.covers(environment.polygon, centers)
    known = shapely.covers(shapely.Polygon(OUTER), centers)
    assert clear.mean() > 0.5
    assert (data[clear & free] == map_grid.FREE).all()
    assert (data[clear & known & ~free] == map_grid.WALL).all()
    assert (data[clear & ~known] == map_grid.UNKNOWN).all()
    bottom, top = (int((y - info.origin.position.y) / cell_m) for y in (3.0, 5.0))
    left = int((5.9 - info.origin.position.x) / cell_m)
    beside = data[bottom + 1 : top, left : left + round(0.2 / cell_m) + 1]
    assert (beside == map_grid.WALL).any(axis=1).all(), "a wall that is thinner than a cell has no gaps"


def test_cells_are_what_a_revision_has_there() -> None:
    """A hall, whose right half is unexplored. Each rectangle below says what the grid must have in it."""
    box = shapely.box
    plan = Environment(
        box(0, 0, 6, 4).exterior.coords,
        [HOLE_IN_HALL],
        unwalled=Environment(box(0, 0, 12, 4).exterior.coords, [HOLE_IN_HALL]),
    )
    found = box(5.9, 0, 8, 4)
    opened = box(1.9, 1.5, 3.1, 2.5)
    stops = {"obstacle": box(7, 1, 7.5, 2), "closed": box(4, 0, 4.5, 4), "blocked": box(0.5, 0.5, 1, 1)}
    leg = box(5.01, 3.01, 5.02, 3.02)
    doubted = box(2, 2.6, 3, 3)
    shapes = {"floor": found, "opened": opened, "thin": leg, "doubted": doubted, **stops}
    grid = map_grid.map_grid(plan, "map", [area_of(kind, shape) for kind, shape in shapes.items()])
    assert grid.info == map_grid.map_grid(plan, "map").info, "Nav2 would resize its costmap"
    cell_m = grid.info.resolution
    origin = grid.info.origin.position
    data = np.array(grid.data).reshape(grid.info.height, grid.info.width)
    rows, columns = np.indices(data.shape)
    centers = shapely.points(origin.x + cell_m * (columns + 0.5), origin.y + cell_m * (rows + 0.5))
    walls = shapely.union_all([shapely.Polygon(HOLE_IN_HALL) - opened, *stops.values()])
    assert (data[shapely.contains(walls, centers)] == map_grid.WALL).all()
    assert (data[shapely.contains((box(0, 0, 8, 4) - walls - leg).buffer(-cell_m), centers)] == map_grid.FREE).all()
    assert (data[shapely.contains(box(8, 0, 12, 4), centers)] == map_grid.UNKNOWN).all()
    assert data.flat[shapely.distance(leg, centers).argmin()] == map_grid.WALL, "a chair's leg is smaller than a cell"


def test_a_wall_that_scanners_see_through_stays_a_wall_for_nav2() -> None:
    plan = Environment(shapely.box(0, 0, 6, 4).exterior.coords, [HOLE_IN_HALL])
    seen = area_of("floor", shapely.Polygon(HOLE_IN_HALL).buffer(0.2))
    assert list(map_grid.map_grid(plan, "map", [seen]).data) == list(map_grid.map_grid(plan, "map").data)
