"""The demo as a user runs it, on two cores and with all its processes on one."""

from __future__ import annotations

import os
from pathlib import Path
from statistics import mean

from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.table import MissingInput, Size, Table, contact_of, judged, percent
from tests.figures.trees import environment_of
from tests.places import ROOT

RUNS = 1
"""On two cores. Live runs do not repeat, so a greater SCALE shows their scatter."""

MOST_POINTS = 3.0
"""Of contact that one core may cost."""

TITLES = (
    "cores",
    "real-time factor",
    "person found after, s",
    "in contact since, %",
    "longest break, s",
    "leaders lost",
    "aim",
)


def measure(size: Size, folder: Path) -> Table:
    cores = sorted(os.sched_getaffinity(0))
    if len(cores) < 2:
        raise MissingInput("this process may use only one core; give it two")
    shortened = ["--duration", str(size.seconds(58.0))] if size.scale < 1.0 else []
    runs = []
    environment = environment_of(ROOT)
    del environment["SIGHTLINE_REAL_TIME_FACTOR"]
    for count in (*[2] * size.count(RUNS), 1):
        os.sched_setaffinity(0, cores[:count])  # all processes of the run inherit it
        with started([*SIGHTLINE, "demo", *shortened], folder, environment) as run:
            runs.append(run.metrics())
    *on_two, one = runs
    shares = [contact_of(run) for run in on_two]
    met = leaders_lost(one) == 0 and 100.0 * (mean(shares) - contact_of(one)) <= MOST_POINTS
    aim = judged(f"no leader lost, contact within {MOST_POINTS:g} points of two cores", met=met)
    rows = [*(("2", *_cells(run), "") for run in on_two), ("1", *_cells(one), aim)]
    failures = [f"in run {number}: {text}" for number, run in enumerate(runs, 1) for text in run["failures"]]
    return Table(
        TITLES, rows, [f"Each row is one run of {one['duration_s']:.0f} s of mission time."], failures=failures
    )


def leaders_lost(metrics: dict) -> int:
    """Terms that ended before the run did, other than those that a fault of the scenario ended."""
    ended = [term for term in metrics["reigns"] if term["until_s"] < metrics["duration_s"] - 1.5]  # peers stop in turn
    faults = metrics["takeovers"]
    return sum(
        not any(fault["before"] == term["leader"] and abs(fault["at_s"] - term["until_s"]) < 1.5 for fault in faults)
        for term in ended
    )


def _cells(metrics: dict) -> tuple[str, ...]:
    found_s = metrics["found_s"]
    longest_s = max((one["lasted_s"] for one in metrics["chain_breaks"]), default=0.0)
    found = "never" if found_s is None else f"{found_s:.1f}"
    factor = f"{metrics['real_time_factor']:g}"
    return factor, found, percent(contact_of(metrics)), f"{longest_s:.1f}", str(leaders_lost(metrics))
