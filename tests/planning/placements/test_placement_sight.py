"""What placements see of several points, against the same in numpy."""

from __future__ import annotations

import numpy as np

import maps
from planning.environment import Environment
from planning.placements.placement_graph import PlacementGraph
from planning.placements.placement_sight import view_points


def test_views_are_the_means_over_the_points_seen() -> None:
    graph = PlacementGraph.from_points(Environment.load(maps.path("office")), 0.2, 2.0)
    chance = np.random.default_rng(1)
    met = np.zeros(3, dtype=np.int64)
    for _ in range(20):
        away_m = np.hypot(*(graph.positions - graph.positions[chance.integers(len(graph))]).T)
        points = graph.positions[np.argsort(away_m)[[0, 1, 2, 6]]]
        weights = np.array([graph.link_weights(point) for point in points])
        shares = chance.dirichlet(np.ones(4))
        mean, share, sees_all = view_points(weights, shares)
        seen = np.isfinite(weights)
        np.testing.assert_array_equal(sees_all, seen.all(axis=0))
        np.testing.assert_allclose(share, shares @ seen, atol=1e-12)
        some = seen.any(axis=0)
        assert np.isinf(mean[~some]).all()
        wanted = shares @ np.where(seen, weights, 0.0)
        np.testing.assert_allclose(mean[some], wanted[some] / share[some])
        met += (~some).sum(), (some & ~sees_all).sum(), sees_all.sum()
    assert met.all()
