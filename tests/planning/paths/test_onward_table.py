"""Lengths by the table of corners, against one shortest path at a time."""

import numpy as np
import pytest

import maps
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.paths.geodesic_table import GeodesicTable


@pytest.mark.parametrize("name", ["office", "maze"])
def test_lengths_are_those_of_shortest_paths_and_only_rows_nearby_are_computed(name):
    free = Environment.load(maps.path(name)).inflated(0.2)
    points = np.random.default_rng(0).uniform(free.bounds[:2], free.bounds[2:], (120, 2))
    points = np.concatenate([points[free.contains(points)], free.reflex_vertices[:5]])
    table = GeodesicTable(GeodesicMap(free), points)
    single = GeodesicMap(free)
    table.lengths_again(points[0])
    assert 0.0 < table.onward[5].mean() < 0.2
    for start in points[::7]:
        assert table.lengths_again(start) == pytest.approx([single.length(start, goal) for goal in points])
