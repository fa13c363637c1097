"""The kernels of the cost terms, against networkx, shapely and numpy."""

import itertools

import networkx as nx
import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.guard.body import Dynamics
from planning.links.link_model import LinkModel
from planning.steering.costs import FADING, measure_breaks, measure_nearness, measure_stops
from planning.steering.rollouts import MOMENTS, STEPS, STEPS_PER_MOMENT

RING = shapely.box(0, 0, 10, 10) - shapely.box(2, 2, 8, 8)
LINKS = LinkModel(Environment(RING.exterior.coords[:-1], [RING.interiors[0].coords[:-1]])).tables
FADES = FADING ** np.arange(MOMENTS)


def _scatter(chance, *shape):
    places = chance.uniform(0.0, 10.0, (4 * np.prod(shape), 2))
    return places[shapely.contains_xy(RING, *places.T)][: np.prod(shape)].reshape(*shape, 2)


def _draw(seed):
    chance = np.random.default_rng(seed)
    tracks = np.concatenate([_scatter(chance, 6, STEPS + 1), np.zeros((6, STEPS + 1, 3))], axis=2)
    return tracks, _scatter(chance, 4, MOMENTS), _scatter(chance, 2, MOMENTS), np.array([0.3, 0.7]), chance.random(7)


def _sees(p, q):
    return RING.covers(shapely.LineString([p, q]))


def _price_a_moment(team, persons, chances, weights):
    """The base station is the first of the team, and the robot in question the last."""
    graph = nx.empty_graph(len(team))
    graph.add_edges_from(pair for pair in itertools.combinations(graph, 2) if _sees(*team[list(pair)]))
    joined = nx.node_connected_component(graph, 0)
    out = [not any(_sees(team[one], person) for one in joined) for person in persons]
    unseen = [not any(_sees(one, person) for one in team) for person in persons]
    return chances @ out * weights[-2], chances @ unseen * weights[-1], sum(weights[k] for k in set(graph) - joined)


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("stands_from", [MOMENTS - 1, 2])
def test_breaks_are_those_of_the_graph_of_all_lines_of_sight(seed, stands_from):
    tracks, members, paths, chances, weights = _draw(seed)
    members[:, stands_from:] = members[:, stands_from, None]
    paths[0, stands_from:] = paths[0, stands_from]
    costs = measure_breaks(tracks, np.full(6, -np.inf), members, paths, chances, weights, *[LINKS] * 3, 1, MOMENTS)
    for track, found in zip(tracks[:, STEPS_PER_MOMENT::STEPS_PER_MOMENT, :2], costs, strict=True):
        teams = (np.vstack([members[:, k], track[k]]) for k in range(MOMENTS))
        moments = [_price_a_moment(team, paths[:, k], chances, weights) for k, team in enumerate(teams)]
        assert found == pytest.approx(FADES @ moments)


@pytest.mark.parametrize("seed", range(4))
def test_giving_up_on_dear_rollouts_leaves_the_cheapest_as_they_are(seed):
    tracks, *others = _draw(seed)
    so_far = np.random.default_rng(seed).uniform(0.0, 5.0, 6)
    exact, hasty = (
        so_far + measure_breaks(tracks, begun, *others, *[LINKS] * 3, 2, MOMENTS).sum(axis=1)
        for begun in (np.full(6, -np.inf), so_far)
    )
    assert np.sort(hasty)[:2] == pytest.approx(np.sort(exact)[:2])


def test_nearness_is_the_weighted_distance_that_lacks():
    tracks, members, *_ = _draw(0)
    wanted_m = np.array([1.0, 2.0, 3.0, 4.0])
    weights = np.random.default_rng(0).random((4, MOMENTS))
    apart_m = np.linalg.norm(tracks[:, None, STEPS_PER_MOMENT::STEPS_PER_MOMENT, :2] - members, axis=3)
    expected = (np.maximum(wanted_m[:, None] - apart_m, 0.0) * weights * FADES).sum(axis=(1, 2))
    assert expected.min() > 0.0
    assert measure_nearness(tracks, members, wanted_m, weights) == pytest.approx(expected)


def test_a_robot_stops_one_period_and_its_braking_distance_ahead():
    tracks = np.tile((3.0, 1.0, np.pi / 3, 2.0, 0.0), (1, STEPS + 1, 1))
    dynamics = Dynamics(2.0, 0.0, 2.0, 4.0, 2.0, 4.0, 0.1)
    assert measure_stops(tracks, 5.0, 7.0, -1.0, 0.0, dynamics) == pytest.approx(2.0 - 0.5 * (0.2 + 0.5))
