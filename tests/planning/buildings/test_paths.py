"""Shortest paths from one storey to another, beside Dijkstra's algorithm on the whole visibility graph."""

import math
from itertools import combinations

import networkx as nx
import numpy as np
import pytest

from planning.paths.geodesic import GeodesicMap, NoPath
from planning.paths.geodesic_table import GeodesicTable
from planning.paths.polyline import distances, length, walk
from planning.plane import PITCH_M, all_beside, between, find_jumps, mean_place, split_at_layers
from tests.planning.buildings.houses import draw, house


def by_brute_force(floor, places):
    building = floor.building
    ends = [(gate.at(gate.storey), gate.at(gate.flight), 0.0) for gate in building.gates]
    for lift in building.lifts:
        ends += [(*(building.place(lift.middle, one) for one in pair), 20.0) for pair in combinations(lift.storeys, 2)]
    nodes = np.vstack([places, floor.reflex_vertices, [end for *both, _ in ends for end in both]])
    graph = nx.Graph()
    first = len(places) + len(floor.reflex_vertices)
    for i, j in np.argwhere(np.triu(floor.visibility_matrix(nodes), 1)).tolist():
        graph.add_edge(i, j, weight=math.dist(nodes[i], nodes[j]))
    graph.add_weighted_edges_from((first + 2 * k, first + 2 * k + 1, toll) for k, (*_, toll) in enumerate(ends))
    found = (nx.single_source_dijkstra_path_length(graph, i) for i in range(len(places)))
    return np.array([[row[j] for j in range(len(places))] for row in found])


@pytest.mark.parametrize(("seed", "lift"), [(0, False), (1, True)])
def test_every_way_to_ask_gives_the_shortest_length(seed, lift):
    floor = house(seed, lift=lift)
    places = draw(floor, 25, seed)
    paths = GeodesicMap(floor)
    shortest = by_brute_force(floor, places)
    table = GeodesicTable(paths, places)
    assert len({*floor.building.layers_of(places).tolist()}) == 5
    assert np.array([[paths.length(p, q) for q in places] for p in places]) == pytest.approx(shortest, abs=1e-6)
    assert table.between == pytest.approx(shortest, abs=1e-6)
    for ask in (table.lengths, table.lengths_again, lambda p: paths.lengths(p, places)):
        assert np.array([ask(p) for p in places]) == pytest.approx(shortest, abs=1e-6)


def test_a_walk_along_a_path_stays_on_the_floor_and_has_no_gap_as_seen_from_above():
    free = house().inflated(0.25)
    paths = GeodesicMap(free)
    building = free.building
    start = (2.0, 2.0)
    end = building.place((14.0, 10.0), 2)
    path = paths.path(start, end)
    assert len(find_jumps(path)) == 4
    assert length(path) == pytest.approx(paths.length(start, end))
    places = walk(path, np.arange(0.0, length(path), 0.05))
    assert free.contains(places).all()
    assert np.hypot(*np.diff(all_beside(places, start), axis=0).T).max() <= 0.05 + 1e-9
    assert [building.layer_of(piece[0]) for piece in split_at_layers(places)] == [0, 3, 1, 4, 2]
    rises_m = np.diff(building.elevations_m(places))
    assert rises_m.min() >= -1e-9 and rises_m.sum() == pytest.approx(7.0)
    assert rises_m.max() <= 1.2 * 3.5 / 5.9, "on the inside of a turn, the steps of at most one width meet"
    assert distances(path, [(500.0, 3.0)])[0] > 400.0, "a jump is no line"


def test_wheels_stay_on_their_storey_and_no_robot_rides_a_lift():
    floor = house(1, lift=True)
    upstairs = floor.building.place((2.0, 2.0), 2)
    riding, climbing = (GeodesicMap(one).path((2.0, 2.0), upstairs) for one in (floor, floor.without_lifts()))
    assert (len(find_jumps(riding)), len(find_jumps(climbing))) == (1, 4)
    on_wheels = GeodesicMap(floor.without_lifts().without_flights())
    assert not on_wheels.joins((2.0, 2.0), upstairs)
    assert not on_wheels.environment.contains([(13.0, 2.8), (13.0, 3.5)]).any()
    with pytest.raises(NoPath):
        on_wheels.path((2.0, 2.0), upstairs)


def test_a_flight_that_is_too_narrow_for_a_robot_joins_nothing():
    assert len(house().inflated(0.55).portals) == 4
    assert len(house().inflated(0.65).portals) == 0


def test_a_long_straight_path_on_one_floor_is_no_jump():
    assert length([(0.0, 1.0), (1000.0, 1.0), (3000.0, 1.0)]) == 3000.0


def test_steps_and_means_across_a_gate():
    assert between((13.0, 2.9), (13.0 + 3 * PITCH_M, 3.1), [0.25, 0.75]) == pytest.approx(
        np.array([(13.0, 2.95), (13.0 + 3 * PITCH_M, 3.05)])
    )
    assert mean_place(np.array([(1.0, 0.0), (PITCH_M, 1.0), (PITCH_M + 2.0, 3.0)])) == pytest.approx(
        (PITCH_M + 1.0, 2.0)
    )


def test_whoever_crosses_a_gate_changes_the_layer_and_nobody_else():
    building = house().building
    on_flight = 13.0 + 3 * PITCH_M
    before = np.array([(13.0, 3.1), (13.0, 2.9), (12.0, 3.1), (on_flight, 2.9), (on_flight, 8.1), (on_flight, 5.0)])
    after = [building.settle((x, y)) for x, y in before.tolist()]
    assert building.layers_of(after).tolist() == [3, 0, 0, 0, 1, 3]
    assert building.settle_all(before) == pytest.approx(np.array(after))
    assert building.step_on((13.0, 6.0)) == (on_flight, 6.0)
