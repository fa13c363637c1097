"""How time and memory of a simulated tour grow with the area of the floor, the duration, and the number of robots."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

import maps
from planning.environment import Environment
from tests.benchmarks.sight_benchmarks import join_offices
from tests.figures.scenarios import STARTS, field_conditions
from tests.figures.table import Size, Table, judged
from tests.figures.timed_missions import TimedMission, simulator
from tests.places import ROOT

FACTOR = 10
SEED = 100

TITLES = ("mission", "preparation, s", "tour, s", "memory, MB", "aim")


class Row(NamedTuple):
    floor: str = "office"
    robots: int = 6
    longer: int = 1
    most: int = 1
    """The greatest factor on each cost."""


ROWS = {
    "six robots on `office`": Row(),
    "ten times as long": Row(longer=FACTOR, most=FACTOR),
    "ten offices joined by doors": Row(floor="offices.json", most=FACTOR),
    "twelve robots": Row(robots=12, most=4),
}


def measure(size: Size, folder: Path) -> Table:
    join_offices(Environment.load(maps.path("office")), rows=FACTOR // 2).save(folder / "offices.json")
    duration_s = size.seconds(30.0)

    def run(row: Row) -> TimedMission:
        file = folder / ("_".join(map(str, row)) + ".toml")
        text = field_conditions(row.floor, *STARTS["office"]).replace("count = 6", f"count = {row.robots}")
        file.write_text(text, encoding="utf-8")
        with simulator(ROOT, file) as simulate:
            return simulate(SEED, row.longer * duration_s)

    with ThreadPoolExecutor(2) as pool:
        usual, *others = pool.map(run, ROWS.values())
    (first, _), *grown = ROWS.items()
    rows = [(first, *(f"{cost:.1f}" for cost in _costs(usual)), "")]
    for (name, row), mission in zip(grown, others, strict=True):
        factors = [cost / before for cost, before in zip(_costs(mission), _costs(usual), strict=True)]
        cells = [f"{cost:.1f} (× {factor:.1f})" for cost, factor in zip(_costs(mission), factors, strict=True)]
        rows.append((name, *cells, judged(f"at most × {row.most}", met=max(factors) <= row.most)))
    notes = [
        f"The first tour lasts {duration_s:g} s.",
        f"Python, libraries and kernels take another {usual.loaded_mb:.0f} MB.",
    ]
    return Table(TITLES, rows, notes)


def _costs(mission: TimedMission) -> tuple[float, float, float]:
    return mission.preparation_s, mission.processor_s, mission.peak_mb - mission.loaded_mb
