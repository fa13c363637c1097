"""What happens during moves, against shapely's lines and networkx' components."""

from itertools import combinations

import networkx
import numpy as np
import pytest

from planning.paths.geodesic import GeodesicMap
from planning.placements.placement_graph import PlacementGraph
from planning.readiness.lattice import Lattice
from planning.readiness.moves import drive, drive_apart, measure_crowding, measure_hold_ups, price_breaks
from tests.planning.readiness.ring import LINKS, RING, sees


def joined(team):
    network = networkx.empty_graph(len(team))
    network.add_edges_from(pair for pair in combinations(range(len(team)), 2) if sees(*team[list(pair)]))
    return networkx.node_connected_component(network, 0)


@pytest.mark.parametrize("seed", range(8))
def test_breaks_and_crowding_are_those_of_each_whole_team(seed):
    chance = np.random.default_rng(seed)
    places = chance.uniform(0.0, 12.0, (200, 2))
    tracks, others, agents = places[RING.contains(places)][:36].reshape(3, 4, 3, 2)
    chances = chance.dirichlet(np.ones(4))
    triangles = RING.triangles
    crowding, breaks = np.zeros((2, 4))
    for move, moment in np.ndindex(4, 3):
        team = np.vstack([others[:, moment], tracks[move, moment]])
        members = team[list(joined(team))]
        hidden = [not any(sees(member, agent) for member in members) for agent in agents[:, moment]]
        breaks[move] += chances @ hidden + 0.3 * (5 - len(members))
        near = [sees(team[-1], one) * max(0.0, 1.0 - np.linalg.norm(one - team[-1]) / 9.0) for one in team[:-1]]
        crowding[move] += chances @ near
    for prices in chance.uniform(0.0, 4.0, (20, 4)):
        found = price_breaks(prices, tracks, others, agents, chances, 0.3, LINKS, LINKS)
        whole = prices + breaks
        assert (found.argmin(), found.min()) == pytest.approx((whole.argmin(), whole.min()))
    assert measure_crowding(tracks, others, chances, 9.0, triangles) == pytest.approx(crowding)
    always = set.intersection(*(joined(others[:, moment]) for moment in range(3)))
    assert set(np.flatnonzero(~drive_apart(others, LINKS))) == always


@pytest.mark.parametrize(
    ("agent", "speed_m_s", "waits_s"),
    [
        ((3.0, 1.0), 0.0, 5.0),  # it gets 1 m far
        ((3.0, 1.0), 0.5, 2.0),  # at the end the agent is at 6, so the robot at 5
        ((3.0, 1.0), 1.0, 0.0),
        ((3.0, 1.6), 0.0, 4.8),  # 0.8 before the agent, as 0.8² + 0.6² = 1
        ((0.3, 1.0), 0.0, 0.0),  # behind
    ],
)
def test_a_robot_waits_as_long_as_it_takes_to_stay_a_metre_from_the_agent(agent, speed_m_s, waits_s):
    times_s = np.arange(0.0, 6.01, 0.1)
    robot = np.outer(times_s, (1.0, 0.0)) + 1.0
    agent = np.outer(times_s, (speed_m_s, 0.0)) + agent
    waits = measure_hold_ups(robot[0], robot[None, 1:], agent[None], np.array([0.5]), 1.0, RING.triangles)
    assert 0.1 * waits == pytest.approx([0.5 * waits_s], abs=0.04)


def test_nobody_waits_for_an_agent_behind_a_wall():
    robot = np.array([[(1.9, 3.1), (1.9, 3.0)]])
    agent = np.full((1, 3, 2), (2.5, 1.9))
    assert measure_hold_ups(np.array([1.9, 3.2]), robot, agent, np.ones(1), 2.0, RING.triangles) == 0.0


def test_a_robot_drives_round_corners_and_not_into_walls():
    goals = np.array([(10.0, 5.0), (5.0, 5.0)])
    driven_m = np.array([[-1.0, 1.0, 3.0, 99.0]] * 2)
    tracks = drive(np.array([8.0, 2.0]), goals, driven_m, RING.triangles, GeodesicMap(RING).paths)
    assert tracks.tolist() == [[[8, 2], [9, 2], [10, 3], [10, 5]], [[8, 2]] * 4]


@pytest.mark.long
@pytest.mark.parametrize("position", [(1.0, 1.5), (10.5, 2.5), (6.0, 11.0)])
def test_the_lattice_around_a_robot_has_true_paths_and_lines_of_sight(position):
    graph = PlacementGraph.from_points(RING, 0.2)
    lattice = Lattice(graph, 0.7, 3.0)
    around = lattice.around(position)
    lengths_m = np.array([graph.geodesics.lengths(one, around.positions) for one in around.positions])
    assert tuple(around.positions[0]) == position and len(lengths_m) > 10 and lengths_m[0].max() <= 3.0
    assert around.between_m[0] == pytest.approx(lengths_m[0], abs=1e-5)
    assert (lengths_m - 1e-5 <= around.between_m).all() and (around.between_m <= lengths_m + 0.5).all()
    assert around.onward_m[-1] == pytest.approx(
        graph.geodesics.lengths(around.positions[-1], graph.positions), abs=1e-4
    )
    points = list(map(tuple, around.positions[around.placements < 0].tolist()))
    places = np.vstack([points, graph.positions])
    visible = lattice.sight(points)
    assert all(visible[i, j] == visible[j, i] == sees(*places[[i, j]]) for i, j in combinations(range(len(places)), 2))
