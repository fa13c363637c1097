"""Every floor gets episodes, and a copy of an environment has the same floors but walks of its own."""

import copy
import json
import pickle
import subprocess
import sys

import numpy as np
import pytest

from launcher.simulate.training import ParallelTeamEnv, TeamEnv, stages
from tests.launcher.simulate.fast_world.scenes import read_positions, write_scene
from tests.places import ROOT

COPIERS = {"deepcopy": copy.deepcopy, "pickle": lambda env: pickle.loads(pickle.dumps(env))}


def walk(env, **reset):
    """The person's positions in the next episode."""
    env.reset(**reset)
    if isinstance(env, TeamEnv):
        return tuple(read_positions(env.step(np.zeros((1, 2)))[4])["agent"] for _ in range(40))
    return tuple(read_positions(env.step({"robot1": np.zeros(2)})[4]["robot1"])["agent"] for _ in range(40))


@pytest.fixture(scope="module")
def tour(tmp_path_factory):
    return write_scene(tmp_path_factory.mktemp("tour"), goal=None)


def test_floors_of_one_name_are_called_by_their_paths(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    starts = {"east/corner.toml": (6.0, 2.0), "west/corner.toml": (3.0, 2.0)}
    for name, start in starts.items():
        (folder := (tmp_path / name).parent).mkdir()
        write_scene(folder, starts=[start])

    env = TeamEnv(["east", "west"])
    infos = [env.reset(seed=seed)[1] for seed in range(30)]
    assert {(info["floor"], read_positions(info)["robot1"]) for info in infos} == {*starts.items()}
    assert env.reset(options={"floor": "west/corner.toml"})[1]["positions"]["robot1"].tolist() == [3.0, 2.0]


def test_an_unknown_option_is_named(tour):
    with pytest.warns(UserWarning, match="the option 'floors'; choose among floor, seed, draw_starts") as caught:
        TeamEnv(tour).reset(options={"floors": "corner"})
    assert caught[0].filename == __file__


@pytest.mark.parametrize("kind", [TeamEnv, ParallelTeamEnv])
@pytest.mark.parametrize("copier", COPIERS.values(), ids=COPIERS)
def test_copies_walk_alike_only_after_a_seed(tour, kind, copier):
    env = kind(tour, duration_s=20.0)
    for _ in ("before the first reset", "after it"):
        assert len({walk(one) for one in (copier(env), copier(env), env)}) == 3

    env.reset(seed=3)
    twin = copier(env)
    first, second = walk(env), walk(env)
    assert walk(twin) == first != second == walk(twin)


def test_an_assigned_generator_counts_as_a_seed(tour):
    env = TeamEnv(tour, duration_s=20.0)
    env.np_random = np.random.default_rng(3)
    assert [walk(env), walk(env)] == [walk(env, seed=3), walk(env)]


@pytest.mark.parametrize("copier", COPIERS.values(), ids=COPIERS)
def test_a_copy_prepares_no_floor_and_leaves_its_original_alone(tour, copier, monkeypatch):
    env = TeamEnv(tour, draw_starts=True)
    env.reset(seed=0)
    env.step([(1.0, 0.0)])
    monkeypatch.delattr(stages, "prepare_cell")

    twin = copier(env)
    ahead = [twin.step([(-1.0, 0.0)])[4] for _ in range(5)]
    np.testing.assert_equal(ahead, [env.step([(-1.0, 0.0)])[4] for _ in range(5)])


@pytest.mark.parametrize("protocol", [2, 4])
def test_a_map_stays_read_only_in_a_pickle(tour, protocol, monkeypatch):
    """Kernels would be compiled again for writable arrays."""
    pickled = pickle.dumps(stages.prepare_stages(tour, None, None), protocol)
    monkeypatch.setattr(stages, "_prepared", {})
    monkeypatch.setattr(stages, "Stage", lambda floor, *_: floor.ground.environment)

    (environment,) = pickle.loads(pickled)
    assert not environment.outer.flags.writeable and not environment.triangles[0].flags.writeable


@pytest.mark.long
def test_a_process_in_another_folder_gets_the_floor_and_the_track_of_the_original(tmp_path, monkeypatch):
    for name, end_y_m in (("here", 9.0), ("there", 5.0)):
        (folder := tmp_path / name).mkdir()
        scene = write_scene(folder, starts=[(0.5 * end_y_m, 2.0)], goal=None)
        replay = scene.read_text().replace('"tour"', '"replay"\ntrack = "walk.csv"')
        scene.write_text(replay.replace("start_after_s = 1.0", "start_after_s = 0.0"))
        (folder / "walk.csv").write_text(f"t,x,y\n0,8.5,3\n10,8.5,{end_y_m}\n")

    monkeypatch.chdir(tmp_path / "here")
    env = TeamEnv("corner.toml", draw_starts=True)
    assert env.reset(seed=0)[1]["positions"]["agent"].tolist() == [8.5, 3.0]
    env.reset(options={"draw_starts": False})

    program = (
        f"import json, pickle, sys; sys.path.insert(0, {str(ROOT)!r}); env = pickle.load(sys.stdin.buffer);"
        "print(json.dumps([env.step([(0, 0)]) for _ in range(10)][-1][4]['positions'], default=list))"
    )
    done = subprocess.run(
        [sys.executable, "-c", program], input=pickle.dumps(env), cwd="../there", capture_output=True, check=True
    )
    positions = json.loads(done.stdout)
    assert positions["robot1"] == [4.5, 2.0] and positions["agent"] == pytest.approx([8.5, 6.0])
