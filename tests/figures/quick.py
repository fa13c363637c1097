"""Quick tours beside full ones with the same seeds: their processor time, and their contact."""

from __future__ import annotations

import time
import tomllib
from collections.abc import Callable, Sequence
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from launcher.review.report import measure as measure_mission
from launcher.review.verdict import counted_shares
from launcher.scenario_file.preparation import Preparation, prepare
from launcher.simulation import simulate
from launcher.simulation.mission_pool import run_seeds
from tests.figures.table import MissingInput, Size, Table, judged, percent, with_interval
from tests.places import SHARED

TOURS = SHARED / "inputs" / "tours"

CHEAPER, WITHIN = 12.0, 0.015
PAIRS = 24

TITLES = (
    "tours", "pairs", "full, s a tour", "quick, s", "times cheaper", "in contact, full, %", "quick, %",
    "difference, points", "aims",
)  # fmt: skip


class Toured(NamedTuple):
    processor_s: float
    contact: float
    failures: Sequence[str]


def with_scanners(text: str) -> str:
    return text.replace("[robots]", "[robots]\nscanner = true")


def with_companion(text: str) -> str:
    """A second person starts halfway between the base station and the first, and stays with them."""
    scenario = tomllib.loads(text)
    start = [(a + b) / 2 for a, b in zip(scenario["base"]["position"], scenario["agent"]["start"], strict=True)]
    companion = f'[agents.second]\nstart = {start}\nstays_with = "first"\nannounces = false\nspeed_m_s = 1.3\n'
    return text.replace("[agent]", "[agents.first]").replace("[robots]", f"{companion}[robots]")


ROWS: dict[str, Callable[[str], str]] = {
    "as they are": str,
    "with scanners": with_scanners,
    "with a second person": with_companion,
}


def measure(size: Size, folder: Path) -> Table:
    if not (files := sorted(TOURS.glob("*.toml"))):
        raise MissingInput("SIGHTLINE_DATA has no inputs/tours")
    rows, failures, count = [], [], size.count(PAIRS)
    for name, change in ROWS.items():
        tours = [prepare_changed(file, change, folder) for file in files[:count]]
        pairs = run_pairs(tours, count, size.seconds(90.0))
        rows.append((name, str(count), *compare(pairs)))
        failures += [f"{name}: {failure}" for pair in pairs for one in pair for failure in one.failures]
    return Table(TITLES, rows, [f"Tours last {size.seconds(90.0):g} s."], failures=failures)


def prepare_changed(file: Path, change: Callable[[str], str], folder: Path) -> Preparation:
    text = file.read_text(encoding="utf-8").replace('map = "', f'map = "{file.parent}/')
    (folder / file.name).write_text(change(text), encoding="utf-8")
    return prepare(folder / file.name, lambda _: None)


def run_pairs(tours: Sequence[Preparation], count: int, duration_s: float) -> list[tuple[Toured, Toured]]:
    """Full and quick results of the tours in turn. Each round takes other seeds."""

    def run(number: int) -> tuple[Toured, Toured]:
        rounds, ready = number // len(tours), tours[number % len(tours)]
        seed = ready.mission.seed + 100 * rounds
        tour(ready, seed, 1.0, quick=True)  # builds what all missions on this map share
        return tour(ready, seed, duration_s, quick=False), tour(ready, seed, duration_s, quick=True)

    return list(run_seeds(run, range(count)))


def tour(ready: Preparation, seed: int, duration_s: float, *, quick: bool) -> Toured:
    began_s = time.process_time()
    trace = simulate(
        ready.mission, ready.environment, seed=seed, duration_s=duration_s, casting=ready.casting, quick=quick
    )
    metrics = measure_mission(trace, ready.environment)
    return Toured(time.process_time() - began_s, counted_shares(metrics)[0].chain_connected, metrics.failures)


def compare(pairs: Sequence[tuple[Toured, Toured]]) -> tuple[str, ...]:
    full_s, quick_s = (mean(one.processor_s for one in side) for side in zip(*pairs, strict=True))
    differences = [quick.contact - full.contact for full, quick in pairs]
    aims = (
        judged(f"{CHEAPER:g} times", met=full_s >= CHEAPER * quick_s),
        judged(f"{100 * WITHIN:g} points", met=abs(mean(differences)) <= WITHIN),
    )
    return (
        f"{full_s:.1f}", f"{quick_s:.1f}", f"{full_s / quick_s:.1f}",
        *(percent(mean(one.contact for one in side)) for side in zip(*pairs, strict=True)),
        with_interval(differences, sign="+"), "; ".join(aims),
    )  # fmt: skip
