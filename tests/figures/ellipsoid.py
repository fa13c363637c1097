"""A team that plans by the thesis' ellipsoid filter, beside one that plans by the built-in track."""

from __future__ import annotations

from pathlib import Path
from statistics import mean

from launcher.api import simulate_scenario
from launcher.review.judging.report import Metrics
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.evaluated import FIRST_SEED
from tests.figures.page import THESIS_PAGE
from tests.figures.table import Size, Table, percent
from tests.places import ROOT

ESTIMATORS = ("ellipsoid", "track")

TITLES = (
    "estimator",
    "median error, m",
    "95th percentile, m",
    "right room, %",
    "person inside the region, %",
    "median area of the region, m²",
    "time in contact, %",
)


def read_scenario() -> str:
    """The scenario that the thesis' page prints for the ellipsoid filter."""
    blocks = (part.partition("```")[0] for part in (ROOT / THESIS_PAGE).read_text().split("```toml\n")[1:])
    return next(block for block in blocks if '"ellipsoid"' in block)


def measure(size: Size, folder: Path) -> Table:
    duration_s = size.seconds(60.0)
    seeds = range(FIRST_SEED, FIRST_SEED + size.count(4))

    rows = []
    failures = []
    for estimator in ESTIMATORS:
        file = folder / f"{estimator}.toml"
        file.write_text(read_scenario().replace('"ellipsoid"', f'"{estimator}"'))
        missions = [
            *run_seeds(lambda seed, file=file: simulate_scenario(file, seed=seed, duration_s=duration_s), seeds)
        ]
        rows.append((f"`{estimator}`", *_sum_up(missions)))
        failures += [f"{estimator}: {failure}" for one in missions for failure in one.failures]

    notes = [f"Means over {len(seeds)} missions of {duration_s:g} s each, with the same seeds."]
    return Table(TITLES, rows, notes, failures=failures)


def _sum_up(missions: list[Metrics]) -> tuple[str, ...]:
    figures = [one.locating for one in missions]
    return (
        f"{mean(one.error_median_m for one in figures):.2f}",
        f"{mean(one.error_p95_m for one in figures):.2f}",
        percent(mean(one.right_room for one in figures)),
        percent(mean(one.contained for one in figures)),
        f"{mean(one.area_median_m2 for one in figures):.1f}",
        percent(mean(counted_shares(one)[0].chain_connected for one in missions)),
    )
