"""Campaign: the steps that the detector counts in real logs, against switches under the walkers' feet.

    python -m tests.campaigns.step_counts [FOLDER]

The folder is a copy of github.com/Oxford-step-counter/DataSet; by default data/oxford_steps in SIGHTLINE_DATA. The
detector's constants were chosen on its `optimisation/data`, and `validation` is the test. Only the rule for a phone
that is being stowed was designed with both in view. The logs have no gyroscope.
Those of patients are left out, as their switches recorded nothing.
"""

from __future__ import annotations

import argparse
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import numpy as np

from estimation import MotionReading, StepDetector
from planning.arrays import Floats
from tests.figures.table import Table
from tests.places import SHARED

LOGS = SHARED / "data" / "oxford_steps"
MISSING = "no copy of github.com/Oxford-step-counter/DataSet in {}"

TITLES = ("tuned on", "where the phone is", "logs", "mean absolute error of the count, %", "worst error, %")

BOUNCE_S = 0.7
"""A foot's switch that closes again within this time has bounced."""


class Count(NamedTuple):
    carried: str
    found: int
    true: int

    @property
    def error_percent(self) -> float:
        return 100.0 * (self.found / self.true - 1.0)


def count_steps(times_ns: Floats, forces_m_s2: Floats) -> int:
    rows = zip((1e-9 * times_ns).tolist(), forces_m_s2.tolist(), strict=True)
    spans = StepDetector().feed(MotionReading(time_s, tuple(force), (0.0, 0.0, 0.0)) for time_s, force in rows)
    return sum(len(span.steps) for span in spans)


def count_validation(folder: Path, pattern: str = "user*.csv") -> Iterator[Count]:
    for file in sorted((folder / "validation").glob(pattern)):
        table = np.loadtxt(file, delimiter=",")
        yield Count(file.name.split("_")[1], count_steps(table[:, 0], table[:, 1:4]), int(table[-1, 5]))


def count_optimisation(folder: Path) -> Iterator[Count]:
    for walk in sorted((folder / "optimisation" / "data").glob("[A-Z]*")):
        table, feet = (np.loadtxt(walk / name, delimiter=",") for name in ("accelerometer.csv", "stepcounter.csv"))
        true = 0
        for foot in feet[:, 1:].T:
            last_s = -np.inf
            for time_s in 1e-9 * feet[1:, 0][np.diff(foot) > 0]:
                if time_s > last_s + BOUNCE_S:
                    true = true + 1
                    last_s = time_s
        yield Count(walk.name.split("_")[3].lower(), count_steps(table[:, 0], table[:, 2:5]), true)


def measure_logs(folder: Path) -> Table:
    """A row for each way to carry the phone in the test's logs, and one for all logs of each part."""
    tested = [*count_validation(folder)]
    ways = sorted({one.carried for one in tested})
    rows = [_sum_up("no", way, [one for one in tested if one.carried == way]) for way in ways]
    return Table(TITLES, [*rows, _sum_up("no", "all", tested), _sum_up("yes", "all", [*count_optimisation(folder)])])


def _sum_up(tuned_on: str, carried: str, counts: list[Count]) -> tuple[str, ...]:
    errors = [one.error_percent for one in counts]
    return tuned_on, carried, str(len(errors)), f"{np.abs(errors).mean():.1f}", f"{max(errors, key=abs):+.1f}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", nargs="?", type=Path, default=LOGS)
    folder = parser.parse_args().folder
    if (folder / "validation").is_dir():
        print(measure_logs(folder).markdown())
    else:
        print(f"Skipped: {MISSING.format(folder)}")


if __name__ == "__main__":
    main()
