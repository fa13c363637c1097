"""The local grid against shapely, in rooms with random pillars, also far from the origin and after it has moved."""

import math

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.environment.ray_cast import cast_rays
from planning.local_grid.cells import CELL_M
from planning.local_grid.grid import LocalGrid

ANGLES_RAD = np.radians(np.arange(360.0))


@pytest.mark.parametrize("seed", range(4))
def test_free_floor_hiding_places_and_fixed_hits_are_where_the_geometry_has_them(seed):
    chance = np.random.default_rng(seed)
    grid = LocalGrid(0.1)
    origin = tuple(chance.uniform(-900.0, 900.0, 2))
    room = Environment(origin + 3.5 * np.array([(-1, -1), (1, -1), (1, 1), (-1, 1)]))
    pillars = np.column_stack([origin + chance.uniform(1.0, 3.0, (5, 2)) * chance.choice([-1, 1], (5, 2)), [0.3] * 5])
    ranges_m = cast_rays(origin, 0.0, 360, 8.0, room.walls, pillars)
    hits = origin + ranges_m[:, None] * np.column_stack([np.cos(ANGLES_RAD), np.sin(ANGLES_RAD)])
    for time_s in (0.0, 0.5, 1.0):
        assert set(grid.read(hits, time_s).is_fixed) == {time_s == 1.0}
        grid.add_rays(np.full((360, 2), origin), ANGLES_RAD, ranges_m, ranges_m < math.inf, time_s)
        grid.add_hits(origin, hits, time_s)
    grid.add_rays(np.add([origin], (3.0, -2.5)), np.zeros(1), np.zeros(1), np.zeros(1, np.bool_), 1.0)
    seen = shapely.Polygon(hits)
    points = origin + chance.uniform(-5.0, 5.0, (3000, 2))
    cells = grid.read(points, 1.0)
    dense = shapely.Point(origin).buffer(4.0)  # farther out, a cell can lie between two rays
    assert (cells.free_s[shapely.contains_xy(seen.buffer(-2.0 * CELL_M) & dense, *points.T)] == 1.0).all()
    assert (cells.free_s[~shapely.contains_xy(seen.buffer(1.5 * CELL_M), *points.T)] == -math.inf).all()
    assert cells.was_empty.sum() > 500 and shapely.contains_xy(seen.buffer(CELL_M), *points[cells.was_empty].T).all()
    hiding = shapely.multipoints(grid.find_hiding_places(origin, 6.0, 1.0))
    assert not hiding.intersects(seen) and hiding.buffer(3.0 * CELL_M).covers(seen.buffer(0.25).boundary)


@pytest.mark.parametrize("least_m", [3.0, 3.4e38, 1.7e308])
def test_rays_without_an_echo_show_nothing_within_any_least_range(least_m):
    grid = LocalGrid(0.1)
    grid.add_rays(np.zeros((360, 2)), ANGLES_RAD, np.full(360, 3.0), np.zeros(360, np.bool_), 1.0, least_m)
    points = np.random.default_rng(0).uniform(-4.0, 4.0, (1000, 2))
    assert (grid.read(points, 1.0).free_s == -math.inf).all()
