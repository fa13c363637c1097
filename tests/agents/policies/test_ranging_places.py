"""Ranging places: where a robot tells images apart, out of everybody's way, and near to the agent."""

from __future__ import annotations

import math

import numpy as np
import pytest

from agents.belief.locating.target_set import TargetSet
from agents.policies.reachable_ways import ReachableWays
from agents.policies.whereabouts import Whereabouts
from agents.thesis.deployments.constants import RANGING
from agents.thesis.deployments.ranging_places import RangingPlaces
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from protocol.messages import Point

FIELD = Environment([(0, 0), (20, 0), (20, 12), (0, 12)], name="field")
BOUND_M = 0.2
CHOSEN = RANGING
APART_M = 0.5
FREE = GeodesicMap(FIELD.inflated(0.2))
RANGING_PLACES = RangingPlaces(LinkModel(FIELD), FREE, apart_m=APART_M, agent_speed_m_s=0.9, bound_m=BOUND_M)
REACHABLE_WAYS = ReachableWays(FREE, 0.9, LinkModel(FIELD), (1.0, 6.0))


def about(*centers: Point) -> Whereabouts:
    offsets = [(0.0, 0.0), (0.2, 0.0), (-0.2, 0.0), (0.0, 0.2), (0.0, -0.2)]
    samples = tuple((x + dx, y + dy) for x, y in centers for dx, dy in offsets)
    return REACHABLE_WAYS.whereabouts(TargetSet(0.0, centers[0], samples, (), 0.2, 0.0), (0.0, 0.0), 0.0)


def test_a_pursuer_tells_an_agent_from_its_mirror_image() -> None:
    """Relays on a line measure the same for both; from where the pursuer goes they differ by more than the noise."""
    images = ((12.0, 7.0), (12.0, 5.0))
    chain = [(1.0, 6.0), (5.0, 6.0), (9.0, 6.0)]
    for center in (images, images[::-1]):
        place = RANGING_PLACES.choose(about(*center), chain, (10.0, 6.0), None, [])
        assert place is not None
        assert abs(math.dist(place, images[0]) - math.dist(place, images[1])) > 2 * BOUND_M
        for relay in chain:
            assert math.dist(relay, images[0]) == pytest.approx(math.dist(relay, images[1]))


@pytest.mark.parametrize("seed", range(6))
def test_a_place_is_near_and_in_nobodys_way(seed: int) -> None:
    random = np.random.default_rng(seed)
    places: list[Point] = [(float(x), float(y)) for x, y in random.uniform((1, 1), (19, 11), (10, 2))]
    agent = about(places[0])
    chain = places[1:4]
    taken = places[4:9]
    robot = places[9]
    place = RANGING_PLACES.choose(agent, chain, robot, None, taken)
    assert place is not None
    assert FREE.environment.contains([place])[0]
    assert min(CHOSEN.near_m) - 1e-9 < math.dist(place, agent.center) < max(CHOSEN.near_m) + 1e-9
    assert all(math.dist(place, other) > APART_M for other in taken)


def test_a_robot_stays_unless_it_would_learn_much_more() -> None:
    chain = [(1.0, 6.0), (9.0, 6.0)]
    beside = (12.0, 9.0)
    assert RANGING_PLACES.choose(about((12.0, 7.0)), chain, beside, beside, []) == beside
    behind = (12.0, 2.0)
    wall = Environment([(0, 0), (20, 0), (20, 12), (0, 12)], [[(10, 5), (14, 5), (14, 5.5), (10, 5.5)]])
    hidden = RangingPlaces(LinkModel(wall), FREE, apart_m=APART_M, agent_speed_m_s=0.9, bound_m=BOUND_M)
    place = hidden.choose(about((12.0, 7.0)), chain, behind, behind, [])
    assert place is not None and np.all(wall.line_of_sight(np.array(place), np.array([(12.0, 7.0)])))


def test_a_robot_does_not_go_back_from_an_agent_that_walks_on() -> None:
    """It would range a little better from (9.4, 7.0)."""
    samples = ((10.52, 6.01), (10.26, 6.0), (9.69, 6.45), (9.48, 6.24), (9.52, 5.93), (10.03, 5.72))
    agent = REACHABLE_WAYS.whereabouts(TargetSet(0.0, (10.0, 6.0), samples, (), 1.0, 0.0), (0.9, 0.0), 0.0)
    place = RANGING_PLACES.choose(agent, [(1.0, 6.0), (7.18, 5.92)], (10.0, 6.6), None, [])
    assert place is not None
    assert place[0] > 9.9


def test_nobody_is_sent_where_there_is_no_room() -> None:
    narrow = Environment([(0, 0), (12, 0), (12, 0.5), (0, 0.5)])
    free = GeodesicMap(narrow.inflated(0.2))
    ranging_places = RangingPlaces(LinkModel(narrow), free, apart_m=3.0, agent_speed_m_s=0.9, bound_m=BOUND_M)
    reachable_ways = ReachableWays(free, 0.9, LinkModel(FIELD), (1.0, 0.25))
    target = TargetSet(0.0, (6.0, 0.25), ((6.0, 0.25),), (), 0.1, 0.0)
    agent = reachable_ways.whereabouts(target, (0.0, 0.0), 0.0)
    assert ranging_places.choose(agent, [(1.0, 0.25)], (4.0, 0.25), None, [(5.5, 0.25)]) is None


def test_robots_may_be_wider_than_the_agent() -> None:
    """It walks along a wall, where no robot can be."""
    thin = ReachableWays(GeodesicMap(FIELD.inflated(0.05)), 0.9, LinkModel(FIELD), (0.0, 6.0))
    target = TargetSet(0.0, (12.0, 0.06), ((12.0, 0.06), (12.3, 0.1)), (), 0.2, 0.0)
    for agent in (thin.whereabouts(target, (0.0, 0.0), 0.0), thin.whereabouts(None, (0.0, 0.0), 0.0)):
        place = RANGING_PLACES.choose(agent, [(0.0, 6.0)], (10.0, 3.0), None, [])
        assert place is not None
        assert FREE.environment.contains([place])[0]
