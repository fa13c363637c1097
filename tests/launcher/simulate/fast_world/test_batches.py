"""A batch of episodes gives what Gymnasium's own vector environment gives with single episodes."""

import copy

import gymnasium
import numpy as np
import pytest
from gymnasium.error import ResetNeeded
from gymnasium.utils.env_checker import data_equivalence
from gymnasium.vector import AutoresetMode, SyncVectorEnv
from gymnasium.wrappers import OrderEnforcing, TimeLimit

from agents.policies import Observer
from launcher.simulate.training import TeamEnv, VectorTeamEnv
from tests.launcher.simulate.fast_world.observers import TwoFrames
from tests.launcher.simulate.fast_world.scenes import write_scene

STARTS = [(4.0, 2.0), (6.0, 2.0)]
EPISODES = 5


class OneByOne(Observer):
    """The default observation, from the situation of each episode, as a policy gets it."""


@pytest.fixture(scope="module")
def floors(tmp_path_factory):
    """Floors with different links, persons and durations, so that the episodes of a batch end at different steps."""
    short = write_scene(tmp_path_factory.mktemp("short"), "radio.max_link_m = 5.0", starts=STARTS, announces=True)
    short.write_text(short.read_text().replace("duration_s = 10.0", "duration_s = 3.5"))
    return [short, write_scene(tmp_path_factory.mktemp("long"), starts=STARTS, goal=None)]


def make_both(floors, mode=AutoresetMode.NEXT_STEP, own=Observer, reference=OneByOne):
    arguments = {"floors": floors, "draw_starts": True}
    batch = gymnasium.make_vec("Sightline/Team-v0", EPISODES, autoreset_mode=mode, observer=own, **arguments)
    single = TeamEnv(observer=reference, **arguments)
    return batch, SyncVectorEnv([lambda: copy.deepcopy(single)] * EPISODES, autoreset_mode=mode)


def call_both(envs, method, *arguments, **keywords):
    """Call a method of both environments, and check that values, shapes and types are equal."""
    found, expected = (getattr(env, method)(*arguments, **copy.deepcopy(keywords)) for env in envs)
    assert data_equivalence(found, expected, exact=True)
    return found


def step_both(envs, steps):
    """Take the same random steps in both environments. Returns the truncations (steps, episodes)."""
    ends = []
    for actions in np.random.default_rng(0).uniform(-1.2, 1.2, (steps, *envs[0].action_space.shape)):
        ends.append(call_both(envs, "step", actions)[3])
        if envs[0].metadata["autoreset_mode"] is AutoresetMode.DISABLED and ends[-1].any():
            call_both(envs, "reset", options={"reset_mask": ends[-1]})
    return np.array(ends)


@pytest.mark.parametrize("mode", AutoresetMode)
def test_a_batch_equals_single_episodes_through_their_restarts(floors, mode):
    envs = batch, singles = make_both(floors, mode)
    assert isinstance(batch, VectorTeamEnv)
    assert (batch.observation_space, batch.action_space) == (singles.observation_space, singles.action_space)

    call_both(envs, "reset", seed=3)
    ends = step_both(envs, 45)
    assert ends.sum(axis=0).min() >= 2 and 1 in ends.sum(axis=1)


@pytest.mark.parametrize("mode", AutoresetMode)
def test_a_limit_on_steps_acts_as_gymnasiums(floors, mode):
    batch = gymnasium.make_vec("Sightline/Team-v0", EPISODES, floors=floors, autoreset_mode=mode, max_episode_steps=3)
    single = TeamEnv(floors)
    envs = batch, SyncVectorEnv([lambda: TimeLimit(copy.deepcopy(single), 3)] * EPISODES, autoreset_mode=mode)
    call_both(envs, "reset", seed=3)
    assert step_both(envs, 9)[2].all()


def test_a_forgotten_reset_raises_gymnasiums_errors(floors):
    mode = AutoresetMode.DISABLED
    batch = gymnasium.make_vec("Sightline/Team-v0", 1, floors=floors, autoreset_mode=mode, max_episode_steps=1)
    singles = SyncVectorEnv([lambda: TimeLimit(OrderEnforcing(TeamEnv(floors)), 1)], autoreset_mode=mode)
    for envs in (batch, singles):
        actions = np.zeros(envs.action_space.shape, dtype=np.float32)
        with pytest.raises(ResetNeeded):
            envs.step(actions)

        envs.reset(seed=1)
        envs.step(actions)
        with pytest.raises(AssertionError):
            envs.step(actions)


def test_each_episode_has_its_own_observer_and_notes(floors):
    envs = make_both(floors, own=TwoFrames, reference=TwoFrames)
    call_both(envs, "reset", seed=[7, 7, 1, 2, 3], options={"floor": str(floors[0])})
    assert step_both(envs, 12)[6].all()


@pytest.mark.long
@pytest.mark.filterwarnings("ignore:For teams like")
def test_each_episode_has_its_own_shadowing():
    with pytest.warns(UserWarning, match="leaves out the faults"):
        envs = make_both("benchmark/ring_radio")
    call_both(envs, "reset", seed=0)
    step_both(envs, 40)


def test_unseeded_episodes_differ(floors):
    _, info = VectorTeamEnv(EPISODES, floors, draw_starts=True).reset()
    assert len(np.unique(info["positions"]["agent"], axis=0)) == EPISODES


def test_what_does_not_fit_is_refused_and_changes_no_episode(floors):
    envs = batch, _ = make_both(floors)
    call_both(envs, "reset", seed=0)
    with pytest.raises(ValueError, match=r"shape \(2, 2\); .* 2 robots in each of 5 episodes"):
        batch.step(np.zeros((2, 2)))
    with pytest.raises(ValueError, match="not finite"):
        batch.step(np.concatenate([np.zeros((4, 2, 2)), np.full((1, 2, 2), np.nan)]))
    with pytest.raises(ValueError, match="an entry for each of 5 episodes"):
        batch.reset(seed=[1, 2])
    with pytest.raises(ValueError, match="num_envs is 0"):
        VectorTeamEnv(0, floors)
    step_both(envs, 2)
