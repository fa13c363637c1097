"""Steps of the training environment beside those of IR-SIM, each with four robots that get random actions."""

from __future__ import annotations

import time
from pathlib import Path

import numpy as np
import yaml

from launcher.simulate.training import TeamEnv, VectorTeamEnv
from tests.figures.table import MissingInput, Size, Table, judged

STEPS = 3000
ROBOTS = 4
FLOOR = "benchmark/ring_sight"

BATCH = 64
"""Number of episodes in a batch."""

BATCH_STEPS = 181
"""Steps of the batch: one whole episode and its restart."""

OBSTACLES = 20
"""IR-SIM's world has this many round obstacles, and no lidar."""


def measure(size: Size, folder: Path) -> Table:
    actions = np.random.default_rng(0).uniform(-1.0, 1.0, (size.count(STEPS), ROBOTS, 2))
    theirs = _step_theirs(actions, folder)
    batched = _step_batch()
    rates = {
        f"Sightline on `{FLOOR}`, one episode": _step_ours(actions),
        f"Sightline on `{FLOOR}`, a batch of {BATCH}": batched,
        "IR-SIM": theirs,
    }
    return Table(
        ["environment", "steps a second", "times IR-SIM's"],
        [(name, f"{rate:.0f}", f"{rate / theirs:.1f}") for name, rate in rates.items()],
        ["A step of a batch counts once for each episode. All times are processor times of one process."],
        aims=[judged("3 times as many in a batch", met=batched >= 3.0 * theirs)],
    )


def _step_batch() -> float:
    env = VectorTeamEnv(BATCH, FLOOR, robots=ROBOTS)
    actions = np.random.default_rng(0).uniform(-1.0, 1.0, (BATCH_STEPS, BATCH, ROBOTS, 2))
    for _ in range(2):  # the first pass builds the tables
        env.reset(seed=0)
        began_s = time.process_time()
        for action in actions:
            env.step(action)
    return BATCH * (BATCH_STEPS - 1) / (time.process_time() - began_s)


def _step_ours(actions: np.ndarray) -> float:
    env = TeamEnv(FLOOR, robots=ROBOTS)
    for _ in range(2):  # the first pass builds the tables
        env.reset(seed=0)
        began_s = time.process_time()
        for action in actions:
            if env.step(action)[3]:
                env.reset()
    return len(actions) / (time.process_time() - began_s)


def _step_theirs(actions: np.ndarray, folder: Path) -> float:
    try:
        import irsim
    except ModuleNotFoundError:
        raise MissingInput("IR-SIM is not installed; pip install ir-sim") from None

    disc = {"name": "circle", "radius": 0.2}
    world = {
        "world": {"height": 30, "width": 30, "step_time": 0.5, "collision_mode": "unobstructed"},
        "robot": [
            {"number": ROBOTS, "distribution": {"name": "circle"}, "kinematics": {"name": "diff"}, "shape": disc}
        ],
        "obstacle": [{"number": OBSTACLES, "distribution": {"name": "random"}, "shape": disc}],
    }
    (file := folder / "world.yaml").write_text(yaml.safe_dump(world))
    env = irsim.make(str(file), display=False, disable_all_plot=True, log_level="ERROR")

    began_s = time.process_time()
    for action in actions:
        env.step(list(action[:, :, None]), list(range(ROBOTS)))
    return len(actions) / (time.process_time() - began_s)
