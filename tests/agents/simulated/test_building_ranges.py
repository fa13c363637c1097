"""The simulated building's ranges, against the published figures."""

import math
from random import Random

import numpy as np
import pytest

from agents.simulated.building_ranges import BuildingRanges


def draw(tag, walls, distance_m, bearing_rad=0.0, links=1500):
    """The error of one range on each of many links, NaN without an answer. The person walks along the x axis."""
    chance = Random(1)
    errors_m = []
    ranges = BuildingRanges(7, tag, Random(2))
    for _ in range(links):
        x = chance.uniform(0.0, 400.0)
        y = chance.uniform(0.0, 400.0)
        ranges.follow((x - 0.5, y))
        ranges.follow((x, y))
        anchor = x + distance_m * math.cos(bearing_rad), y + distance_m * math.sin(bearing_rad)
        errors_m.append(ranges.error_m(anchor, (x, y), walls))
    return np.array(errors_m, dtype=float)


@pytest.mark.parametrize(
    ("walls", "quantiles_m", "beyond"), [(0, (-0.17, -0.02, 0.13), 0.05), (1, (0.16, 0.58, 3.14), 0.91)]
)
def test_errors_have_the_quantiles_of_the_university(walls, quantiles_m, beyond):
    errors_m = draw("helmet", walls, 2.0)
    errors_m = errors_m[~np.isnan(errors_m)]
    assert [np.mean(errors_m < one) for one in quantiles_m] == pytest.approx([0.05, 0.5, 0.95], abs=0.035)
    assert np.mean(np.abs(errors_m) > 0.2) == pytest.approx(beyond, abs=0.04)
    assert errors_m.min() > (-0.35 if walls else -0.4)


def test_the_body_shadows_only_a_tag_on_it_and_only_from_behind():
    behind_m = draw("body", 0, 2.0, math.pi)
    assert np.nanmedian(behind_m) == pytest.approx(0.32, abs=0.05)
    assert np.nanmean(behind_m > 1.53) == pytest.approx(0.01, abs=0.012)
    for errors_m in (draw("body", 0, 2.0, links=300), draw("helmet", 0, 2.0, math.pi, links=300)):
        assert abs(np.nanmedian(errors_m)) < 0.05


def test_answers_get_lost_with_distance_and_walls():
    assert np.mean(~np.isnan(draw("helmet", 0, 17.5))) == pytest.approx(0.43, abs=0.05)
    answered = [np.mean(~np.isnan(draw("helmet", walls, 5.0, links=300))) for walls in range(4)]
    assert answered == sorted(answered, reverse=True) and answered[0] > 0.9 > answered[1] > 0.5 > answered[3]


def test_a_standing_link_repeats_its_error_and_a_walk_changes_it():
    ranges = BuildingRanges(3, "helmet", Random(0))
    standing_m = np.array([ranges.error_m((0.0, 0.0), (1.0, 0.0), 1) for _ in range(50)], dtype=float)
    walking_m = np.array([ranges.error_m((x, 0.0), (x + 1.0, 0.0), 1) for x in range(50)], dtype=float)
    assert np.nanmax(standing_m) - np.nanmin(standing_m) <= 0.06 < 0.4 < np.nanstd(walking_m)
