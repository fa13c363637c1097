"""The walls near some points, against shapely's distances from all walls."""

from __future__ import annotations

import numpy as np
import pytest
import shapely

from planning.environment.nearby_walls import find_walls_near
from tests.planning.polygons import environment_of, free_points, wall_points


@pytest.mark.parametrize("seed", range(8))
def test_finds_all_walls_near_a_hull_once(seed: int) -> None:
    environment = environment_of(seed)
    rng = np.random.default_rng(seed)
    corners = environment.triangles[0]
    walls = shapely.linestrings(environment.walls)
    known = {tuple(map(tuple, wall)): k for k, wall in enumerate(environment.walls.tolist())}
    fewest = len(walls)
    for count in (1, 2, 2, 3, 4, 4, 4) * 5:
        places = np.concatenate([free_points(environment, 2, rng), wall_points(environment, 2, rng)])
        points = rng.permutation(places)[:count] + rng.choice([0.0, 0.0, 30.0])  # some are far outside of the map
        if count == 2 and rng.random() < 0.5:
            points[1, 0] = np.nextafter(points[0, 0], np.inf)  # as good as upright
        found = find_walls_near(points, environment.triangles)
        ends = found + np.where(found % 3 < 2, 1, -2)
        names = [known[tuple(map(tuple, wall))] for wall in np.stack([corners[found], corners[ends]], axis=1).tolist()]
        assert len(set(names)) == len(names)
        hull = shapely.MultiPoint(points).convex_hull
        near = np.flatnonzero(shapely.distance(walls, hull) <= environment.tolerance_m)
        assert set(near.tolist()) <= set(names)
        fewest = min(fewest, len(names))
    assert fewest < len(walls) / 2
