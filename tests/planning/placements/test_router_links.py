"""Links over routers are the cheapest of all ways on which nobody stands but routers."""

from __future__ import annotations

from itertools import pairwise, permutations

import numpy as np
import pytest

from planning.environment import Environment
from planning.placements.placement_graph import PlacementGraph
from planning.placements.router_links import RoutedSight, link_over_routers

HALL = Environment(
    [(0, 0), (12, 0), (12, 8), (0, 8)],
    [[(3, 2), (4, 2), (4, 8 - 1e-3), (3, 8 - 1e-3)], [(7, 1e-3), (8, 1e-3), (8, 6), (7, 6)]],
    name="hall",
)
ROBOT = 1.01
"""What each weight contains for a robot."""

ROUTERS = [(3.5, 1.0), (7.5, 7.0), (5.5, 4.0), (11.5, 0.5)]


@pytest.fixture(scope="module")
def graph() -> PlacementGraph:
    return PlacementGraph.from_points(HALL, 0.2, 1.8)


def cheapest(graph: PlacementGraph, starts: np.ndarray, ends: np.ndarray) -> np.ndarray:
    """Least cost from each start to each end, by sight or over routers alone. No robot stands at those."""
    places = np.array([*ROUTERS, *starts, *ends])
    cost = np.array([graph.direct_weights(place, places) for place in places])
    rows = [ways for many in range(len(ROUTERS) + 1) for ways in permutations(range(len(ROUTERS)), many)]
    first = len(ROUTERS)
    last = len(ROUTERS) + len(starts)

    def least(start: int, end: int) -> float:
        ways = ((start, *row, end) for row in rows)
        return min(sum(cost[link] for link in pairwise(way)) - ROBOT * (len(way) - 2) for way in ways)

    return np.array([[least(first + i, last + j) for j in range(len(ends))] for i in range(len(starts))])


def test_links_over_routers_are_the_cheapest_ways_over_them(graph: PlacementGraph) -> None:
    chance = np.random.default_rng(3)
    linked = link_over_routers(graph, ROUTERS)
    some = chance.choice(len(graph), 8, replace=False)
    expected = cheapest(graph, graph.positions[some], graph.positions[some])
    np.fill_diagonal(expected, 0.0)
    np.testing.assert_allclose(linked.weights[np.ix_(some, some)], expected)
    assert (linked.visible[np.ix_(some, some)] == np.isfinite(expected)).all()
    assert (linked.visible & ~graph.visible).any()
    points = chance.uniform((0, 0), (12, 8), (40, 2))
    points = points[HALL.contains(points)][:6]
    expected = cheapest(graph, points, graph.positions[some])
    np.testing.assert_allclose([linked.link_weights(point)[some] for point in points], expected)
    assert (linked.sees_all(points)[some] == np.isfinite(expected).all(axis=0)).all()
    seen = np.isfinite(expected)
    first = np.where(seen.any(axis=1), some[seen.argmax(axis=1)], -1)
    assert linked.first_to_see(points, some).tolist() == first.tolist()
    np.testing.assert_allclose(linked.direct_weights(points[0], points), cheapest(graph, points[:1], points)[0])


def test_the_routers_of_a_link_are_told(graph: PlacementGraph) -> None:
    sight = link_over_routers(graph, ROUTERS).sight
    assert isinstance(sight, RoutedSight)
    assert sight.between((1.0, 1.0), (1.0, 5.0)) == ()  # they see each other
    assert sight.between((1.0, 7.0), (11.0, 1.0)) == ()  # nobody sees the first
    way = sight.between((1.0, 1.0), (9.0, 7.0))
    stops = [(1.0, 1.0), *(ROUTERS[router] for router in way), (9.0, 7.0)]
    assert len(way) > 1
    assert HALL.line_of_sight(np.array(stops[:-1]), np.array(stops[1:])).all()


def test_routers_can_serve_one_place_alone(graph: PlacementGraph) -> None:
    base = (1.0, 1.0)
    agent = (9.0, 7.0)
    linked = link_over_routers(graph, ROUTERS)
    one = link_over_routers(graph, ROUTERS, served=base)
    assert (one.link_weights(base) == linked.link_weights(base)).all()
    assert (one.link_weights(agent) == graph.link_weights(agent)).all()
    assert np.isfinite(linked.direct_weights(base, [agent])).all()
    assert np.isinf(one.direct_weights(base, [agent])).all()
