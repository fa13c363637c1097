"""A graph without dead links, held against distances between lines and the answers about single links."""

from __future__ import annotations

import math
from functools import cache

import numpy as np
import shapely

import maps
from planning.environment import Environment
from planning.links.link_kernels import ALONG, BESIDE_M
from planning.links.link_model import LinkModel
from planning.placements.limited_links import limit_links
from planning.placements.placement_graph import PlacementGraph

RADIUS_M = 0.2


@cache
def _graph() -> PlacementGraph:
    return PlacementGraph.from_points(Environment.load(maps.path("office")), RADIUS_M)


def _dead(graph: PlacementGraph) -> LinkModel:
    """The longest link, and two others."""
    lengths_m = np.where(graph.visible, np.hypot(*(graph.positions[:, None] - graph.positions).T), 0.0)
    order = np.argsort(lengths_m, axis=None)[::-1]
    pairs = [np.unravel_index(order[rank], lengths_m.shape) for rank in (0, 2000, 6000)]
    return LinkModel(
        graph.environment, dead=tuple((graph.positions[one], graph.positions[other]) for one, other in pairs)
    )


def test_links_are_taken_for_dead_that_run_beside_the_middle_of_a_dead_one() -> None:
    graph = _graph()
    dead = _dead(graph)
    found = ~dead.carries(graph.positions[:, None], graph.positions)
    one, other = np.indices(found.shape)
    links = shapely.linestrings(np.stack((graph.positions[one], graph.positions[other]), axis=2))
    expected = np.zeros(found.shape, dtype=np.bool_)
    for start, end in dead.dead:
        middle = [start + share * (end - start) for share in np.linspace(0.5 - ALONG / 2, 0.5 + ALONG / 2, 5)]
        gaps_m = [shapely.distance(links, shapely.Point(point)) for point in middle]
        expected |= np.max(gaps_m, axis=0) <= min(BESIDE_M, math.dist(start, end) / 6.0)
    assert 0.01 < found.mean() < 0.5
    np.testing.assert_array_equal(found, expected)
    np.testing.assert_array_equal(found, found.T)


def test_what_sees_what_agrees_with_single_links() -> None:
    whole = _graph()
    dead = _dead(whole)
    graph = limit_links(whole, dead)
    gone = whole.visible & ~graph.visible
    assert gone.any()
    np.testing.assert_array_equal(
        gone,
        whole.visible & ~dead.carries(whole.positions[:, None], whole.positions) & ~np.eye(len(whole), dtype=np.bool_),
    )
    points = whole.positions[np.flatnonzero(gone.any(axis=0))[::9]] + 0.01
    linked = np.array([np.isfinite(graph.link_weights(point)) for point in points])
    np.testing.assert_array_equal(linked, [whole.sees(p) & dead.carries(p, whole.positions) for p in points])
    order = np.random.default_rng(1).permutation(len(graph))
    first = [next((v for v in order if row[v]), -1) for row in linked]
    np.testing.assert_array_equal(graph.first_to_see(points, order), first)
    np.testing.assert_array_equal(graph.sees_all(points[:2]), linked[:2].all(axis=0))
    for place in range(0, len(graph), 40):
        direct = np.isfinite(graph.direct_weights(graph.positions[place], points))
        np.testing.assert_array_equal(direct, linked[:, place])


def test_a_relay_in_the_middle_of_a_dead_link_is_worth_a_try() -> None:
    dead = LinkModel(_graph().environment, dead=(((0.0, 0.0), (90.0, 0.0)),))
    ends = np.array([(0.0, 0.0), (90.0, 0.0)])
    relays = np.array([(10.0, 1.0), (45.0, 1.0), (80.0, 1.0)])
    np.testing.assert_array_equal(~dead.carries(ends[:, None], relays), [[False, False, True], [True, False, False]])
