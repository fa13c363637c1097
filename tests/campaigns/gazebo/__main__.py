"""Runs a scenario in Gazebo and in the built-in simulation, seed by seed. Start it by `make gazebo`.

It fails if a robot touches anything, or a run fails its own verdict.
"""

import argparse
import json
import math
import os
import sys
import time
from dataclasses import asdict
from pathlib import Path
from subprocess import TimeoutExpired

from launcher.api import simulate_prepared
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.describe.scenario_file.toml_file import read_toml
from launcher.describe.scenario_file.toml_writing import toml_text
from launcher.simulate.gazebo.driven_scenario import moved
from launcher.simulate.gazebo.export import export
from tests.campaigns.gazebo.judge import judge
from tests.campaigns.gazebo.own_robot import is_navigated, with_pose_driver
from tests.campaigns.gazebo.trial import PAUSE_S, run_trial
from tests.figures.table import Table, conclude, percent, seeded

TITLES = (
    "run", "time in contact, %", "in `sightline simulate`, %", "touches", "shortest drive of a robot, m",
    "reversals per robot and minute",
)  # fmt: skip


def arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scenario", nargs="?", default=str(Path(__file__).with_name("walk.toml")))
    parser.add_argument("--runs", type=int, default=1, help="each has the next seed")
    parser.add_argument("--pace", type=float, default=1.0, help="Gazebo's real-time factor")
    parser.add_argument("--pause-at", type=float, default=math.inf, help=f"mission time of a pause of {PAUSE_S:g} s")
    parser.add_argument("--duration", type=float, help="seconds, instead of the scenario's")
    parser.add_argument("--table", type=Path, help="write the table into this file as JSON, instead of printing it")
    given = parser.parse_args()
    if given.runs < 1 or not given.pace > 0.0:
        parser.error("--runs and --pace must be positive")
    if not {"SIGHTLINE_GAZEBO", "ISOLATED_ROS_PYTHON"} <= os.environ.keys():
        parser.error("this needs Gazebo, rclpy and a network of its own; run `make gazebo`")
    return given


def export_with_seed(file, agent, seed, folder):
    folder.mkdir(parents=True)
    raw = moved(read_toml(file, ScenarioFault), file.parent, folder) | {"seed": seed}
    if is_navigated(agent):
        raw["agent"] = with_pose_driver(raw["agent"])
    (folder / "built_in.toml").write_text(toml_text(raw), encoding="utf-8")
    export(folder / "built_in.toml", folder, 0, print)  # the campaign has a network of its own


def measure_runs(given):
    file = find_scenario(given.scenario)
    ready = prepare(file, print)
    home = Path("runs", f"gazebo-{file.stem}-{time.strftime('%Y%m%d-%H%M%S')}")
    if ready.mission.drivers or not all(one.robots.scanner for one in ready.scenario.by_robot.values()):
        raise ScenarioFault(f"{file}: the comparison needs built-in robots with scanner = true")
    agent = ready.scenario.agent
    if ready.scenario.agents and is_navigated(agent):
        raise ScenarioFault(f"{file}: the stand-in for Nav2 drives no member of a crew; describe the robot as [agent]")
    duration_s = given.duration or ready.mission.duration_s or 60.0
    rows = []
    failures = []
    print(f"Logs, tracks, commands and pictures go into {home}.", flush=True)
    for number, seed in enumerate(range(ready.mission.seed, ready.mission.seed + given.runs), 1):
        export_with_seed(file, agent, seed, folder := home.absolute() / f"seed{seed}")
        try:
            run_trial(folder, ready, duration_s, given.pace, given.pause_at)
        except (ScenarioFault, TimeoutExpired) as problem:
            print(f"Run {number} broke off: {problem}", flush=True)
            failures += seeded(f"run {number}", seed, ["it broke off"])
            continue
        found = judge(folder, agent)
        built_in = simulate_prepared(ready, seed, duration_s=duration_s).whole_run
        rows.append(
            (
                str(number),
                percent(found.contact),
                percent(built_in.chain_connected),
                str(len(found.touches)),
                f"{found.least_driven_m:.1f}",
                f"{found.reversals_per_minute:.1f}",
            )
        )
        failures += (failed := seeded(f"run {number}", seed, [*found.touches, *found.failures]))
        pace = f"pace {found.pace:.2f}, longest pause {found.longest_pause_s:.1f} s"
        print(" | ".join(rows[-1]), pace, *found.locks, *found.alarms, *failed, sep="\n  ", flush=True)
    note = f"Each run lasts {duration_s:g} s, with a real-time factor of {given.pace:g}."
    return Table(TITLES, rows, [note], failures)


def main(given):
    table = measure_runs(given)
    if given.table is None:
        return conclude(table)
    given.table.write_text(json.dumps(asdict(table)), encoding="utf-8")
    return int(bool(table.failures))


if __name__ == "__main__":
    try:
        sys.exit(main(arguments()))
    except ScenarioFault as problem:
        sys.exit(str(problem))
