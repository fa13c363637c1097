"""The packaged benchmark for the default policy, the manual's example and robots that stand still."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from itertools import combinations
from pathlib import Path

from launcher.simulate.evaluation.benchmark import BENCHMARK, BENCHMARK_SEEDS
from launcher.simulate.evaluation.comparison import Comparison, list_comparisons, write_difference, write_mean
from launcher.simulate.evaluation.evaluate import Batch
from launcher.simulate.evaluation.figures import CONTACT, STEERING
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

    batch = Batch(floors, Settings(options, floors, is_benchmark=True), StoredMissions([], {}, resumes=False))
    outcomes = batch.in_order(batch.run(OutcomeFile(folder / "missions.jsonl")))
    comparisons = [one for one in list_comparisons(outcomes) if one.figures == STEERING]

    leads = [one.difference(policy, "still", CONTACT) for one in comparisons for policy in POLICIES[:2]]
    return Table(
        ["advice", "policy", *(f"{figure.title}, {figure.unit}" for figure in STEERING)],
        [row for one in comparisons for row in _write_rows(one)],
        [f"Missions of each policy: {len(outcomes) // len(POLICIES)} of {duration_s:g} s, half of them with advice."],
        failures=failures_of(outcomes),
        aims=[
            judged("Standing still loses contact clearly", met=all(one.value > 0.0 and one.is_clear for one in leads))
        ],
    )


def _write_rows(comparison: Comparison) -> Iterator[tuple[str, ...]]:
    advice = "followed" if comparison.outcomes[0].follows_advice else "ignored"
    for policy in POLICIES:
        yield advice, f"`{policy}`", *(write_mean(comparison.mean(policy, one), one) for one in STEERING)
    for policy, other in combinations(POLICIES, 2):
        cells = [write_difference(comparison.difference(policy, other, one), one) for one in STEERING]
        yield advice, f"`{policy}` minus `{other}`", *(cell.replace("*", r"\*") for cell in cells)
