"""The worth of a robot at each place, against shapely's lines and networkx' paths; its best way, against networkx."""

from itertools import product

import networkx
import numpy as np
import pytest
from scipy.sparse.csgraph import shortest_path

from planning.readiness import worth
from planning.readiness.best_way import ROUNDED, STRETCH, find_values, list_legs, value_moves
from tests.planning.readiness.ring import LINKS, RING, network_of

WORTHS = np.array([1.0, 0.2, 0.1, 0.05], dtype=np.float32)
PLACES = np.array([(1.0, 1.0), (6.0, 1.0), (11.0, 1.0), (11.0, 6.0), (11.0, 11.0), (6.0, 11.0), (1.0, 11.0)])


@pytest.mark.parametrize("seed", range(6))
def test_a_place_is_worth_what_the_whole_team_is_with_the_robot_there(seed):
    drawn = np.random.default_rng(seed).uniform(0.0, 12.0, (200, 2))
    ways = drawn[RING.contains(drawn)][:30].reshape(5, 6, 2)
    hops = networkx.floyd_warshall_numpy(network_of(PLACES))
    between = np.maximum(hops - 1, 0).astype(np.uint8)
    links = np.empty((6, 5, 5), dtype=np.bool_)
    lacking = np.array([worth.count_lacking(way, PLACES, between, LINKS) for way in ways])
    for member in range(5):
        worth.link_member(ways, member, links, LINKS, LINKS)
    groups = worth.find_groups(links, 4)
    found, partly = worth.weigh_places(lacking, links, groups, WORTHS, 0.4)
    tracks = PLACES[:, None].repeat(6, axis=1)
    on_tracks = worth.weigh_tracks(tracks, partly.T.copy(), ways, links, groups, 0.4, LINKS, LINKS)
    assert on_tracks == pytest.approx(found.T, abs=1e-6)

    for moment in range(6):
        for member in range(4):
            steps = networkx.shortest_path_length(network_of(np.vstack([PLACES, ways[member, moment]])), len(PLACES))
            assert lacking[member, moment].tolist() == [steps[place] - 1 for place in range(len(PLACES))]
        for number, place in enumerate(PLACES):
            team = network_of(np.vstack([ways[:4, moment], place]))
            joined = networkx.node_connected_component(team.subgraph([0, 2, 3, 4]), 0)
            chain = found[moment, number] + 0.4 * (4 - len(joined))
            assert chain == pytest.approx(1.0 if networkx.has_path(team, 0, 1) else partly[moment, number], abs=1e-6)


def test_the_first_relay_of_two_is_worth_more_than_none():
    ways = np.array([[(6.0, 1.0)], [(6.0, 11.0)], [(6.0, 1.0)]])
    between = np.maximum(networkx.floyd_warshall_numpy(network_of(PLACES)) - 1, 0).astype(np.uint8)
    lacking = np.array([worth.count_lacking(way, PLACES, between, LINKS) for way in ways])
    links = np.zeros((1, 3, 3), dtype=np.bool_)
    found, _ = worth.weigh_places(lacking, links, worth.find_groups(links, 2), WORTHS, 0.0)
    assert found[0] == pytest.approx([0.2, 0.1, 0.2, 0.1, 0.2, 0.1, 0.2])


def drives_among(seed, number):
    places = np.random.default_rng(seed).uniform(0.0, 12.0, (number, 2))
    return np.linalg.norm(places[:, None] - places, axis=2)


def test_few_legs_lead_everywhere_about_as_fast_as_all():
    drives = np.pad(4.0 * drives_among(0, 150), (0, 1), constant_values=np.inf)
    legs = list_legs(drives)
    starts = np.repeat(np.arange(151), np.diff(legs.starts))
    lengths = np.zeros_like(drives)
    lengths[starts, legs.ends] = legs.moments
    assert (legs.moments >= drives[starts, legs.ends] - ROUNDED).all()
    assert len(starts) < 0.15 * 150**2 and 150 not in legs.ends
    assert (shortest_path(lengths)[:150, :150] <= np.ceil(drives[:150, :150]) * (1.0 + 2.0 / STRETCH) + 1.0).all()


def test_two_neighbours_do_not_both_leave_their_long_leg_to_the_other():
    assert list_legs(np.array([(0, 1, 12), (1, 0, 12), (12, 12, 0.0)])).ends.tolist() == [1, 2, 0, 2, 0, 1]


@pytest.mark.parametrize("seed", range(4))
def test_values_are_those_of_the_best_paths_through_space_and_time(seed):
    chance = np.random.default_rng(seed)
    drives = drives_among(seed, 8)
    worths, in_way = (chance.random((2, 20, 8)) < 0.3).astype(np.float32)
    legs = list_legs(drives)
    steps = networkx.DiGraph()
    steps.add_weighted_edges_from(((19, p), "end", 0.0) for p in range(8))
    for t, p in product(range(19), range(8)):
        steps.add_edge((t, p), (t + 1, p), weight=float(in_way[t + 1, p] - worths[t + 1, p]))
        for q, takes in zip(*(one[legs.starts[p] : legs.starts[p + 1]] for one in legs[1:]), strict=True):
            if t + takes < 20:
                between = worths[t + 2 : t + takes, [p, q]].sum(axis=0).min()
                gain = (takes > 1) * worths[t + 1, p] + between + worths[t + takes, q]
                steps.add_edge((t, p), (t + takes, q), weight=0.01 * (1.0 + t / 20) * takes - float(gain))
    least = networkx.single_source_bellman_ford_path_length(steps.reverse(), "end")
    values, sums, _ = find_values(worths, in_way, np.zeros(8, np.int64), *legs, 0.01)
    assert values == pytest.approx(np.array([[-least[t, p] for p in range(8)] for t in range(20)]), abs=1e-4)
    assert sums[1:] == pytest.approx(worths[1:].cumsum(axis=0))


def test_a_move_loses_as_many_moments_as_it_makes_the_robot_late():
    worths = np.zeros((30, 2), dtype=np.float32)
    worths[10:, 1] = 1.0  # it is needed in the second place from moment 10 on
    legs = list_legs(np.array([(0.0, 8.0), (8.0, 0.0)]))
    values, sums, _ = find_values(worths, 0.0 * worths, np.zeros(2, np.int64), *legs, 0.0)
    free = np.array([1.0, 2.0, 2.5, 4.0])
    away = np.tile(np.float32([0.0, 8.0]), (4, 1))
    found, _ = value_moves(np.zeros((4, 8), np.float32), free, 5, away, values, sums, 0.0)
    assert found == pytest.approx([20.0, 20.0, 19.5, 18.0])
