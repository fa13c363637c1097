"""The observations agree with shapely and networkx."""

import math

import networkx as nx
import numpy as np
import pytest
import shapely

import maps
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.training.surroundings import FEATURES, observe_surroundings, split_observations

OFFICE = Environment.load(maps.path("office"))
PATHS = GeodesicMap(OFFICE.inflated(0.2))


def draw_members(seed, robots):
    """Members near each other, so that some have links."""
    chance = np.random.default_rng(seed)
    points = chance.uniform((0.0, 7.0), (20.0, 15.0), (200, 2))
    return points[PATHS.environment.contains(points)][: robots + 2], chance.random(robots) < 0.8


def observe(members, is_heard, range_age_s):
    batch = members[None], is_heard[None], np.array([range_age_s])
    return observe_surroundings(LinkModel(OFFICE), PATHS, 0.2, *batch)[0]


def judge(members, is_heard, robot):
    """What holds for a robot among some members, as four numbers."""
    person = len(members) - 1
    relays = [0, *(1 + row for row, heard in enumerate(is_heard) if heard or row == robot)]
    sees = OFFICE.visibility_matrix(members)
    joined = nx.node_connected_component(nx.from_numpy_array(sees).subgraph(relays), 0)
    teammates = len(joined - {0, 1 + robot}) / max(len(is_heard) - 1, 1)
    return [1 + robot in joined, teammates, sees[1 + robot, person], any(sees[one, person] for one in joined)]


@pytest.mark.parametrize(("seed", "robots"), [*enumerate([1, 2, 3, 4, 4, 5, 6, 12])])
def test_each_probe_says_what_would_hold_with_the_robot_there(seed, robots):
    members, is_heard = draw_members(seed, robots)
    observations = observe(members, is_heard, 0.0)
    assert observations.shape == (robots, FEATURES) == (robots, 91) and np.abs(observations).max() <= 1.0

    for robot, probe in np.ndindex(robots, 13):
        free, *holds = split_observations(observations).probes[robot, probe].tolist()
        direction = np.array([math.cos((probe - 1) * math.pi / 6), math.sin((probe - 1) * math.pi / 6)])
        if probe:
            ray = shapely.LineString([members[1 + robot], members[1 + robot] + 99.0 * direction])
            wall_m = shapely.Point(members[1 + robot]).distance(ray & OFFICE.polygon.boundary)
            assert 8.0 * free == pytest.approx(min(wall_m - 0.2, 8.0), abs=1e-4)

        moved = members.copy()
        moved[1 + robot] += min(8.0 * free, 1.5) * direction
        assert holds == pytest.approx([*map(float, judge(moved, is_heard, robot))])


@pytest.mark.parametrize("seed", range(4))
def test_paths_offsets_and_teammates(seed):
    members, is_heard = draw_members(seed, 3)
    seen = split_observations(observe(members, is_heard, math.inf))
    to_person_m = PATHS.lengths(members[-1], members[1:-1])

    for robot, here in enumerate(members[1:-1]):
        for part, end in ((seen.person, members[-1]), (seen.base, members[0])):
            leg = PATHS.path(here, end)[1] - here
            expected = [*leg / np.hypot(*leg), math.tanh(PATHS.length(here, end) / 8.0)]
            assert part[robot, :3] == pytest.approx(expected, abs=1e-6)
        assert seen.person[robot, 5] == 1.0
        assert seen.own[robot] == pytest.approx([float(is_heard[robot]), (to_person_m < to_person_m[robot]).sum() / 2])

        offsets = sorted(np.delete(members[1:-1], robot, axis=0) - here, key=np.linalg.norm)
        scaled = np.array([one / max(np.linalg.norm(one), 8.0) for one in offsets])
        assert seen.teammates[robot, :2, 1:3] == pytest.approx(scaled, abs=1e-6)
        assert seen.teammates[robot, :, 0].tolist() == [1.0, 1.0, 0.0]
