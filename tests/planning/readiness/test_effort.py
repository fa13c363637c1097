"""Efforts of chains, and the spares that a chain lacks, against all chains there are."""

from itertools import pairwise, product

import networkx
import numpy as np
import pytest

from planning.readiness.effort import ChainEfforts, efforts_to_see
from planning.readiness.reserves import call_up, count_missing, follow_chain

PLACES = 7
ROBOTS = 3


def draw(seed):
    chance = np.random.default_rng(seed)
    visible = chance.random((PLACES, PLACES)) < 0.2
    costs = np.where(chance.random((9, PLACES)) < 0.2, np.inf, chance.integers(0, 50, (9, PLACES))).astype(np.float32)
    return visible | visible.T | np.eye(PLACES, dtype=bool), chance.random((PLACES, 27 + seed)) < 0.2, costs


def by_trying_all(visible, sees, costs):
    least = np.full(sees.shape[1], np.inf)
    for places in product([None, *range(PLACES)], repeat=len(costs)):
        chain = [0, *(place for place in places if place is not None)]
        if all(visible[link] for link in pairwise(chain)):
            effort = sum(own[place] for own, place in zip(costs, places, strict=True) if place is not None)
            least[sees[chain[-1]]] = np.minimum(least[sees[chain[-1]]], effort)
    return least.tolist()


@pytest.mark.parametrize("seed", range(10))
def test_efforts_are_the_least_of_all_chains_while_robots_choose(seed):
    visible, sees, drawn = draw(seed)
    costs = drawn[:ROBOTS].copy()
    efforts = ChainEfforts(visible, sees, drawn[-seed:] if seed else costs.copy())
    efforts = efforts.of(costs.copy()) if seed else efforts
    for robot in reversed(range(ROBOTS)):
        assert efforts.least().tolist() == by_trying_all(visible, sees, costs)
        offers = drawn[ROBOTS + 2 * robot :][:2]
        for offer, found in zip(offers, efforts.compare(offers), strict=True):
            costs[robot] = offer
            assert found.tolist() == by_trying_all(visible, sees, costs)
        efforts.choose(costs[robot])
    assert efforts.least().tolist() == by_trying_all(visible, sees, costs)
    assert np.array_equal(efforts_to_see(drawn, sees), np.where(sees, drawn[:, :, None], np.inf).min(axis=1))


@pytest.mark.parametrize("seed", range(10))
def test_a_chain_lacks_as_many_relays_as_a_shortest_path_has_links(seed):
    visible, sees, _ = draw(seed)
    links = networkx.multi_source_dijkstra_path_length(networkx.from_numpy_array(visible), {0, 1})
    expected = [min([2, *(links[place] for place in links if seen[place])]) for seen in sees.T]
    assert count_missing(visible, sees, np.array([0, 1]), 2).tolist() == expected


def test_each_relay_that_a_walk_lacks_is_another_spare():
    missing = np.array([(0, 1, 1, 2), (0, 0, 0, 0), (2, 0, 0, 5)])
    drives_s = np.ones((3, 3, 4), dtype=np.float32) * np.array([5.0, 1.0, 9.0])[:, None, None]
    assert call_up(missing, drives_s).T.tolist() == [[3, 1, -1], [-1, -1, -1], [0, 0, 3]]


@pytest.mark.parametrize("seed", range(10))
def test_ways_along_a_chain_are_the_shortest_paths_with_dearer_legs_out_of_its_sight(seed):
    visible, _, _ = draw(seed)
    chance = np.random.default_rng(seed)
    places = chance.uniform(0.0, 9.0, (len(visible), 2))
    chain = np.array([0, 1])
    rest = np.where(np.arange(len(places)) < len(places) - 2, np.inf, chance.uniform(0.0, 9.0, len(places)))
    legs = networkx.Graph((place, "end", {"weight": rest[place]}) for place in range(len(places)))
    for p, q in np.argwhere(visible).tolist():
        watched = (visible[chain, p] & visible[chain, q]).any()
        legs.add_edge(p, q, weight=np.linalg.norm(places[p] - places[q]) * (1.0 if watched else 3.0))
    lengths = networkx.single_source_dijkstra_path_length(legs, "end")
    for is_wanted in (np.ones(len(places), bool), np.arange(len(places)) % 4 == 2):
        found = follow_chain(places, visible, visible[chain], rest, 3.0, is_wanted)
        assert found[is_wanted] == pytest.approx([lengths[p] for p in np.flatnonzero(is_wanted)])
