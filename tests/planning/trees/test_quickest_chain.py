"""The quickest chain, against a trial of every chain."""

import math
from itertools import combinations, pairwise, permutations

import numpy as np
import pytest

from planning.trees.quickest_chain import quickest_chain

STOPS = 6
ROBOTS = 4


def draw(seed):
    """Stops that lie roughly in a row. Costs are small whole numbers, so there are ties, and some are 0."""
    chance = np.random.default_rng(seed)
    row = np.arange(STOPS)
    linked = np.triu(chance.random((STOPS, STOPS)) < np.where(row - row[:, None] > 2, 0.05, 0.7), seed % 2)
    ends = np.where((row > 3) | (chance.random(STOPS) < 0.1), chance.integers(0, 4, STOPS), np.inf)
    costs = np.where(chance.random((ROBOTS, STOPS)) < 0.8, chance.integers(0, 9, (ROBOTS, STOPS)), np.inf)
    return linked | linked.T, (row < 2) & (chance.random(STOPS) < 0.7), ends, costs


def cost_of(posts, linked, begins, ends, costs):
    stops = [stop for _, stop in posts]
    if not (begins[stops[0]] and all(linked[pair] for pair in pairwise(stops))):
        return math.inf
    return sum(costs[post] for post in posts) + ends[stops[-1]]


def least_cost(problem, crews):
    chains = (zip(crew, stops, strict=True) for crew in crews for stops in permutations(range(STOPS), len(crew)))
    return min(cost_of([*posts], *problem) for posts in chains)


def test_for_one_order_no_chain_is_cheaper_and_none_is_overlooked():
    sizes = set()
    for seed in range(150):
        problem = draw(seed)
        order = np.random.default_rng(seed).permutation(ROBOTS).tolist()
        least = least_cost(problem, [crew for size in range(ROBOTS) for crew in combinations(order, size + 1)])
        found = quickest_chain(*problem, [order])
        assert (found is None) == (least == math.inf), seed
        sizes.add(0 if found is None else len(found.posts))
        if found is not None:
            robots, stops = zip(*found.posts, strict=True)
            assert found.cost == cost_of(found.posts, *problem) == least, seed
            assert [*robots] == [robot for robot in order if robot in robots], "each once, and in the order"
            assert len({*stops}) == len(stops), "no two robots share a stop"
    assert sizes == {0, 1, 2, 3, 4}


@pytest.mark.parametrize("seed", range(6))
def test_with_all_orders_it_finds_the_cheapest_of_all_chains(seed):
    problem = draw(seed)
    least = least_cost(problem, [crew for size in range(ROBOTS) for crew in permutations(range(ROBOTS), size + 1)])
    found = quickest_chain(*problem, permutations(range(ROBOTS)))
    assert (math.inf if found is None else found.cost) == least


@pytest.mark.parametrize(("power", "posts"), [(2, ((2, 0), (0, 1), (1, 2))), (0.5, ((0, 0), (1, 1), (2, 2)))])
def test_squared_times_shift_the_chain_where_one_spare_would_drive_far(power, posts):
    stops = np.array([5.0, 10.0, 15.0])
    robots = np.array([5.0, 10.0, 0.0])
    linked = np.abs(stops - stops[:, None]) <= 5.0
    costs = np.abs(stops - robots[:, None]) ** power
    ends = np.where(stops == 15.0, 0.0, np.inf)
    assert quickest_chain(linked, stops == 5.0, ends, costs, [(0, 1, 2), (2, 0, 1)]).posts == posts


@pytest.mark.parametrize("orders", [[], [()]])
def test_there_is_no_chain_without_robots(orders):
    assert quickest_chain(np.ones((1, 1), bool), np.ones(1, bool), np.zeros(1), np.zeros((1, 1)), orders) is None
