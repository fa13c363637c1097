"""Two ways are the cheapest pair among all pairs of ways that networkx finds."""

from __future__ import annotations

from itertools import combinations, pairwise

import networkx as nx
import numpy as np

from planning.trees.two_ways import two_ways


def random_links(chance: np.random.Generator) -> np.ndarray:
    number = int(chance.integers(3, 9))
    W = np.triu(np.where(chance.random((number, number)) < 0.5, chance.uniform(1.0, 3.0, (number, number)), np.inf), 1)
    W[W == 0.0] = np.inf
    W = np.minimum(W, W.T)
    np.fill_diagonal(W, 0.0)
    return W


def test_two_ways_are_the_cheapest_pair_that_shares_no_node() -> None:
    chance = np.random.default_rng(5)
    kinds = set()
    for _ in range(400):
        W = random_links(chance)
        end = len(W) - 1
        graph = nx.Graph((int(i), int(j)) for i, j in np.argwhere(np.triu(np.isfinite(W), 1)))
        graph.add_nodes_from(range(len(W)))
        ways = list(nx.all_simple_paths(graph, 0, end))
        cost = {tuple(way): sum(W[link] for link in pairwise(way)) for way in ways}
        apart = [pair for pair in combinations(cost, 2) if not set(pair[0][1:-1]) & set(pair[1][1:-1])]
        found = two_ways(W, 0, end)
        kinds.add((found is None, len(ways) > 1))
        if not apart:
            assert found is None
            continue
        assert found is not None
        assert len(found[0]) <= len(found[1])
        assert not set(found[0][1:-1]) & set(found[1][1:-1])
        np.testing.assert_allclose(sum(map(cost.__getitem__, found)), min(cost[a] + cost[b] for a, b in apart))
    assert kinds == {(True, False), (True, True), (False, True)}


def test_the_second_way_takes_nodes_from_the_first() -> None:
    """The cheapest way runs through both others, so that each of two ways gets one of them."""
    W = np.full((4, 4), np.inf)
    for one, other, weight in ((0, 1, 1.0), (1, 2, 1.0), (2, 3, 1.0), (0, 2, 4.0), (1, 3, 4.0)):
        W[one, other] = W[other, one] = weight
    assert two_ways(W, 0, 3) == ((0, 1, 3), (0, 2, 3))
