"""Distances to segments and capsules, against shapely. Points of a coarse grid make touching and collinear cases."""

import math

import numpy as np
import pytest
import shapely

from planning.segments import distance_to_capsules, distance_to_segment, gaps_to_capsules


def axes(capsules):
    return [shapely.MultiPoint(one[:4].reshape(2, 2)).convex_hull for one in capsules]


@pytest.mark.parametrize("on_grid", [False, True])
def test_distances_are_those_of_shapely(on_grid):
    chance = np.random.default_rng(0)
    capsules = chance.integers(0, 4, (120, 5)).astype(float) if on_grid else chance.uniform(0.0, 4.0, (120, 5))
    capsules[:, 4] *= 0.1
    shapes = axes(capsules)
    for (ax, ay, bx, by, _), shape in zip(capsules.tolist(), shapes, strict=True):
        wanted_m = shapely.distance(shape, shapes) - capsules[:, 4]
        assert gaps_to_capsules(ax, ay, bx, by, capsules) == pytest.approx(wanted_m, abs=1e-9)
        away_m = shapely.distance(shapely.Point(ax, ay), shapes[:5])
        assert distance_to_segment(ax, ay, *capsules[0, :4]) == pytest.approx(away_m[0], abs=1e-9)
        assert distance_to_capsules(ax, ay, capsules[:5]) == pytest.approx(min(away_m - capsules[:5, 4]), abs=1e-9)


def test_nothing_is_infinitely_far():
    assert distance_to_capsules(0.0, 0.0, np.empty((0, 5))) == math.inf
