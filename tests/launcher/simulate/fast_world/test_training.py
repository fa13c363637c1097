"""The environments pass their libraries' checks, and a function that is trained in them runs as a policy."""

import json
import pickle
import runpy
import subprocess
import sys

import gymnasium
import numpy as np
import pytest
from gymnasium.utils.env_checker import check_env
from pettingzoo.test import parallel_api_test, parallel_seed_test

from agents.policies import LearnedPolicy, split_observations
from launcher.api import ScenarioFault
from launcher.simulate.training import ParallelTeamEnv, TeamEnv
from tests.launcher.simulate.fast_world.scenes import prepare, write_scene
from tests.places import ROOT

OBSERVED = []


def follow(observations):
    """Towards the person as long as the route to the base station holds there."""
    OBSERVED.append(observations)
    probes, person, *_ = split_observations(observations)
    ahead = 1 + np.round(np.arctan2(person[:, 1], person[:, 0]) / (np.pi / 6)).astype(int) % 12
    return 0.5 * person[:, :2] * probes[np.arange(len(probes)), ahead, 1:2]


class Follower(LearnedPolicy):
    def __init__(self, site):
        OBSERVED.clear()
        super().__init__(site, follow)


class IntoWalls(LearnedPolicy):
    def __init__(self, site):
        super().__init__(site, lambda observations: np.tile((0.0, -9.0), (len(observations), 1)))


@pytest.fixture
def scene(tmp_path):
    return write_scene(tmp_path, starts=[(4.0, 2.0), (6.0, 2.0)])


def test_gymnasium_accepts_the_environment(scene):
    check_env(gymnasium.make("Sightline/Team-v0", floors=[scene, "room1"], robots=3, render_mode="rgb_array").unwrapped)


def test_pettingzoo_accepts_the_environment(scene):
    with pytest.warns(UserWarning, match="reset ignores the option 'options'"):
        parallel_api_test(ParallelTeamEnv(scene), num_cycles=50)
    parallel_seed_test(lambda: ParallelTeamEnv(scene), num_cycles=10)


def test_both_environments_have_the_same_episodes(scene):
    team, parallel = TeamEnv(scene), ParallelTeamEnv(scene)
    observations, _ = team.reset(seed=5)
    parallel.reset(seed=5)
    while parallel.agents:
        actions = follow(observations)
        observations, reward, _, is_over, info = team.step(actions)
        each, rewards, _, truncations, infos = parallel.step(dict(zip(parallel.agents, actions, strict=True)))
        assert np.array_equal([*each.values()], observations)
        np.testing.assert_equal(infos["robot2"], info)
        assert {*rewards.values()} == {reward} == {float(info["contact"])} and {*truncations.values()} == {is_over}
    assert info["time_s"] == 10.0


def test_a_pickle_goes_on_in_the_middle_of_an_episode(scene):
    env = TeamEnv(scene, render_mode="rgb_array")
    observations, _ = env.reset(seed=1)
    for _ in range(6):
        observations = env.step(follow(observations))[0]

    twin = pickle.loads(pickle.dumps(env))
    assert np.array_equal(twin.step(np.ones((2, 2)))[0], env.step(np.ones((2, 2)))[0])
    assert np.array_equal(twin.render(), env.render()) and np.array_equal(twin.reset()[0], env.reset()[0])


def test_episodes_are_drawn_from_all_floors_and_drawn_at_one_size(scene):
    env = TeamEnv([scene, "room1"], robots=2, render_mode="rgb_array")
    assert {env.reset(seed=seed)[1]["floor"] for seed in range(12)} == {"corner", "room1"}

    pictures = []
    for floor in ("corner", "room1"):
        env.reset(options={"floor": floor})
        pictures.append(env.render())
    assert pictures[0].shape == pictures[1].shape == (480, 640, 3) and not np.array_equal(*pictures)


def test_what_does_not_fit_is_refused(scene):
    with pytest.raises(ScenarioFault, match="corner has 2 robots and ring_sight has 4"):
        TeamEnv([scene, "benchmark/ring_sight"])
    for actions, text in ((np.zeros(4), r"have the shape \(4,\)"), (np.full((2, 2), np.nan), "are not finite")):
        with pytest.raises(ValueError, match=text):
            TeamEnv(scene).step(actions)


@pytest.mark.filterwarnings("ignore:For teams like")
def test_the_true_radio_reaches_the_observations_only_through_who_is_heard(tmp_path):
    radio = 'radio = { model = "path-loss", links = "radio" }\nworld.radio.wall_db = '
    seen = []
    for wall_db in (1, 60):
        env = TeamEnv(write_scene(tmp_path, f"{radio}{wall_db}"))
        env.reset(seed=0)
        steps = [env.step(np.zeros((1, 2))) for _ in range(20)]
        seen.append((np.array([step[0] for step in steps]), sum(step[1] for step in steps)))
    assert np.array_equal(seen[0][0], seen[1][0]) and seen[0][1] == 20 > seen[1][1]


def test_the_adapter_gives_a_function_the_observations_and_the_contact_of_its_training(scene):
    outcome = prepare(scene, f"{__name__}:Follower").run(7)
    as_policy = np.array(OBSERVED)

    env = TeamEnv(scene)
    observations, _ = env.reset(options={"seed": 7})
    rewards = []
    for expected in as_policy:
        assert np.array_equal(observations, expected)
        observations, reward, *_ = env.step(follow(observations))
        rewards.append(reward)
    assert np.mean(rewards) == outcome.chain > 0.9


def test_a_trained_function_keeps_contact_in_the_whole_simulation(tmp_path):
    """The team is one robot. Two would each count on the other as their relay, and might both leave the corner."""
    scene = write_scene(tmp_path, starts=[(6.0, 2.0)])
    outcome = prepare(scene, f"{__name__}:Follower+alone", "whole").run(7)
    assert outcome.chain > 0.85 and outcome.policy_share == 1.0 and not outcome.failures


@pytest.mark.parametrize("world", ["fast", pytest.param("whole", marks=pytest.mark.long)])
def test_a_goal_in_a_wall_moves_out_of_it(scene, world):
    outcome = prepare(scene, f"{__name__}:IntoWalls+alone", world).run(0, keeps_tracks=True)
    assert not outcome.failures
    assert all(0.2 <= one.rows[-1][2] < 0.6 for one in outcome.tracks if one.role == "robot")


def test_the_examples_weights_keep_more_contact_than_none_on_an_unseen_floor():
    learner = runpy.run_path(str(ROOT / "examples" / "learner.py"))
    weights = np.array(json.loads((ROOT / "examples" / "learner.json").read_text()))
    trained, still = (learner["measure_contact"]("benchmark/ring_sight", [0, 1], one) for one in (weights, 0 * weights))
    assert trained > still + 0.3


@pytest.mark.long
def test_the_example_learns_to_follow_round_a_corner(scene):
    command = [sys.executable, ROOT / "examples" / "learner.py", "--floors", scene, "--generations", "8"]
    done = subprocess.run(
        [*command, "--output", scene.with_suffix(".json")], capture_output=True, text=True, check=True
    )
    contact = [int(line.split()[2]) for line in done.stdout.splitlines()]
    assert contact[-1] > contact[0] + 15
