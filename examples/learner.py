"""A policy that learns to keep a chain of sight, by an evolution strategy in the fast world. It needs no PyTorch.

    python learner.py     # trains, and writes learner.json
    sightline simulate benchmark/ring_sight --policy learner:Learner+alone

All robots share one small network. It scores each of a robot's probes, and the robot drives to the best one. The
training is that of Salimans et al., "Evolution Strategies as a Scalable Alternative to Reinforcement Learning", 2017.
"""

import argparse
import json
from functools import cache, partial
from multiprocessing import get_context
from pathlib import Path

import numpy as np
from scipy.stats import rankdata

from agents.policies import LearnedPolicy, Site, split_observations

HERE = Path(__file__).parent

INPUTS = 16
HIDDEN = 10
WEIGHTS = (INPUTS + 1) * HIDDEN + INPUTS

PAIRS = 16
"""Pairs of opposite changes of the weights that are tried in each generation."""

EPISODES = 8
"""Walks on which each change is tried. All changes of a generation get the same walks."""

SPREAD = 0.25
RATE = 0.06

ANGLES_RAD = np.arange(12) * np.pi / 6
DIRECTIONS = np.vstack([(0.0, 0.0), np.column_stack([np.cos(ANGLES_RAD), np.sin(ANGLES_RAD)])])
"""(13, 2): towards each probe. The first probe is the robot's own position."""


def act(weights: np.ndarray, observations: np.ndarray) -> np.ndarray:
    """The actions (k, 2) of the robots with these observations (k, 91)."""
    probes, person, base, own, teammates = split_observations(observations)
    steps_m = np.minimum(8.0 * probes[:, :, :1], 1.5) * DIRECTIONS
    to_teammate_m = 8.0 * teammates[:, :1, 1:3] - steps_m

    # No input depends on how the map is turned.
    inputs = np.empty((*probes.shape[:2], INPUTS))
    inputs[:, :, :4] = probes[:, :, 1:] - probes[:, :1, 1:]
    inputs[:, :, 4:8] = probes[:, :1, 1:] - 0.5
    inputs[:, :, 8] = (steps_m * person[:, None, :2]).sum(axis=2)
    inputs[:, :, 9] = (steps_m * base[:, None, :2]).sum(axis=2)
    inputs[:, :, 10] = np.square(steps_m).sum(axis=2) / 2.25
    inputs[:, :, 11] = np.exp(-np.square(to_teammate_m).sum(axis=2))
    inputs[:, :, 12] = probes[:, :, 0]
    inputs[:, :, 13:15] = 2.0 * person[:, None, [2, 5]] - 1.0
    inputs[:, :, 15] = 2.0 * own[:, 1:] - 1.0

    direct, outer, inner = np.split(weights, [INPUTS, INPUTS + HIDDEN])
    scores = inputs @ direct + np.tanh(inputs @ inner.reshape(INPUTS, HIDDEN)) @ outer
    return steps_m[np.arange(len(scores)), scores.argmax(axis=1)] / 3.0


class Learner(LearnedPolicy):
    """The trained network as a policy."""

    def __init__(self, site: Site, weights: str = "learner.json") -> None:
        super().__init__(site, partial(act, np.array(json.loads((HERE / weights).read_text()))))


@cache
def make_env(floors: str):
    """The environment of this process. It is imported here, because the trained policy needs no Gymnasium."""
    from launcher.simulate.training import TeamEnv

    return TeamEnv(floors)


def measure_contact(floors: str, seeds: list[int], weights: np.ndarray) -> float:
    """The mean reward of some weights in the episodes of these seeds."""
    env = make_env(floors)
    rewards = []
    for seed in seeds:
        observations, _ = env.reset(seed=seed)
        is_over = False
        while not is_over:
            observations, reward, _, is_over, _ = env.step(act(weights, observations))
            rewards.append(reward)
    return float(np.mean(rewards))


def train(floors: str, generations: int, seed: int) -> np.ndarray:
    """Weights that begin at random, and move towards those of their changes that keep more contact."""
    chance = np.random.default_rng(seed)
    weights = 0.1 * chance.standard_normal(WEIGHTS)

    with get_context("spawn").Pool() as pool:
        for generation in range(generations):
            changes = chance.standard_normal((PAIRS, WEIGHTS))
            changes = np.vstack([changes, -changes])
            seeds = chance.integers(2**31, size=EPISODES).tolist()
            contact = pool.map(partial(measure_contact, floors, seeds), weights + SPREAD * changes)

            ranks = rankdata(contact) / (len(contact) + 1) - 0.5
            weights += RATE / SPREAD * (ranks @ changes) / PAIRS
            print(f"generation {generation + 1}: {100.0 * np.mean(contact):.0f} % in contact", flush=True)
    return weights


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Train the policy Learner.")
    parser.add_argument("--floors", default=str(HERE / "training_floors"), help="a scenario, a map, or a folder")
    parser.add_argument("--generations", type=int, default=170)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--output", type=Path, default=HERE / "learner.json")
    options = parser.parse_args()

    trained = train(options.floors, options.generations, options.seed)
    options.output.write_text(json.dumps(trained.round(4).tolist()) + "\n")
