"""How long a team of real processes takes to recover from the loss of its leader, of a robot, or of its links."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import count
from pathlib import Path
from statistics import median

from launcher.scenario_file.fault_timetable import Fault
from tests.campaigns.takeover import KINDS, Run, run
from tests.figures.table import Size, Table

TRIALS = {"kill": 6, "pause": 4, "robot": 3, "partition": 3}


def measure(size: Size, folder: Path) -> Table:
    seeds = count(1)

    def run_team(faults: Sequence[Fault], duration_s: float) -> Run:
        seed = next(seeds)
        return run(folder, f"trial{seed}", faults, duration_s, seed)

    rows, failures = [], []
    for kind, trials in TRIALS.items():
        trial, outcome = KINDS[kind]
        trial(outcome, run_team, size.count(trials))
        failures += outcome.failures
        took_s = outcome.took_s
        times = (f"{median(took_s):.2f}", f"{max(took_s):.2f}") if took_s else ("–", "–")
        rows.append((outcome.title, str(len(took_s)), *times))
        if kind == "kill" and not took_s:
            raise RuntimeError(f"no takeover took place: {outcome.failures}")
    return Table(("from → until", "trials", "median, s", "worst, s"), rows, failures=failures)
