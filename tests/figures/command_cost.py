"""Processor time of whole commands on a furnished floor, beside the baseline commit."""

from __future__ import annotations

import resource
import subprocess
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.scanned_floors import FURNISHED, UNPROFILED
from tests.figures.table import Size, Table, judged
from tests.figures.trees import BASELINE, environment_of, export
from tests.places import ROOT

AIM = 0.5
"""For the two commands that the baseline takes longest for."""

RUN_S = 30.0
"""Duration of the run that is reviewed."""

TITLES = ("floor", "command", f"`{BASELINE}`, s", "this commit, s", "ratio", "aim")


def measure(size: Size, folder: Path) -> Table:
    scenarios = [floor.write_scenario(folder) for floor in (FURNISHED, UNPROFILED)]
    trees = export(BASELINE, folder / "baseline"), ROOT
    for tree in trees:  # compiles kernels and bytecode
        _time_s(tree, ["check", str(scenarios[0])])

    rows = []
    repeats = size.count(3)
    for scenario in scenarios:
        costs_s = {}
        for name, arguments in _list_commands(scenario, _record(scenario, size.seconds(RUN_S))).items():
            pairs = [[_time_s(tree, arguments) for tree in trees] for _ in range(repeats)]
            costs_s[name] = [median(side) for side in zip(*pairs, strict=True)]

        slowest = sorted(costs_s, key=costs_s.get)[-2:]
        for name, (theirs_s, ours_s) in costs_s.items():
            aim = judged(f"{AIM:g}", met=ours_s <= AIM * theirs_s) if name in slowest else ""
            rows.append((scenario.stem, name, f"{theirs_s:.1f}", f"{ours_s:.1f}", f"{ours_s / theirs_s:.2f}", aim))
    return Table(TITLES, rows, [f"Each time is the median of {repeats} calls, with compiled kernels and a new map."])


def _list_commands(scenario: Path, run: Path) -> dict[str, list[str]]:
    grid = str(scenario.with_suffix(".yaml"))
    return {
        "`check`": ["check", str(scenario)],
        "`map`": ["map", grid],
        "`new --no-walk`": ["new", grid, "--profile", "jackal", "--radio", "2.4ghz", "--no-browser", "--no-walk"],
        "`review`": ["review", str(run), "--no-open"],
    }


def _record(scenario: Path, duration_s: float) -> Path:
    """Run a scenario live, and return the run's folder."""
    command = [*SIGHTLINE, "run", scenario.name, "--duration", str(duration_s)]
    with started(command, scenario.parent, environment_of(ROOT)) as run:
        run.metrics()
    return run.folder


def _time_s(tree: Path, arguments: list[str]) -> float:
    """Give a command in an empty folder, with an empty cache of maps. Return its processor time."""
    with TemporaryDirectory() as folder:
        environment = environment_of(tree) | {"SIGHTLINE_CACHE": f"{folder}/cache"}
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        subprocess.run([*SIGHTLINE, *arguments], cwd=folder, env=environment, capture_output=True, check=True)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime
