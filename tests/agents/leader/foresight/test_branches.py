"""The allotment of robots to a crew, against brute force over all sets of stops."""

from __future__ import annotations

from itertools import combinations

import networkx as nx
import numpy as np
import pytest

from agents.leader.foresight.branches import BranchDemand, Brancher

STOPS = 9


def fewest_relays(graph, demands):
    for size in range(STOPS):
        for relays in combinations(range(1, STOPS), size):
            joined = [*nx.node_connected_component(graph.subgraph((0, *relays)), 0)]
            if all(demand.reached_from[joined].any() for demand in demands):
                return size
    raise AssertionError("the graph is connected")


def problem(seed, robots):
    chance = np.random.default_rng(seed)
    graph = nx.random_labeled_tree(STOPS, seed=seed)
    graph.add_edge(*chance.choice(STOPS, 2, replace=False).tolist())
    ends = [np.isin(np.arange(STOPS), chance.choice(STOPS, 2)) for _ in range(3)]
    demands = [BranchDemand(name, frozenset({name}), end, end) for name, end in zip("abc", ends, strict=True)]
    drives_s = {f"robot{number}": chance.uniform(0.0, 30.0, STOPS) for number in range(robots)}
    return graph, demands, drives_s


@pytest.mark.parametrize("seed", range(40))
def test_a_person_is_given_up_only_if_no_tree_has_room_beside_those_of_higher_priority(seed):
    robots = 1 + seed % 4
    graph, demands, drives_s = problem(seed, robots)
    linked = nx.to_numpy_array(graph, range(STOPS)) > 0
    allotment = Brancher(linked, drives_s, None).allot(demands)
    kept = demands[:1]
    for demand in demands[1:]:
        fits = fewest_relays(graph, [*kept, demand]) <= max(robots, fewest_relays(graph, kept))
        assert allotment.states[demand.name] == ("kept" if fits else "given_up")
        assert fits or not allotment.robots[demand.name]
        kept += [demand] * fits
    assert {robot for own in allotment.robots.values() for robot in own} == drives_s.keys()
    for demand in kept:
        assert len(allotment.robots[demand.name]) >= min(fewest_relays(graph, [demand]), robots)


@pytest.mark.parametrize(("gain_s", "changes"), [(1.0, False), (20.0, True)])
def test_robots_change_their_branches_only_for_a_clear_gain(gain_s, changes):
    linked = nx.to_numpy_array(nx.star_graph(2)) > 0
    demands = [
        BranchDemand(name, frozenset({name}), *[np.arange(3) == stop] * 2) for name, stop in (("a", 1), ("b", 2))
    ]
    before = Brancher(linked, {"one": np.array([9, 0, 9.0]), "two": np.array([9, 9, 0.0])}, None).allot(demands)
    assert before.robots == {"a": ("one",), "b": ("two",)}
    swapped = {"one": np.array([9, 5 + gain_s, 5]), "two": np.array([9, 5, 5 + gain_s])}
    assert (Brancher(linked, swapped, before).allot(demands).robots != before.robots) is changes
