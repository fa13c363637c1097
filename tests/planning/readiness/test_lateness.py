"""The kernels of lateness against their formulas."""

import numpy as np
import pytest

from planning.readiness.effort import least_sums
from planning.readiness.lateness import square_times, weigh_lateness


def test_a_way_takes_what_is_left_to_drive_its_length_and_setting_off():
    ways = np.array([(9.0, 9.0, 9.0), (0.0, 0.5, 5.0)], dtype=np.float32)
    found = square_times(ways, np.array([1]), np.array([2, -1, 1, 0]), np.array([1.0]), 2.0, 2.0)
    assert np.sqrt(found).tolist() == [[4.0, np.inf, 1.25, 0.5]]


def test_the_worst_moment_of_each_walk_counts_and_each_moment_that_is_late():
    chance = np.random.default_rng(0)
    have, worst, each = chance.uniform(0.5, 9.0, (3, 4, 5)).astype(np.float32)
    times = chance.uniform(0.0, 20.0, (7, 11)).astype(np.float32)
    which = chance.integers(7, size=(4, 5))
    odds = (times.T[:, which] / have) ** 4
    prices = (worst * have * ((1.0 + odds) ** 0.25 - 1.0)).max(axis=2) + (each * odds / (1.0 + odds)).sum(axis=2)
    assert weigh_lateness(times**2, which, have, worst, each) == pytest.approx(prices.sum(axis=1), rel=1e-5)


@pytest.mark.parametrize("spread", [1, 3, 90])
def test_least_sums_are_those_over_all_places_however_alike_the_rows(spread):
    chance = np.random.default_rng(spread)
    costs = (chance.integers(50, size=40) + chance.integers(spread, size=(9, 40))).astype(np.float32)
    rests = np.where(chance.random((40, 35)) < 0.9, np.inf, chance.integers(50, size=(40, 35))).astype(np.float32)
    assert np.array_equal(least_sums(costs, rests), (costs[:, :, None] + rests).min(axis=1))
