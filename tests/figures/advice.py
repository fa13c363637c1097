"""Contact and pace of a person who heeds the advice, beside one who ignores it."""

from __future__ import annotations

from pathlib import Path
from statistics import mean

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import Metrics
from launcher.review.judging.report import measure as measure_mission
from launcher.review.judging.verdict import counted_shares
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.evaluated import FIRST_SEED
from tests.figures.scenarios import on_floor12
from tests.figures.table import Size, Table, judged, percent, with_interval

TITLES = (
    "robots, m/s",
    "the person",
    "missions",
    "in contact, %",
    "longest break, s",
    "pace, %",
    "progress, m/s",
    "aim",
)

ROWS = ((1.5, False), (1.5, True), (0.4, False), (0.4, True))
"""Speed of the robots, and whether the person heeds."""

MISSIONS = 3


def measure(size: Size, folder: Path) -> Table:
    duration_s, rows, failures = size.seconds(60.0), [], []
    for speed_m_s, heeds in ROWS:
        text = on_floor12().replace("speed_m_s = 1.5", f"speed_m_s = {speed_m_s}")
        (folder / "scenario.toml").write_text(text.replace("[robots]", f"heeds = {str(heeds).lower()}\n[robots]"))
        found = run_missions(folder / "scenario.toml", size.count(MISSIONS), duration_s)
        contacts = [counted_shares(metrics)[0].chain_connected for metrics in found]
        longest_s = max((one.lasted_s for metrics in found for one in metrics.chain_breaks), default=0.0)
        pace = mean(1.0 if metrics.waiting is None else metrics.waiting.pace for metrics in found)
        aim = ""
        if heeds and speed_m_s > 1.0:
            aim = judged(
                "99.5 %, 2 s, 85 % of the pace", met=mean(contacts) >= 0.995 and longest_s <= 2 and pace >= 0.85
            )
        elif heeds:
            aim = judged("99 %, 0.28 m/s", met=mean(contacts) >= 0.99 and 1.3 * pace >= 0.7 * speed_m_s)
        rows.append((
            f"{speed_m_s:g}", "heeds" if heeds else "ignores it", str(len(found)), with_interval(contacts),
            f"{longest_s:.1f}", percent(pace), f"{1.3 * pace:.2f}", aim,
        ))  # fmt: skip
        failures += [failure for metrics in found for failure in metrics.failures]
    return Table(
        TITLES, rows, [f"Missions last {duration_s:g} s, and their seeds begin at {FIRST_SEED}."], failures=failures
    )


def run_missions(file: Path, count: int, duration_s: float) -> list[Metrics]:
    prepared = prepare(file, lambda _: None)

    def run(seed: int) -> Metrics:
        trace = simulate(
            prepared.mission, prepared.environment, seed=seed, duration_s=duration_s, casting=prepared.casting
        )
        return measure_mission(trace, prepared.environment)

    return list(run_seeds(run, range(FIRST_SEED, FIRST_SEED + count)))
