"""A distance in space bounds the distance along the floor, wherever between floor and stated height the tag is."""

import math

import numpy as np
import pytest

from agents.slant import horizontal


@pytest.mark.parametrize("longer_m", [0.0, 0.7, 1.65])
def test_the_bounds_hold_for_every_height_and_error(longer_m):
    chance = np.random.default_rng(1)
    for level_m, antenna_m, tag_m, share, error in chance.uniform(0.0, (6.0, 2.5, 2.0, 1.0, 1.0), (5000, 5)):
        true_m = math.hypot(level_m, share * tag_m - antenna_m)
        slant_m = max(true_m - 0.35 + error * (0.7 + longer_m), 0.0)
        range_m, bound_m, _ = horizontal(slant_m, 0.35, antenna_m, tag_m, longer_m)
        assert range_m - bound_m - longer_m - 1e-9 <= level_m <= true_m <= range_m + bound_m + 1e-9


def test_a_fallen_person_beside_the_robot_has_a_range():
    range_m, bound_m, _ = horizontal(1.0, 0.2, 0.2, 1.7)
    assert (range_m, bound_m) == (0.0, pytest.approx(1.2))


def test_a_person_who_stands_is_at_the_range_and_far_away_the_height_costs_little():
    range_m, bound_m, _ = horizontal(math.hypot(10.0, 1.4), 0.2, 0.3, 1.7)
    assert range_m == pytest.approx(10.0)
    assert 0.2 < bound_m < 0.3
