"""Doors are told from corridors, pillars and wide openings, on floors whose doors are known by construction."""

from __future__ import annotations

import math

import pytest
import shapely
from shapely import affinity

from planning.environment import Environment
from planning.world.doorways import is_in_door

WALLS = [
    shapely.box(5.0, 0.0, 5.2, 2.0),  # a door from y = 2 to 2.9
    shapely.box(5.0, 2.9, 5.2, 7.0),  # a door in the corner, from y = 7 to 8
    shapely.box(10.0, 0.0, 10.2, 5.0),  # an opening of 3 m
    shapely.box(2.0, 1.0, 2.4, 1.4),  # a pillar, 1 m from the wall
    shapely.box(12.0, 1.0, 18.0, 8.0),  # a corridor of 1 m below it
]


@pytest.mark.parametrize("turn_rad", [0.0, 0.7, math.pi])
def test_a_door_is_a_gap_of_its_width_at_the_end_of_a_wall(turn_rad: float) -> None:
    def turned(shape):
        return affinity.rotate(shape, turn_rad, origin=(0.0, 0.0), use_radians=True)

    free = turned(shapely.box(0.0, 0.0, 20.0, 8.0).difference(shapely.union_all(WALLS)))
    floor = Environment(free.exterior.coords, [ring.coords for ring in free.interiors])
    doors = [(5.1, 2.45), (4.7, 2.2), (5.5, 2.7), (5.1, 7.5)]
    others = [(4.0, 2.45), (4.8, 3.3), (10.1, 5.5), (2.2, 0.5), (15.0, 0.5), (8.0, 4.0)]
    assert [at for at in doors + others if is_in_door(floor, turned(shapely.Point(at)).coords[0])] == doors
