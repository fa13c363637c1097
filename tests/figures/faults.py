"""Simulated missions with random faults: whether a rule is broken, and how soon the team recovers."""

from __future__ import annotations

import math
import os
from collections.abc import Sequence
from pathlib import Path
from statistics import median

from tests.campaigns.chaos import run_all
from tests.figures.table import Size, Table

KINDS = {
    "real": ("full planner, packaged maps", 4),
    "cut": ("the same, team cut in two repeatedly", 4),
    "inexact": ("the same, wheels and inexact poses", 4),
    "ranged": ("simple planner, person known by ranges only", 4),
    "walled": ("simple planner, radio ends at walls", 8),
    "stuck": ("either planner, robots stuck or slow", 8),
    "light": ("simple planner", 100),
}
"""Of `tests.campaigns.chaos`, each with its usual number of missions. The costly ones come first."""

TITLES = (
    "kind of mission", "missions", "faults", "missions that broke a rule", "all obey a leader after, s: median (worst)",
    "all have a plan after, s",
)  # fmt: skip


def measure(size: Size, folder: Path) -> Table:
    work = [(kind, seed) for kind, (_, missions) in KINDS.items() for seed in range(size.count(missions))]
    results = run_all(work, len(os.sched_getaffinity(0)))
    rows = []
    for kind, (title, _) in KINDS.items():
        some = [result for result in results if result.kind == kind]
        rows.append(
            (
                title,
                str(len(some)),
                str(sum(len(one.faults) for one in some)),
                str(sum(bool(one.broken) for one in some)),
                _median_and_worst([one.led_after_s for one in some]),
                _median_and_worst([one.planned_after_s for one in some]),
            )
        )
    failures = [f"{one.kind} mission {one.seed}: {one.broken}" for one in results if one.broken]
    return Table(TITLES, rows, failures=failures)


def _median_and_worst(times_s: Sequence[float]) -> str:
    known_s = [time_s for time_s in times_s if math.isfinite(time_s)]
    if not known_s:
        return "–"
    some = f" in {len(known_s)} of the missions" * (len(known_s) < len(times_s))
    return f"{median(known_s):.2f} ({max(known_s):.2f}){some}"
