"""Campaign: the team plans by an estimator that always names a wrong room. Does any robot touch the person?

    python -m tests.campaigns.hostile_estimator --scenes 50

The person walks to and fro in the corridor, and the robots are sent past them. In odd scenes, a policy that chases the
estimator's answer steers alone. The campaign excuses no touch, and ends with status 1 after any failure.
"""

from __future__ import annotations

import argparse
import sys
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import NamedTuple

import numpy as np

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from tests.agents.estimators import plug_ins

DURATION_S = 9.0


class Scene(NamedTuple):
    """How one scene went."""

    failures: tuple[str, ...]
    right_room: float
    """Of the estimator."""
    driven_m: float
    closest_m: float
    """The least distance between the centres of a robot and the person."""


def write_scenario(seed: int) -> str:
    chance = Random(seed)
    goals = [[round(chance.uniform(11.0, 17.0), 1), round(chance.uniform(6.9, 7.9), 1)] for _ in range(6)]
    body = chance.choice(("disc", "differential"))
    scanner = chance.choice(("true", "false"))
    tag = chance.choice(("", "", ', tag = "helmet"'))
    alone = f'policy = "{plug_ins.__name__}:Chasing", without = "all"' * (seed % 2)
    return f"""
map = "office"
seed = {seed}
duration_s = {DURATION_S}
base = {{ position = [6.0, 8.0] }}
agent = {{ start = [12.5, 7.4], behaviour = "script", goals = {goals}, announces = false, speed_m_s = 1.3 }}
robots = {{ starts = [[9.0, 7.0], [10.0, 7.8]], speed_m_s = 1.5, body = "{body}", scanner = {scanner} }}
ranging = {{ estimator = "{plug_ins.__name__}:WrongRoom"{tag} }}
planning = {{ {alone} }}
"""


def play_scene(seed: int) -> Scene:
    with TemporaryDirectory() as folder:
        (file := Path(folder, "scene.toml")).write_text(write_scenario(seed))
        ready = prepare(file, lambda _: None)
        trace = simulate(ready.mission, ready.environment, casting=ready.casting)
    figures = measure(trace, ready.environment)

    times_s = np.arange(0.2, DURATION_S - 0.2, 0.05)
    (person,) = (one.positions_at(times_s) for one in trace.trails if one.role == "tracked_agent")
    robots = np.array([one.positions_at(times_s) for one in trace.trails if one.role == "robot"])
    closest_m = float(np.linalg.norm(robots - person, axis=2).min())

    touches = (f"a robot drove into the person: {one}" for one in figures.robot_drove)
    return Scene((*figures.failures, *touches), figures.locating.right_room, figures.total_distance_m, closest_m)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scenes", type=int, default=50)
    parser.add_argument("--seed", type=int, default=0, help="of the first scene")
    options = parser.parse_args()

    scenes = []
    for seed in range(options.seed, options.seed + options.scenes):
        scenes.append(play_scene(seed))
        print(seed, scenes[-1], flush=True)

    failed = sum(bool(one.failures) for one in scenes)
    near = sum(one.closest_m < 1.0 for one in scenes)
    print(f"{failed} of {len(scenes)} scenes failed; in {near}, a robot came within 1 m of the person.")
    return int(bool(failed))


if __name__ == "__main__":
    sys.exit(main())
