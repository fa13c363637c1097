"""The discs around a scan's hits, and the jambs and the leaf of a door, in scenes with known answers."""

import math

import numpy as np
import pytest
import shapely

from planning.local_grid.door_openings import DoorOpening, find_leaf, measure_jambs, move_jambs
from planning.local_grid.obstacle_discs import Radii, find_leg_runs, find_shallow, list_guard_discs
from planning.segments import list_capsules_within

DOOR = DoorOpening((2.0, 1.0), (0.0, 1.0), 0.8)


def test_the_capsules_within_a_distance_agree_with_shapely():
    chance = np.random.default_rng(0)
    capsules = np.column_stack([chance.uniform(-4.0, 4.0, (300, 4)), chance.uniform(-0.1, 0.5, 300)])
    axes = shapely.linestrings(capsules[:, :4].reshape(-1, 2, 2))
    is_near = shapely.distance(axes, shapely.Point(1.0, 2.0)) - capsules[:, 4] < 1.0
    assert 0 < is_near.sum() < len(capsules)
    assert np.array_equal(list_capsules_within(1.0, 2.0, capsules, 1.0), capsules[is_near])


def test_a_radiator_stands_out_from_its_wall_and_a_noisy_hit_does_not():
    hits = np.column_stack([np.linspace(-1.0, 1.0, 21), np.ones(21)])
    hits[[2, 10, 11, 12, 13], 1] = 0.9
    wall = np.array([(5.0, 1.0, -5.0, 1.0, 0.0)])
    assert np.array_equal(find_shallow(hits, np.ones(21, np.bool_), wall, (0.0, 0.0, 3.0), 0.05), hits[10:14])


def test_legs_are_wider_than_a_pole_and_narrower_than_a_shelf():
    legs, pole, shelf = [(1.0, 0.0), (1.0, 0.1)], [(0.0, 1.0), (0.0, 1.1)], [(-1.0, 0.0), (-1.0, 0.6)]
    is_leg = find_leg_runs(np.array([*legs, *pole, *shelf]), np.array([0, 0, 2, 2, 4, 4]), 5, 0.0, 0.0)
    assert is_leg.tolist() == [True, True, False, False, False]


def test_each_kind_of_hit_gets_its_own_disc():
    wall, far, leaf, leg, earlier, radiator = ((x, 0.0) for x in (1.0, 9.0, 1.2, 1.4, 1.6, 1.8))
    solids, frames, fringes = list_guard_discs(
        np.array([wall, far, leaf, leg]),
        np.array([True, True, False, False]),
        np.array([radiator]),
        np.array([(*leaf, 5.0), (*leg, 5.0), (*earlier, 4.9)]),
        np.array([True, False, False]),
        np.array([True, True, False]),
        5.0,
        (0.0, 0.0, 2.0),
        Radii(mapped_m=0.1, thing_m=0.2, leg_m=0.3, fringe_m=0.4),
    )
    assert sorted(solids[:, [0, 4]].tolist()) == [[1.0, 0.1], [1.4, 0.2], [1.4, 0.3], [1.6, 0.2]]
    assert frames[:, [0, 4]].tolist() == [[1.2, 0.2], [1.8, 0.2]]
    assert fringes[:, [0, 4]].tolist() == [[1.2, 0.4], [1.4, 0.4], [1.6, 0.4]]


def test_a_jamb_is_the_mean_of_its_three_innermost_hits_that_are_on_nobody():
    hits = np.array([(2.0, 1.0 + aside_m) for aside_m in (0.5, 0.43, 0.1, 0.41, 0.42, -0.4, -0.41, -0.9)])
    assert measure_jambs(DOOR, hits, np.arange(len(hits)) == 2) == pytest.approx((math.inf, 0.42))


def test_only_the_corners_of_the_jambs_move_and_a_leaf_stands_at_a_jamb():
    walls = np.array([(2.0, 1.4, 2.0, 5.0, 0.0), (2.0, -3.0, 2.0, 0.6, 0.0)])
    move_jambs(DOOR, walls, 0.05)
    assert walls[:, [1, 3]].ravel() == pytest.approx([1.45, 5.0, -3.0, 0.65])
    assert find_leaf(DOOR, np.array([(2.6, 1.45), (2.6, 1.0), (3.5, 1.45)])).tolist() == [True, False, False]
