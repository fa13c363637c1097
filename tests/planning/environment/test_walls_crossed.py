"""Walls are counted as a person counts them on the plan."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

import maps
from planning.environment import Environment
from planning.environment.wall_grid import ROOM_M
from planning.environment.walls_crossed import walls_crossed

ROOMS = Environment(
    [(0, 0), (20, 0), (20, 10), (0, 10)],
    [
        [(4, 0.5), (4.2, 0.5), (4.2, 9.5), (4, 9.5)],
        [(8, 0.5), (8.2, 0.5), (8.2, 9.5), (8, 9.5)],
        [(10, 2), (17, 2), (17, 8), (10, 8)],
    ],
)
"""Two thin walls, and a block of 7 m that stands for rooms: passages of 0.5 m along the outer wall."""


@pytest.mark.parametrize(
    ("p", "q", "walls"),
    [
        ((1, 5), (3, 5), 0),
        ((1, 5), (6, 5), 1),
        ((6, 5), (1, 5), 1),
        ((1, 5), (9, 5), 2),
        ((1, 0.25), (19, 0.25), 0),
        ((1, 0.5), (19, 0.5), 0),  # along three corners
        ((9, 5), (19, 5), 3),  # 7 m of solid: a wall, and one after 3 and after 6 m
        ((1, 5), (19, 5), 5),
        ((4, 5), (1, 5), 0),  # from the near face of a wall
        ((4, 5), (6, 5), 1),  # through it
        ((9, 7), (11, 9), 0),  # touches a corner of the block
        ((9.1, 7), (11.1, 9), 1),  # cuts it off
        ((5, 5), (5, 5), 0),
    ],
)
def test_walls_between_two_places(p: tuple[float, float], q: tuple[float, float], walls: int) -> None:
    assert walls_crossed(ROOMS, [p], [q]).tolist() == [walls]


def test_a_map_of_an_office_agrees_with_what_is_left_of_each_line() -> None:
    office = Environment.load(maps.path("office"))
    chance = np.random.default_rng(5)
    low = office.bounds[:2]
    high = office.bounds[2:]
    places = chance.uniform(low, high, (600, 2))
    places = places[office.contains(places)][:240]
    p = places[::2]
    q = places[1::2]
    solid = shapely.difference(shapely.linestrings(np.stack([p, q], axis=1)), office.polygon)
    expected = [
        sum(1 + int(part.length // ROOM_M) for part in shapely.get_parts(line) if part.length > 1e-6) for line in solid
    ]
    assert max(expected) > 4
    assert walls_crossed(office, p, q).tolist() == expected
