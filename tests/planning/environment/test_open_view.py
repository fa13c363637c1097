"""Open views, against the exact distance from walls that shapely finds."""

from __future__ import annotations

import numpy as np
import shapely

import maps
from planning.environment import Environment
from planning.environment.open_view import is_view_open

OFFICE = Environment.load(maps.path("office"))


def test_a_view_is_open_only_if_it_keeps_clear_of_all_walls_and_nearly_always_then() -> None:
    chance = np.random.default_rng(1)
    low, high = np.array(OFFICE.bounds).reshape(2, 2)
    clear = found = 0
    for _ in range(3000):
        place = chance.uniform(low, high)
        middle = place + 3.0 * chance.normal(size=2)
        size_m = chance.uniform(0.05, 0.7)
        corners = middle + size_m * chance.normal(size=(12, 2))
        reach_m = chance.uniform(0.001, 0.3)
        between = shapely.convex_hull(shapely.multipoints(np.vstack([place, corners])))
        is_clear = OFFICE.surrounds(between) and shapely.distance(between, OFFICE.polygon.boundary) > reach_m
        is_open = is_view_open(*place.tolist(), corners, reach_m, OFFICE.triangles)
        assert is_clear or not is_open, (place, corners, reach_m)
        clear += bool(is_clear)
        found += is_open
    assert clear > 300
    assert found > 0.97 * clear


def test_a_region_around_the_place_is_looked_at_on_all_sides() -> None:
    room = Environment([(0, 0), (4, 0), (4, 4), (0, 4)])
    around = np.array([(1.5, 1.5), (2.5, 1.5), (2.5, 2.5), (1.5, 2.5)])
    assert is_view_open(2.0, 2.0, around, 1.3, room.triangles)
    assert not is_view_open(2.0, 2.0, around, 1.51, room.triangles)
    assert not is_view_open(5.0, 2.0, around, 0.1, room.triangles)


def test_a_pillar_between_is_noticed() -> None:
    room = Environment([(0, 0), (9, 0), (9, 9), (0, 9)], [[(4, 4), (5, 4), (5, 5), (4, 5)]])
    behind = np.array([(8.0, 8.0), (8.1, 8.0), (8.0, 8.1)])
    assert not is_view_open(1.0, 1.0, behind, 0.01, room.triangles)
    assert is_view_open(1.0, 1.0, np.array([(1.0, 8.0)]), 0.01, room.triangles)
