"""How time and memory of a simulated mission grow with the area of the floor, and with the duration."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import maps
from planning.environment import Environment
from tests.benchmarks.sight_benchmarks import join_offices
from tests.figures.scenarios import STARTS, field_conditions
from tests.figures.table import Size, Table, judged
from tests.figures.timed_missions import TimedMission, simulator
from tests.places import ROOT

FACTOR = 10
SEED = 100

TITLES = ("floor", "duration, s", "preparation, s", "mission, s", "memory, MB", "aim")


def measure(size: Size, folder: Path) -> Table:
    join_offices(Environment.load(maps.path("office")), rows=FACTOR // 2).save(folder / "offices.json")
    for name, floor in (("small", "office"), ("large", "offices.json")):
        (folder / f"{name}.toml").write_text(field_conditions(floor, *STARTS["office"]), encoding="utf-8")
    short_s = size.seconds(30.0)

    def run(name: str, duration_s: float) -> TimedMission:
        with simulator(ROOT, folder / f"{name}.toml") as simulate:
            return simulate(SEED, duration_s)

    with ThreadPoolExecutor(2) as pool:
        long, usual, large = pool.map(run, ("small", "small", "large"), (FACTOR * short_s, short_s, short_s))
    rows = [("`office`", f"{short_s:g}", *(f"{cost:.1f}" for cost in _costs(usual)), "")]
    for floor, duration_s, mission in (
        ("ten offices joined by doors", short_s, large),
        ("`office`", FACTOR * short_s, long),
    ):
        factors = [cost / before for cost, before in zip(_costs(mission), _costs(usual), strict=True)]
        cells = [f"{cost:.1f} (× {factor:.1f})" for cost, factor in zip(_costs(mission), factors, strict=True)]
        rows.append((floor, f"{duration_s:g}", *cells, judged(f"at most × {FACTOR}", met=max(factors) <= FACTOR)))
    return Table(TITLES, rows, [f"Python, libraries and kernels take another {usual.loaded_mb:.0f} MB."])


def _costs(mission: TimedMission) -> tuple[float, float, float]:
    return mission.preparation_s, mission.processor_s, mission.peak_mb - mission.loaded_mb
