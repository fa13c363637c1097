"""The public visibility polygon, against lines of sight to random points."""

import math

import numpy as np
import pytest
import shapely

import maps
from planning import Environment, visibility_polygon
from tests.planning.buildings import houses
from tests.planning.polygons import environment_of, free_points

PILLAR = Environment([(0, 0), (10, 0), (10, 10), (0, 10)], [[(4, 4), (6, 4), (6, 6), (4, 6)]])


def assert_agrees(floor, eye, points, range_m=math.inf):
    polygon = visibility_polygon(floor, eye, range_m)
    assert isinstance(polygon, shapely.Polygon) and polygon.is_valid
    assert polygon.distance(shapely.Point(eye)) < 1e-6

    distances_m = np.hypot(*(points - eye).T)
    expected = floor.line_of_sight(eye, points) & (distances_m <= range_m)
    is_clear = shapely.distance(polygon.boundary, shapely.points(points)) > 1e-6
    is_clear &= np.abs(distances_m / range_m - 1.0) > 1e-4
    assert np.array_equal(shapely.contains_xy(polygon, points)[is_clear], expected[is_clear]), f"seen from {eye}"


@pytest.mark.parametrize("range_m", [math.inf, 3.0])
@pytest.mark.parametrize("source", ["office", "room3", 1, 23, 105])
def test_the_polygon_holds_the_points_in_sight_also_from_walls_and_corners(source, range_m):
    floor = Environment.load(maps.path(source)) if isinstance(source, str) else environment_of(source)
    chance = np.random.default_rng(3)
    points = free_points(floor, 1500, chance)
    walls = chance.permutation(floor.walls)[:15]
    for eye in [*points[:10], *walls[:, 0], *walls.mean(axis=1)]:
        assert_agrees(floor, eye, points, range_m)


def test_areas_are_those_of_plain_geometry():
    assert visibility_polygon(PILLAR, (4, 5)).area == pytest.approx(40.0)
    assert visibility_polygon(PILLAR, (4, 4)).area == pytest.approx(64.0)
    assert visibility_polygon(PILLAR, (4, 4), range_m=1.0).area == pytest.approx(0.75 * math.pi, rel=2e-4)
    assert visibility_polygon(PILLAR, (4, 4), range_m=1e300).area == pytest.approx(64.0)


def test_glass_is_looked_through_in_the_map_for_sight():
    glazed = PILLAR.with_see_through([shapely.box(4, 4, 6, 6)])
    assert visibility_polygon(glazed, (4, 5)).area == pytest.approx(40.0)
    assert visibility_polygon(glazed.in_sight, (4, 5)).area == pytest.approx(100.0)


def test_in_a_building_the_polygon_stays_on_its_storey_or_flight():
    house = houses.house()
    points = houses.draw(house, 1500)
    assert len(set(house.building.layers_of(points[:40]))) == house.building.layers
    for eye in points[:40]:
        assert_agrees(house, eye, points)


@pytest.mark.parametrize(
    ("point", "range_m", "words"),
    [
        ((5, 5), 1.0, r"\(5, 5\) is outside the floor or in an obstacle"),
        ((-1, 5), 1.0, "outside the floor"),
        ((math.nan, 5), 1.0, "two finite numbers"),
        ([(1, 1), (2, 2)], 1.0, "two finite numbers"),
        ((1, 1), 0.0, "above 0"),
        ((1, 1), math.nan, "above 0"),
    ],
)
def test_bad_arguments_are_refused(point, range_m, words):
    with pytest.raises(ValueError, match=words):
        visibility_polygon(PILLAR, point, range_m)


def test_a_point_outside_a_building_is_named_with_its_storey():
    house = houses.house()
    with pytest.raises(ValueError, match=r"\(20, 5\) on storey first is outside"):
        visibility_polygon(house, house.space.position(20.0, 5.0, "first"))
