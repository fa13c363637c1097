"""The region in sight of a place, against lines of sight to points."""

from __future__ import annotations

import numpy as np
import pytest
import shapely
from hypothesis import given, settings
from hypothesis import strategies as st

import maps
from planning.environment import Environment
from planning.environment.visible_region import find_ring, visible_region
from tests.planning.environment.region_by_walls import region_by_walls
from tests.planning.polygons import environment_of, free_points, wall_points


@pytest.mark.parametrize("name", ["office", "room3", "maze", "l457"])
def test_holds_exactly_the_points_in_line_of_sight(name: str) -> None:
    environment = Environment.load(maps.path(name))
    rng = np.random.default_rng(7)
    x0, y0, x1, y1 = environment.bounds
    points = rng.uniform((x0, y0), (x1, y1), (1500, 2))
    points = points[environment.contains(points)]
    # Corners are where sight changes; places on walls see along them.
    places = [*points[:12], *environment.vertices[:6], *environment.walls[:4].mean(axis=1)]
    for place in places:
        region = visible_region(environment, (float(place[0]), float(place[1])))
        assert region.is_valid and shapely.covers(shapely.buffer(environment.polygon, 1e-6), region)
        seen = np.asarray(environment.line_of_sight(place, points))
        clear = shapely.distance(region.boundary, shapely.points(points)) > 1e-6
        assert (shapely.contains_xy(region, points)[clear] == seen[clear]).all(), f"seen from {place}"
        assert seen.any() and not seen.all()


def test_a_convex_room_is_all_in_sight() -> None:
    room = Environment([(0, 0), (4, 0), (5, 3), (0, 3)])
    assert shapely.symmetric_difference(visible_region(room, (1.0, 1.0)), room.polygon).area < 1e-9
    assert visible_region(room, (0.0, 0.0)).area == pytest.approx(room.area)


@pytest.mark.parametrize(("seed", "place"), [(1, 1), (23, 4), (105, 2)])
def test_repeated_corners_do_not_hide_the_region(seed: int, place: int) -> None:
    """From these places, rounding can make the ring cross itself; what was left of it then was empty."""
    environment = environment_of(seed)
    x, y = free_points(environment, 10, np.random.default_rng(seed))[place]
    assert visible_region(environment, (float(x), float(y))).area > 1.0


@given(seed=st.integers(0, 10_000))
@settings(deadline=None, max_examples=10)
def test_equals_the_region_by_walls(seed: int) -> None:
    environment = environment_of(seed)
    for x, y in free_points(environment, 5, np.random.default_rng(seed)).tolist():
        region = visible_region(environment, (x, y))
        expected = region_by_walls(environment, (x, y))
        if expected.area > 0.0:  # see above
            assert shapely.symmetric_difference(region, expected).area < 1e-6, f"{environment.name} from ({x}, {y})"


@given(seed=st.integers(0, 10_000))
@settings(deadline=None, max_examples=10)
def test_a_ring_that_is_said_not_to_cross_itself_does_not(seed: int) -> None:
    """By shapely, which is asked only about the others: those of places beside walls, where rounding decides."""
    environment = environment_of(seed)
    rng = np.random.default_rng(seed)
    free = free_points(environment, 20, rng)
    near = wall_points(environment, 60, rng)
    near += rng.normal(size=near.shape) * environment.tolerance_m * rng.choice([1.0, 1e2, 1e4], (len(near), 1))
    for x, y in np.concatenate([free, near[environment.contains(near)]]).tolist():
        ring, simple = find_ring(x, y, environment.triangles)
        assert not simple or shapely.Polygon(ring).is_valid, f"{environment.name} from ({x}, {y})"
    assert sum(find_ring(x, y, environment.triangles)[1] for x, y in free.tolist()) > 15
