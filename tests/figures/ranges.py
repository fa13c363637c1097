"""The estimators on other people's recorded ranges, as `sightline study ranges --find target` runs them."""

from __future__ import annotations

from pathlib import Path

import numpy as np

from launcher.simulate.studies.ranges.data import read_range_data
from launcher.simulate.studies.ranges.findings import find_target
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.table import MissingInput, Size, Table
from tests.places import SHARED

DATA_SETS = ("lias_fast", "plaza1")

TITLES = (
    "data set", "range measurements", "estimator", "bound on range errors, m",
    "target outside the estimated region, % of the estimates", "median area of the region, m²",
)  # fmt: skip


def measure(size: Size, folder: Path) -> Table:
    if missing := [name for name in DATA_SETS if not (SHARED / "data" / name).is_dir()]:
        raise MissingInput(f"there is no data/{missing[0]} in {SHARED}; set SIGHTLINE_DATA to the folder that has it")
    return Table(TITLES, [row for rows in run_seeds(_rows, range(len(DATA_SETS))) for row in rows])


def _rows(index: int) -> list[tuple[str, ...]]:
    data = read_range_data(SHARED / "data" / DATA_SETS[index])
    found = find_target(data)
    calibrated = f"{found.bound_m:.2f}, calibrated"
    return [
        (f"`{data.name}`", f"{ranges:,}", name, bound, f"{100 * (1 - inside.mean()):.2f}", f"{np.median(areas):.2f}")
        for name, ranges, bound, inside, areas in (
            (
                "the team's (self-calibrating)",
                len(data.ranges),
                f"{found.untold_bound_m:g} at the start",
                found.untold_inside,
                found.untold_areas,
            ),
            ("polygons (`TightSet`)", found.ranges, calibrated, found.tight_inside, found.tight_areas),
            ("ellipsoid (`RangeFilter`)", found.ranges, calibrated, found.inside, found.areas),
        )
    ]
