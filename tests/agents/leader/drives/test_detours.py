"""Paths past dead robots, against a graph of all straight lines between corners."""

import math
from itertools import combinations, compress

import networkx as nx
import numpy as np
import pytest
import shapely

from agents.leader.drives.detours import Detours, find_detours
from tests.agents.leader.drives.blocked_doors import EAST, NORTH_DOOR, RADIUS_M, ROOMS, SOUTH_DOOR, WEST, dead, kind


def shortest_m(blocked, start, ends):
    bodies = [shapely.LineString([one[:2], one[2:4]]).buffer(one[4] + RADIUS_M, quad_segs=3) for one in blocked]
    left = kind().graph.free.polygon.simplify(0.02) - shapely.union_all(bodies)
    floor = left.buffer(1e-6, join_style="mitre")
    corners = {start, *map(tuple, shapely.get_coordinates(left).tolist())}
    shapely.prepare(floor)

    def straight(pairs):
        return compress(pairs, shapely.covers(floor, shapely.linestrings(pairs)))

    graph = nx.empty_graph([start])
    graph.add_weighted_edges_from((*pair, math.dist(*pair)) for pair in straight([*combinations(corners, 2)]))
    to_m = nx.single_source_dijkstra_path_length(graph, start)
    last_legs = (straight([(corner, end) for corner in to_m]) for end in ends.tolist())
    return [min((to_m[leg[0]] + math.dist(*leg) for leg in legs), default=math.inf) for legs in last_legs]


@pytest.mark.parametrize(
    "blocked", [(), (dead(3.0, 4.0),), (dead(3.0, 0.3),), (dead(0.3, 0.3),), (dead(3.0, 4.0), dead(3.0, 4.5))]
)
def test_robots_that_close_no_passage_make_no_detour(blocked):
    assert find_detours(kind(), blocked) is None


@pytest.mark.parametrize(
    "blocked",
    [
        (SOUTH_DOOR,),
        (SOUTH_DOOR, NORTH_DOOR),
        ((5.0, 6.5, 7.5, 6.5, 0.25),),
        ((2.0, 0.3, 2.0, 3.7, 0.25), (2.0, 4.3, 2.0, 7.7, 0.25)),
    ],
    ids=["one door", "both doors", "a long ground", "two that close only together"],
)
def test_lengths_are_those_of_the_shortest_paths_and_infinite_where_none_leads(blocked):
    detours = find_detours(kind(), blocked)
    placements = kind().graph.positions
    ends = np.random.default_rng(0).uniform((0.0, 0.0), (12.0, 8.0), (20, 2))
    for start in (WEST, EAST):
        expected_m = shortest_m(blocked, start, np.vstack([ends, placements[::3]]))
        found_m = [*detours.lengths_m(start, ends), *detours.to_placements_m(start)[::3]]
        assert found_m == pytest.approx(expected_m, abs=0.05)


def test_a_position_within_the_dead_robots_margin_counts_as_the_nearest_free_one():
    detours = find_detours(kind(), (SOUTH_DOOR, NORTH_DOOR))
    assert detours.length_m(WEST, (5.9, 1.5)) == pytest.approx(1.75, abs=0.05)
    assert detours.length_m((5.9, 1.5), WEST) == pytest.approx(1.75, abs=0.05)
    assert detours.length_m(WEST, (6.5, 1.5)) == detours.length_m((6.5, 1.5), WEST) == math.inf


def test_no_path_leads_anywhere_if_no_floor_is_left():
    assert Detours(kind().graph, ROOMS.polygon).length_m(WEST, EAST) == math.inf
