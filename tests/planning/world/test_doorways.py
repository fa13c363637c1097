"""Doors are told from corridors, pillars and wide openings, on floors whose doors are known by construction."""

from __future__ import annotations

import math

import numpy as np
import pytest
import shapely
from shapely import affinity

from planning.environment import Environment
from planning.map_files.occupancy_grid import load_occupancy_grid
from planning.world.doorways import Doors, find_doors, is_in_door
from tests.planning.map_files.grids import write_grid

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


@pytest.mark.parametrize("width", [24, 32])
@pytest.mark.parametrize("seed", range(3))
def test_a_corridor_with_rough_walls_has_only_the_door_in_its_partition(tmp_path, seed: int, width: int) -> None:
    """Cells of 5 cm. The walls are up to three cells too thick, and the partition leaves a gap of 0.8 m."""
    chance = np.random.default_rng(seed)
    pixels = np.full((width, 800), 254, dtype=np.uint8)
    for side in (pixels, pixels[::-1]):
        for first, length, depth in chance.integers((0, 1, 1), (760, 12, 4), (40, 3)):
            side[:depth, first : first + length] = 0
    pixels[16:, 780:784] = 0
    doors = find_doors(load_occupancy_grid(write_grid(tmp_path, np.pad(pixels, 2), resolution=0.05)))
    assert doors.middles[:, 0].tolist() == pytest.approx([39.2], abs=0.1)


def test_two_short_posts_that_face_each_other_are_a_door_frame() -> None:
    posts = [shapely.box(5.0, 0.0, 5.1, 0.2), shapely.box(5.0, 1.1, 5.1, 1.3), shapely.box(8.0, 0.0, 8.1, 0.2)]
    floor = Environment((shapely.box(0.0, 0.0, 12.0, 1.3) - shapely.union_all(posts)).exterior.coords)
    assert is_in_door(floor, (5.05, 0.65)) and not is_in_door(floor, (8.05, 0.75))


def test_the_doors_near_a_position_are_those_of_a_search_through_all():
    chance = np.random.default_rng(0)
    doors = Doors(chance.uniform(-6.0, 6.0, (40, 2)), np.zeros((40, 2)), np.ones(40), np.ones(40))
    for x, y in chance.uniform(-7.0, 7.0, (100, 2)).tolist():
        away_m = enumerate(np.hypot(*(doors.middles - (x, y)).T))
        assert doors.near((x, y), 2.5) == pytest.approx({row: each_m for row, each_m in away_m if each_m < 2.5})
