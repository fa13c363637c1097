"""Processor time of simulated missions beside the baseline commit, with the contact of both on the same seeds."""

from __future__ import annotations

import os
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import mean

from tests.figures.scanned_floors import BARE, FURNISHED, UNPROFILED
from tests.figures.scenarios import TOURS
from tests.figures.table import Size, Table, contact_of, judged, percent, with_interval
from tests.figures.timed_missions import TimedMission, simulator
from tests.figures.trees import BASELINE, export
from tests.places import ROOT
from tests.yardstick.rows import PACKAGED, SCENARIOS

AIM = 0.5
STANDING_AIM = 1 / 3
FURNITURE_AIM = 1.1

FIRST_SEED = 100
MISSIONS = 2
MISSION_S = 58.0
"""As long as the demo."""

TITLES = (
    "scenario",
    f"`{BASELINE}`, s a mission",
    "this commit, s",
    "ratio",
    "aim",
    f"in contact, `{BASELINE}`, %",
    "this commit, %",
    "difference, points",
)

Pair = tuple[TimedMission, TimedMission]
"""The same seed in the baseline and in this tree."""


def measure(size: Size, folder: Path) -> Table:
    furnished = "three Jackals by radio, furnished floor"
    bare = "the same floor, bare"
    scenarios = {
        "five Jackals by sight": SCENARIOS / "jackals_by_sight_floor12_as_it_is.toml",
        furnished: FURNISHED.write_scenario(folder),
        bare: BARE.write_scenario(folder),
        "another furnished floor": UNPROFILED.write_scenario(folder),
        "the demo": PACKAGED / "demo.toml",
        "six small robots without a profile": TOURS[2],
    }
    baseline = export(BASELINE, folder / "baseline")
    seeds = range(FIRST_SEED, FIRST_SEED + size.count(MISSIONS))
    duration_s = size.seconds(MISSION_S)
    pairs = {name: run_pairs((baseline, ROOT), file, seeds, duration_s) for name, file in scenarios.items()}

    every_pair = [pair for own in pairs.values() for pair in own]
    their_standing, our_standing = map(compare_standing, zip(*every_pair, strict=True))
    their_furniture, our_furniture = (
        furnished_s / bare_s
        for furnished_s, bare_s in zip(_mean_costs_s(pairs[furnished]), _mean_costs_s(pairs[bare]), strict=True)
    )
    aims = [
        f"A robot that stands costs {our_standing:.2f} times one that drives, for {their_standing:.2f} before",
        f"({judged('a third', met=our_standing <= STANDING_AIM)}).",
        f"The furnished floor costs {our_furniture:.2f} times the bare one, for {their_furniture:.2f} before",
        f"({judged(f'{FURNITURE_AIM:g}', met=our_furniture <= FURNITURE_AIM)}).",
    ]

    return Table(
        TITLES,
        [(name, *compare(own)) for name, own in pairs.items()],
        [f"Each row has {len(seeds)} missions of {duration_s:g} s."],
        [
            f"{name}: {failure}"
            for name, own in pairs.items()
            for _, ours in own
            for failure in ours.metrics["failures"]
        ],
        aims,
    )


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
    theirs_s, ours_s = _mean_costs_s(pairs)
    contacts = [(contact_of(theirs.metrics), contact_of(ours.metrics)) for theirs, ours in pairs]
    return (
        f"{theirs_s:.1f}",
        f"{ours_s:.1f}",
        f"{ours_s / theirs_s:.2f}",
        judged(f"{AIM:g}", met=ours_s <= AIM * theirs_s),
        *(percent(mean(side)) for side in zip(*contacts, strict=True)),
        with_interval((ours - theirs for theirs, ours in contacts), sign="+"),
    )


def compare_standing(missions: Sequence[TimedMission]) -> float:
    """The cost of a robot that stands, over that of one that drives: the mean of the missions that have both."""
    return mean(
        mission.standing_cores / mission.driving_cores
        for mission in missions
        if mission.standing_cores and mission.driving_cores
    )


def _mean_costs_s(pairs: Sequence[Pair]) -> list[float]:
    return [mean(mission.processor_s for mission in side) for side in zip(*pairs, strict=True)]
