"""What is listed as a possible leg, against what places see; that tangents suffice is tested with geodesics."""

from __future__ import annotations

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from planning.environment import Environment
from planning.environment.expansion import is_on_side
from planning.environment.triangulation import find_triangle
from planning.paths.corner_paths import prepare_corner_paths
from planning.paths.geodesic import GeodesicMap
from planning.paths.legs import find_legs
from tests.planning.paths.geodesics_by_walls import GeodesicsByWalls
from tests.planning.polygons import environment_of, free_points


@given(seed=st.integers(0, 10_000))
@settings(deadline=None, max_examples=15)
def test_each_triangle_lists_all_legs_of_places_in_it(seed: int) -> None:
    environment = environment_of(seed)
    triangles = environment.triangles
    corners, numbers, *_, possible = prepare_corner_paths(environment)
    for x, y in free_points(environment, 50, np.random.default_rng(seed)).tolist():
        t = find_triangle(x, y, triangles[0], triangles[2], triangles[3])
        assert not is_on_side(t, x, y, triangles)
        legs = find_legs(x, y, corners, numbers, triangles)[0]
        assert set(legs) <= set(possible[possible[t] : possible[t + 1]]), f"{environment.name} from ({x}, {y})"


@pytest.mark.long
def test_lengths_among_pillars_are_those_by_walls() -> None:
    """Some places there can have so many legs that none are listed."""
    low = 3.0 * np.argwhere(np.ones((9, 9))) + 1.0
    pillars = low[:, None] + np.array([(0, 0), (1, 0), (1, 1), (0, 1)])
    hall = Environment([(0, 0), (27, 0), (27, 27), (0, 27)], list(pillars))
    geodesics = GeodesicMap(hall)
    expected = GeodesicsByWalls(hall)
    sizes = np.diff(geodesics.paths[-1][: len(hall.triangles[0]) // 3 + 1])
    assert np.any(sizes == 0) and np.any(sizes > 0)
    places = free_points(hall, 200, np.random.default_rng(1))
    for p, q in zip(places[:100], places[100:], strict=True):
        assert geodesics.length(p, q) == pytest.approx(expected.length(p, q), rel=1e-12)
