"""Campaign: a model of Nav2's Regulated Pure Pursuit drives a robot through doors, to random positions.

    python -m tests.campaigns.pursuit jackal --seeds 10
    python -m tests.campaigns.pursuit jackal --defaults

The controller has the settings of ``examples/nav2_pursuit.yaml``, or Nav2's defaults. The robot often gets its next
goal while it drives. The command ends with status 1 if a mission fails, as when the robot hits a wall.
"""

from __future__ import annotations

import argparse
import json
import math
import tempfile
from pathlib import Path
from random import Random
from typing import NamedTuple
from unittest.mock import patch

import shapely

from agents.hardware.profiles import PROFILES
from agents.robot.steering.handed_path import HandedPath
from agents.simulated.bodies.differential import DifferentialDriver
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from tests.agents.robot.steering.pure_pursuit import PurePursuit
from tests.campaigns.keeping_up.doors import Errand

FLOOR = shapely.union_all(
    [shapely.box(*box) for box in ((-12, -2, 6, 0), (-2.5, -1, -1.6, 1), (2.0, -1, 3.3, 1), (-4, 0.2, 5, 3.5))]
).simplify(0.0)
"""A corridor, and a room with doors of 0.9 and 1.3 m."""

DEFAULTS = PurePursuit(xy_goal_tolerance=0.08, approach_velocity_scaling_dist=0.0)
"""Nav2's own settings, except for the goal tolerance and the slowdown near the goal, which do not suit short paths."""


class Outcome(NamedTuple):
    """How one robot has driven."""

    driven_m: float
    off_m: float
    """Its greatest distance from a handed path."""
    warnings: list[str]
    failures: tuple[str, ...]


def run_errands(controller: PurePursuit, profile: str, seed: int, duration_s: float = 60.0) -> Outcome:
    """One mission. The person stands far down the corridor."""
    chance = Random(seed)
    Errand.goal = (0.0, -1.0)
    with tempfile.TemporaryDirectory() as folder:
        outer, *holes = (ring.coords[:-1] for ring in shapely.get_rings(FLOOR))
        Path(folder, "floor.json").write_text(json.dumps({"outer": outer, "holes": holes}))
        (file := Path(folder, "errands.toml")).write_text(f"""\
map = "floor.json"
base = {{ position = [-11.5, -1.0] }}
agent = {{ start = [-10.5, -1.0], behaviour = "script", goals = [[-10.0, -1.0]] }}
robots = {{ profile = "{profile}", starts = [[0.0, -1.0]], scanner = true }}
radio = {{ model = "path-loss", links = "radio" }}
planning = {{ policy = "tests.campaigns.keeping_up.doors:Errand" }}
""")
        ready = prepare(file, lambda _: None)
    offs_m = [0.0]
    follow = HandedPath.follow

    def watched(handed, scene, heading_rad):
        if len(handed.rest) > 1 and scene.motion.fastest_m_s:
            offs_m.append(shapely.LineString(handed.rest).distance(shapely.Point(scene.motion.state[:2])))
        return follow(handed, scene, heading_rad)

    def conduct(team, ends_s):
        robot = team.peers["robot1"]
        changes_s = 0.0
        while (now_s := team.time.now_s) < ends_s:
            if now_s >= changes_s or math.dist(robot.place, Errand.goal) < 0.3:
                Errand.goal = chance.uniform(-3.0, 4.0), chance.uniform(1.0, 2.7) if Errand.goal[1] < 0.0 else -1.0
                changes_s = now_s + chance.uniform(4.0, 20.0) / PROFILES[profile].speed_m_s
            team.time.run_until(now_s + 0.5)
        return now_s

    with (
        patch.multiple(DifferentialDriver, wheel_limits=None, _decide=lambda body, at_s: controller.decide(body, at_s)),
        patch.object(HandedPath, "follow", watched),
    ):
        trace = simulate(
            ready.mission, ready.environment, casting=ready.casting, seed=seed, duration_s=duration_s, conduct=conduct
        )
    metrics = measure(trace, ready.environment)
    warnings = [line.text for _, peer, line in trace.logs if peer == "robot1" and line.level == "warning"]
    return Outcome(metrics.total_distance_m, max(offs_m), warnings, (*metrics.failures, *metrics.first_errors))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("profile", choices=PROFILES)
    parser.add_argument("--defaults", action="store_true", help="take Nav2's default settings")
    parser.add_argument("--seed", type=int, default=0, help="of the first mission")
    parser.add_argument("--seeds", type=int, default=5, help="the number of missions, of a minute each")
    options = parser.parse_args()
    controller = DEFAULTS if options.defaults else PurePursuit.recommended()
    has_failed = False
    for seed in range(options.seed, options.seed + options.seeds):
        driven_m, off_m, warnings, failures = run_errands(controller, options.profile, seed)
        print(
            f"seed {seed}: {driven_m:.0f} m driven, at most {off_m:.2f} m off the path", *warnings, *failures, sep="; "
        )
        has_failed |= bool(failures)
    return int(has_failed)


if __name__ == "__main__":
    raise SystemExit(main())
