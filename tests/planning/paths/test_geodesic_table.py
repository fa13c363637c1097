"""Lengths to fixed places are those between single places, also where only near places matter."""

from __future__ import annotations

import numpy as np

import maps
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable
from tests.planning.polygons import free_points


def test_lengths_up_to_a_limit_are_exact_and_others_are_above_it() -> None:
    free = Environment.load(maps.path("office")).inflated(0.2)
    rng = np.random.default_rng(4)
    geodesics = GeodesicMap(free)
    places = np.concatenate([free_points(free, 100, rng), free.vertices[::5]])
    table = GeodesicTable(geodesics, places)
    for start in free_points(free, 5, rng):
        whole = table.lengths(start)
        assert np.array_equal(whole, geodesics.lengths(start, places))
        for within_m in (0.0, 3.0, 8.0, 20.0):
            found = table.lengths(start, within_m)
            near = whole <= within_m
            assert np.array_equal(found[near], whole[near])
            assert np.all(found[~near] > within_m)
