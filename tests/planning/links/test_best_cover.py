"""The search for posts, beside brute force."""

from itertools import permutations

import networkx as nx
import numpy as np
import pytest

from planning.links.best_cover import CoverProblem, improve_cover, price_cover

POSTS = 9


def price(problem, posts):
    rows = [0, *posts]
    if len(set(rows)) < len(rows) or not nx.is_connected(nx.from_numpy_array(problem.linked[np.ix_(rows, rows)])):
        return np.inf
    missed = np.prod([misses[post] for misses, post in zip(problem.misses, posts, strict=True)], axis=0)
    return missed @ problem.weights + problem.costs[range(len(posts)), posts].sum()


@pytest.mark.parametrize("robots", [1, 2, 3])
@pytest.mark.parametrize("seed", range(8))
def test_one_or_two_robots_get_the_best_joined_posts_and_more_get_no_worse_ones(robots, seed):
    chance = np.random.default_rng(seed)
    same = np.eye(POSTS, dtype=bool)
    linked = (chance.random((POSTS, POSTS)) < 0.12) | np.eye(POSTS, k=1, dtype=bool) | same
    costs = np.where(same[0], np.inf, 0.2 * chance.random((robots, POSTS)))
    problem = CoverProblem(linked | linked.T, ~same, chance.random((robots, POSTS, 6)), costs, chance.random(6))
    first = [*range(1, 1 + robots)]
    rivals = permutations(range(1, POSTS), robots) if robots < 3 else [first]
    assert price(problem, improve_cover(problem, first)) <= min(price(problem, [*one]) for one in rivals) + 1e-12
    assert price_cover(problem, first) == pytest.approx(price(problem, first))
    assert improve_cover(problem._replace(linked=same), first) is None
