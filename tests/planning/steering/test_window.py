"""The grids around a robot, against shapely's distances and the exact shortest paths."""

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import length, walk
from planning.steering.window import (
    centre_route,
    draw_capsules,
    interpolate,
    look_up_way,
    measure_clearances,
    measure_ways,
)

CELL_M = 0.05
CLEAR_M = 0.25
FLOOR = shapely.box(0.5, 0.5, 7.5, 7.5) - shapely.box(3.9, 0.0, 4.0, 5.5)
"""Two rooms with a thin wall between them."""

NO_OBSTACLES = np.empty((0, 5))


def _clearances(floor=FLOOR):
    ring = np.array(floor.exterior.coords)
    walls = np.column_stack([ring[:-1], ring[1:], np.zeros(len(ring) - 1)])
    return measure_clearances(walls, 0.0, 0.0, CELL_M, 161, 1.0), 0.0, 0.0, CELL_M


def _shortest():
    return GeodesicMap(Environment(FLOOR.buffer(-CLEAR_M, quad_segs=4).exterior.coords[:-1]))


def _route(path):
    return walk(path, np.append(np.arange(0.0, length(path), 0.08), length(path)))


def test_clearances_are_the_distances_from_the_walls():
    grid = _clearances()
    for x, y in np.random.default_rng(0).uniform(0.0, 8.0, (500, 2)):
        exact_m = min(FLOOR.exterior.distance(shapely.Point(x, y)), 1.0)
        assert interpolate(*grid, x, y) == pytest.approx(exact_m, abs=CELL_M / np.sqrt(2))


def test_the_way_left_goes_round_a_thin_wall():
    shortest = _shortest()
    goal = (5.0, 1.5)
    ways = measure_ways(_clearances(), 0.1, _route(shortest.path((3.0, 1.5), goal)), 7.0, CLEAR_M, NO_OBSTACLES)
    for x, y in np.random.default_rng(1).uniform(0.9, 7.1, (200, 2)):
        if abs(x - 3.95) > 0.45:
            exact_m = shortest.length((x, y), goal)
            # Fast sweeping is of the first order: it errs by some cells, and by some per cent on diagonals.
            assert look_up_way(ways, 0.0, 0.0, 0.1, x, y) - 7.0 == pytest.approx(exact_m, abs=0.2 + 0.04 * exact_m)


def test_the_way_left_goes_round_a_body_that_stands():
    route = _route(np.array([(1.0, 6.5), (7.0, 6.5)]))
    body = np.array([(2.5, 6.5, 2.5, 6.5, 0.9)])
    free, hindered = (measure_ways(_clearances(), 0.1, route, 0.0, CLEAR_M, one) for one in (NO_OBSTACLES, body))
    before, behind = ([look_up_way(one, 0.0, 0.0, 0.1, x, 6.5) for one in (free, hindered)] for x in (1.4, 5.0))
    assert before[1] > before[0] + 0.5
    assert behind[1] == pytest.approx(behind[0])


def test_a_centred_route_keeps_its_ends_and_clears_the_corner():
    route = _route(_shortest().path((3.0, 1.5), (5.0, 1.5)))
    centred = centre_route(route, _clearances(), 0.4)
    assert shapely.distance(FLOOR.exterior, shapely.points(route)).min() < CLEAR_M + 0.01
    assert shapely.distance(FLOOR.exterior, shapely.points(centred)).min() > 0.38
    assert np.array_equal(centred[[0, -1]], route[[0, -1]])


def test_capsules_that_are_drawn_later_count_like_the_first():
    chance = np.random.default_rng(2)
    capsules = np.column_stack([chance.uniform(-2.0, 5.0, (8, 4)), chance.uniform(0.0, 0.3, 8)])
    clearances = measure_clearances(capsules[:3], 0.0, 0.0, 0.1, 30, 0.7)
    draw_capsules(clearances, 0.0, 0.0, 0.1, capsules[3:], 0.7)

    nodes = shapely.points(0.1 * np.indices((30, 30)).transpose(1, 2, 0))
    axes = shapely.linestrings(capsules[:, :4].reshape(-1, 2, 2))
    expected = (shapely.distance(nodes[..., None], axes) - capsules[:, 4]).min(axis=2, initial=0.7)
    assert clearances == pytest.approx(expected)


def test_each_way_solves_the_eikonal_equation_at_its_node():
    route = _route(_shortest().path((3.0, 1.5), (5.0, 1.5)))
    ways = measure_ways(_clearances(), 0.1, route, 0.0, CLEAR_M, NO_OBSTACLES)
    room = ways[10:34, 10:70]  # the room without the goal
    slopes_x = np.maximum(room[1:-1, 1:-1] - np.minimum(room[:-2, 1:-1], room[2:, 1:-1]), 0.0)
    slopes_y = np.maximum(room[1:-1, 1:-1] - np.minimum(room[1:-1, :-2], room[1:-1, 2:]), 0.0)
    assert np.hypot(slopes_x, slopes_y) == pytest.approx(0.1, abs=0.02)
