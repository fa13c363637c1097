"""Processor time of simulated missions beside the baseline commit, with the contact of both on the same seeds."""

from __future__ import annotations

import os
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import mean

from tests.figures.scenarios import TOURS, read_tour
from tests.figures.table import Size, Table, contact_of, judged, percent, with_interval
from tests.figures.timed_missions import TimedMission, simulator
from tests.figures.trees import BASELINE, export
from tests.places import ROOT
from tests.yardstick.rows import SCENARIOS

AIM = 1.25
FIRST_SEED = 100

TITLES = (
    "scenario",
    "missions",
    f"`{BASELINE}`, s a mission",
    "this commit, s",
    "times cheaper",
    "aim",
    f"in contact, `{BASELINE}`, %",
    "this commit, %",
    "difference, points",
)

Pair = tuple[TimedMission, TimedMission]
"""The same seed in the baseline and in this tree."""


def measure(size: Size, folder: Path) -> Table:
    baseline = export(BASELINE, folder / "baseline")
    radio = SCENARIOS / "large23.toml"
    cases = (
        ("an office tour by sight", read_tour(TOURS[2]), 2, 90.0),
        ("four Jackals by radio", read_tour(radio), 2, 90.0),
    )
    rows = []
    failures = []
    for name, text, missions, usual_s in cases:
        file = folder / "scenario.toml"
        file.write_text(text, encoding="utf-8")
        seeds = range(FIRST_SEED, FIRST_SEED + size.count(missions))
        pairs = run_pairs((baseline, ROOT), file, seeds, size.seconds(usual_s))
        rows.append((name, f"{len(seeds)} of {size.seconds(usual_s):g} s", *compare(pairs)))
        failures += [f"{name}: {failure}" for _, ours in pairs for failure in ours.metrics["failures"]]
    return Table(TITLES, rows, [], failures=failures)


def run_pairs(trees: tuple[Path, Path], scenario: Path, seeds: Sequence[int], duration_s: float) -> list[Pair]:
    """Each core takes a share of the seeds. The trees take turns, so a machine whose speed drifts slows both."""
    cores = min(len(seeds), len(os.sched_getaffinity(0)))

    def run_share(core: int) -> list[Pair]:
        pairs = []
        with simulator(trees[0], scenario) as theirs, simulator(trees[1], scenario) as ours:
            for turn, seed in enumerate(seeds[core::cores], start=core):
                done = {run: run(seed, duration_s) for run in ((ours, theirs) if turn % 2 else (theirs, ours))}
                pairs.append((done[theirs], done[ours]))
        return pairs

    with ThreadPoolExecutor(cores) as pool:
        return [pair for share in pool.map(run_share, range(cores)) for pair in share]


def compare(pairs: Sequence[Pair]) -> tuple[str, ...]:
    theirs_s, ours_s = (mean(mission.processor_s for mission in side) for side in zip(*pairs, strict=True))
    contacts = [(contact_of(theirs.metrics), contact_of(ours.metrics)) for theirs, ours in pairs]
    return (
        f"{theirs_s:.1f}",
        f"{ours_s:.1f}",
        f"{theirs_s / ours_s:.2f}",
        judged(f"{AIM:g}", met=theirs_s >= AIM * ours_s),
        *(percent(mean(side)) for side in zip(*contacts, strict=True)),
        with_interval((ours - theirs for theirs, ours in contacts), sign="+"),
    )
