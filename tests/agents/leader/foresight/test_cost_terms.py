"""A series of plans ends better with a cost term than without it, in the scene that the term's docstring names.

Each scene returns the loss that its term is meant to prevent. The terms that act only in whole missions are judged by
the yardstick's short walks.
"""

import math
from itertools import combinations

import networkx
import numpy as np
import pytest
import shapely

from agents.leader.foresight import cost_terms
from agents.policies.onset import Onset
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.agents.leader.foresight.bends import BASE, BENDS, casting
from tests.agents.leader.foresight.plan_series import drive
from tests.campaigns import healing, sight
from tests.plan_requests import make_request

TUNNEL = Environment([(0, 0), (64, 0), (64, 3), (0, 3)])
RING = Environment(healing.RING["outer"], healing.RING["holes"])
ROOMS = Environment(sight.RING.simplify(0.0).exterior.coords[:-1], [sight.RING.simplify(0.0).interiors[0].coords[:-1]])
"""A larger ring, with rooms."""

RING_BASE = (7.0, 1.2)
IN_FILE = [(2.5, 0.7), (1.7, 0.7), (0.9, 0.7)]


def count_chains(floor, members):
    """The number of disjoint chains of sight from the base station to the person."""
    links = networkx.from_numpy_array(np.array([floor.line_of_sight(one, members) for one in members]))
    return networkx.node_connectivity(links, 0, 1)


def metres_driven():
    """The person stands behind the first corner, and fast robots can wait and see."""
    positions = drive(BENDS, BASE, [(8.5, 8.5)], IN_FILE, 30, robot_speed_m_s=2.0)
    return np.linalg.norm(np.diff(positions[:, 2:], axis=0), axis=2).sum()


def nearness_to_a_lost_robot():
    """The lost robot lies on the straight path to the first corner."""
    lost = (5.0, 1.5)
    positions = drive(BENDS, BASE, [(8.5, 8.5)], [(2.5, 1.5)], 16, {"lost": {"x": np.array([lost])}})
    return -shapely.LineString(positions[:, 2]).distance(shapely.Point(lost))


def nearness_to_a_door():
    """The only relay starts in front of the door of the person's room."""
    positions = drive(ROOMS, (13.0, 1.0), [(19.45, -4.0)], [(19.45, 0.2)], 12)
    return -math.dist(positions[-1, 2], (19.45, 0.0))


def nearness_of_two_goals():
    """Two of the robots are drawn to the same position."""
    places = {"robot1": (13.5, 8.5), "robot2": (5.5, 1.5), "robot3": (12.5, 8.5)}
    onset = Onset(0, 0, 0, {"base": BASE, **places})
    request = make_request(casting(), onset, [(1.5, 2.5)], lost={"x": np.array([(14.5, 8.5)])})
    goals = [one.position for one in casting().team_planner().plan(request).plan.placements]
    return -min(math.dist(*pair) for pair in combinations(goals, 2))


def metres_from_the_charger():
    charger = (1.0, 2.3)
    positions = drive(BENDS, BASE, [(8.5, 8.5)], [(8.5, 1.5), (7.0, 2.0)], 16, {"homeward": {"robot2": charger}})
    return math.dist(positions[-1, 3], charger)


def lacking_chains():
    robots = [(1.2, 1.2), (1.2, 10.8), (9.0, 1.2), (10.0, 1.8)]
    positions = drive(RING, RING_BASE, [(7.0, 11.0)], robots, 36, redundancy=2)
    return 2 - count_chains(RING, positions[-1])


def longest_link_m():
    """The person stands at the far end of a tunnel, in sight of the base station."""
    positions = drive(TUNNEL, BASE, [(60.0, 1.5)], [(2.0, 0.7)], 40, radio=RadioModel(model="path-loss"))
    return np.diff(np.sort(positions[-1, :, 0])).max()


SCENES = {
    "driving": metres_driven,
    "near_obstacle": nearness_to_a_lost_robot,
    "in_door": nearness_to_a_door,
    "taken_goal": nearness_of_two_goals,
    "way_home": metres_from_the_charger,
    "second_chain": lacking_chains,
    "link_quality": longest_link_m,
}


@pytest.mark.parametrize(("term", "scene"), SCENES.items())
def test_a_scene_ends_better_with_its_term(monkeypatch, term, scene):
    with_term = scene()
    monkeypatch.setattr(cost_terms, "COST_TERMS", tuple(one for one in cost_terms.COST_TERMS if one.name != term))
    assert with_term < scene()
