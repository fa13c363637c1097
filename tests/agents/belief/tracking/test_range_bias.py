"""The likelihood of a range to a worn tag: a density, and one that takes a repeated error for no news."""

import numpy as np
import pytest

from agents.belief.locating.latest_ranges import ReadRange
from agents.belief.tracking.range_bias import fit_range

RANGE = ReadRange("robot1", 1.0, (0.0, 0.0), 12.0, 0.35)
ERRORS_M = np.arange(-2.0, 10.0, 0.01)
PLACES = np.column_stack([RANGE.range_m - ERRORS_M, np.zeros(len(ERRORS_M))])


def fit(tag, in_sight, speed_m_s=0.0, before=None, one=RANGE):
    velocities = np.tile((speed_m_s, 0.0), (len(PLACES), 1))
    return fit_range(tag, one, PLACES, velocities, np.full(len(PLACES), in_sight), before)


@pytest.mark.parametrize(
    ("tag", "in_sight", "speed_m_s", "median_m"),
    [("helmet", True, 1.0, 0.0), ("helmet", False, 1.0, 0.68), ("body", True, 1.0, 0.32), ("body", True, -1.0, 0.04)],
)
def test_the_likelihood_is_a_density_with_the_published_median(tag, in_sight, speed_m_s, median_m):
    shares = 0.01 * np.cumsum(np.exp(fit(tag, in_sight, speed_m_s)[0]))
    assert shares[-1] == pytest.approx(1.0, abs=0.02)
    assert ERRORS_M[np.searchsorted(shares, 0.5)] == pytest.approx(median_m, abs=0.04)


@pytest.mark.parametrize(("speed_m_s", "least", "most"), [(0.0, 0.0, 0.1), (20.0, 0.95, 1.0)])
def test_a_repeated_range_counts_again_only_after_a_move(speed_m_s, least, most):
    first, bias = fit("helmet", False, speed_m_s)
    again, _ = fit("helmet", False, speed_m_s, bias, RANGE._replace(time_s=1.25))
    usual, far = np.searchsorted(ERRORS_M, (0.5, 3.0))
    assert least <= (again[usual] - again[far]) / (first[usual] - first[far]) <= most


def test_a_range_that_arrives_late_counts_as_one_that_is_as_much_newer():
    bias = fit("helmet", False, 1.3)[1]
    older, newer = (fit("helmet", False, 1.3, bias, RANGE._replace(time_s=at_s))[0] for at_s in (0.75, 1.25))
    assert np.isfinite(older).all() and older == pytest.approx(newer)
