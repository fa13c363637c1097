"""A user draws the starts, reads the true state, replaces the observation, and keeps state between plans."""

import copy
import math
from itertools import combinations

import networkx as nx
import numpy as np
import pytest
import shapely
from gymnasium.utils.env_checker import check_env
from pettingzoo.test.state_test import test_parallel_env as check_state

from agents.policies import LearnedPolicy, Observer, Situation
from agents.policies.whereabouts import announce
from launcher.simulate.training import ParallelTeamEnv, TeamEnv
from tests.launcher.simulate.evaluation.scenes import CORNER
from tests.launcher.simulate.fast_world.observers import TwoFrames
from tests.launcher.simulate.fast_world.scenes import prepare, read_positions, write_scene

FLOOR = shapely.Polygon(CORNER["outer"])

CALLS = []
"""The observations and the state of each call of `count`."""


def count(observations, state):
    CALLS.append((observations, state))
    return np.tile((0.3, 0.0), (len(observations), 1)), (state or 0) + 1


class Counter(LearnedPolicy):
    def __init__(self, site):
        CALLS.clear()
        super().__init__(site, count, observer=TwoFrames, stateful=True)


@pytest.fixture(scope="module")
def scene(tmp_path_factory):
    return write_scene(tmp_path_factory.mktemp("scene"), starts=[(4.0, 2.0), (6.0, 2.0)])


@pytest.fixture(scope="module")
def site(scene):
    return prepare(scene, "still").fast_world.site


def test_info_and_state_have_the_true_positions_of_a_person_who_is_lost(scene):
    env = ParallelTeamEnv(scene)
    env.reset(seed=0)
    while env.agents:
        observations, _, _, _, infos = env.step(dict.fromkeys(env.agents, (0.0, 0.0)))

    # The person has walked north for 9 s at 1 m/s, and the floor's longer side has 14 m.
    expected = {"base": (1.0, 2.0), "robot1": (4.0, 2.0), "robot2": (6.0, 2.0), "agent": pytest.approx((8.5, 12.0))}
    assert read_positions(infos["robot1"]) == expected
    truth = [3 / 14, 0, 1, 5 / 14, 0, 1, 7.5 / 14, 10 / 14, 0]
    assert env.state() == pytest.approx([*observations["robot1"], *observations["robot2"], *truth])
    assert env.state() in env.state_space
    check_state(env)


def test_drawn_starts_are_free_apart_and_joined_and_cover_the_floor(scene):
    env = TeamEnv(scene, draw_starts=True)
    starts = [read_positions(env.reset(seed=seed)[1]) for seed in range(100)]
    for positions in starts:
        pairs = [*combinations(positions.items(), 2)]
        sight = nx.Graph((a, b) for (a, p), (b, q) in pairs if FLOOR.covers(shapely.LineString([p, q])))
        assert len(sight) == 4 and nx.is_connected(sight.subgraph(["base", "robot1", "robot2"]))
        assert min(math.dist(p, q) for (_, p), (_, q) in pairs) > 0.4
        assert min(FLOOR.exterior.distance(shapely.Point(one)) for one in positions.values()) > 0.19

    assert {one["base"] for one in starts} == {(1.0, 2.0)}
    for name in ("robot2", "agent"):
        xs, ys = np.transpose([one[name] for one in starts])
        assert len({*xs}) == 100 and xs.min() < 3.0 and ys.max() > 8.0


def test_an_option_decides_whether_one_episode_has_drawn_starts(scene):
    stated, drawing = TeamEnv(scene), TeamEnv(scene, draw_starts=True)
    np.testing.assert_equal(stated.reset(seed=1, options={"draw_starts": True}), drawing.reset(seed=1))
    assert drawing.reset(options={"draw_starts": False})[1]["positions"]["robot1"].tolist() == [4.0, 2.0]
    assert stated.reset()[1]["positions"]["robot1"].tolist() == [4.0, 2.0]


def test_members_keep_their_starts_if_no_drawn_position_is_joined(tmp_path):
    env = TeamEnv(write_scene(tmp_path), draw_starts=True)
    env.episode.mission.world.site.apart_m = 20.0  # no position on the floor is this far from the base station
    assert read_positions(env.reset()[1]) == {"base": (1.0, 2.0), "robot1": (4.0, 2.0), "agent": (8.5, 3.0)}


def test_an_own_observer_sets_the_spaces(scene):
    team = TeamEnv(scene, observer=TwoFrames, draw_starts=True)
    check_env(team, skip_render_check=True)
    assert team.observation_space.shape == (2, 2, 2) and team.observation_space.high.min() == 14.0

    parallel = ParallelTeamEnv(scene, observer=TwoFrames)
    assert parallel.reset()[0]["robot2"].tolist() == [[6.0, 2.0], [6.0, 2.0]]
    assert parallel.observation_space("robot2").shape == (2, 2) and parallel.state() in parallel.state_space


def test_frames_stay_within_their_episode_and_their_copy(scene):
    env = TeamEnv(scene, observer=TwoFrames)
    first, _ = env.reset(seed=0)
    moved = env.step(np.ones((2, 2)))[0]
    twin = copy.deepcopy(env)
    for one in (env, twin):
        assert np.array_equal(one.step(np.ones((2, 2)))[0][:, 1], moved[:, 0])
    assert np.array_equal(env.reset(seed=0)[0], first) and not np.array_equal(moved[:, 0], first[:, 0])


def test_a_policy_gets_the_observations_of_its_training(scene):
    prepare(scene, f"{__name__}:Counter").run(7)
    env = TeamEnv(scene, observer=TwoFrames)
    observations, _ = env.reset(options={"seed": 7})
    assert len(CALLS) == 20
    for expected, _ in CALLS:
        assert np.array_equal(observations, expected)
        observations = env.step(np.tile((0.3, 0.0), (2, 1)))[0]


@pytest.mark.parametrize("world", ["fast", pytest.param("whole", marks=pytest.mark.long)])
def test_state_and_frames_pass_from_plan_to_plan_and_not_to_the_next_mission(scene, world):
    cell = prepare(scene, f"{__name__}:Counter+alone", world, duration_s=6.0)
    for seed in (0, 1):
        assert not cell.run(seed).failures
        frames, states = map(np.array, zip(*CALLS, strict=True))
        assert len(states) >= 8 and [*states] == [None, *range(1, len(states))]
        assert np.array_equal(frames[1:, :, 1], frames[:-1, :, 0]) and frames[-1, 0, 0, 0] > 4.5


def test_an_own_observer_is_not_asked_about_a_robot_that_has_failed(site):
    observe = TwoFrames(site).observe
    person = announce([(8.5, 3.0)])
    assert observe(Situation(person, {"robot2": (6.0, 2.0)})).tolist() == [[[0, 0], [0, 0]], [[6, 2], [6, 2]]]
    assert np.array_equal(observe(Situation(person, {})), np.zeros((2, 2, 2)))


@pytest.mark.parametrize(
    ("row", "text"), [((1.0,), r"shape \(2, 1\), and not \(2, 2\)"), ((1.0, np.inf), "not finite")]
)
def test_an_unfit_observation_is_refused(scene, row, text):
    class Unfit(Observer):
        shape = (2,)

        def describe(self, _situation, robots):
            return [row] * len(robots)

    with pytest.raises(ValueError, match=f"Unfit.describe returns .*{text}"):
        TeamEnv(scene, observer=Unfit)


def test_an_observation_whose_shape_depends_on_the_floor_is_refused(scene):
    class Walls(Observer):
        def __init__(self, site):
            super().__init__(site)
            self.shape = site.environment.walls.shape

    with pytest.raises(ValueError, match="differ between corner and room1"):
        TeamEnv([scene, "room1"], robots=2, observer=Walls)
