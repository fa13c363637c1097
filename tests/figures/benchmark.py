"""The packaged benchmark for the default policy, the manual's example and robots that stand still."""

from __future__ import annotations

import sys
from itertools import combinations
from pathlib import Path

from launcher.simulate.evaluation.benchmark import BENCHMARK, BENCHMARK_SEEDS
from launcher.simulate.evaluation.comparison import list_comparisons, write_difference, write_mean
from launcher.simulate.evaluation.evaluate import Batch
from launcher.simulate.evaluation.floors import read_floors
from launcher.simulate.evaluation.outcomes import OutcomeFile
from launcher.simulate.evaluation.reuse import StoredMissions
from launcher.simulate.evaluation.settings import Options, Settings
from tests.figures.evaluated import failures_of
from tests.figures.table import Size, Table, judged
from tests.places import ROOT

POLICIES = ("foresight", "escort:Escort", "still")


def measure(size: Size, folder: Path) -> Table:
    sys.path.append(str(ROOT / "examples"))
    floors = read_floors([BENCHMARK])[BENCHMARK]
    duration_s = size.seconds(floors[0].scenario.duration_s)
    options = Options(POLICIES, None, None, size.count(BENCHMARK_SEEDS), None, duration_s)

    batch = Batch(floors, Settings(options, floors, is_benchmark=True), StoredMissions({}, resumes=False))
    outcomes = batch.in_order(batch.run(OutcomeFile(folder / "missions.jsonl")))
    steering = list_comparisons(outcomes)[0]

    rows = [
        (f"`{policy}`", *(write_mean(steering.mean(policy, one), one) for one in steering.figures))
        for policy in POLICIES
    ]
    for policy, other in combinations(POLICIES, 2):
        cells = [write_difference(steering.difference(policy, other, one), one) for one in steering.figures]
        rows.append((f"`{policy}` minus `{other}`", *(cell.replace("*", r"\*") for cell in cells)))

    leads = [steering.difference(policy, "still", steering.figures[0]) for policy in POLICIES[:2]]
    return Table(
        ["policy", *(f"{figure.title}, {figure.unit}" for figure in steering.figures)],
        rows,
        [f"Missions of each policy: {len(outcomes) // len(POLICIES)} of {duration_s:g} s."],
        failures=failures_of(outcomes),
        aims=[
            judged("Standing still loses contact clearly", met=all(one.value > 0.0 and one.is_clear for one in leads))
        ],
    )
