"""What one death costs: the tours, with a robot that dies for good."""

from __future__ import annotations

import re
import sys
from pathlib import Path
from statistics import mean, median
from typing import NamedTuple

import numpy as np

from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import Metrics
from launcher.review.judging.report import measure as measure_mission
from launcher.review.judging.verdict import counted_shares
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from tests.figures.evaluated import FIRST_SEED
from tests.figures.radio import by_radio
from tests.figures.scenarios import TOURS, read_tour
from tests.figures.table import Size, Table, headline_of, judged, percent, with_interval

DIES_S, TOUR_S = 35.0, 90.0

SETTLES_S = 25.0
"""So long after a death the team should be as good as one that never had that robot."""

CAUSES_S = 1.0
"""A break that is under way so soon after a death is caused by it."""

DYING, FEWER = "**the relay dies**", "one robot fewer from the start"

TITLES = (
    "the tours", "missions", "in contact, %", "worst mission", "longest break, s",
    "break at the death, s: median (worst)", "in contact in the last third, %", "aim",
)  # fmt: skip


class Row(NamedTuple):
    name: str
    texts: list[str]
    least: float = 0.0
    longest_s: float = np.inf


class Toured(NamedTuple):
    contact: float
    longest_s: float
    caused_s: float | None
    """The break that the death causes; None if nobody has died."""
    drive_s: float
    """From the nearest robot to the dead one."""
    late_contact: float
    failures: tuple[str, ...]


def with_death(text: str, who: str, at_s: float) -> str:
    return f'{text}\n[[faults]]\nkind = "kill"\nwho = "{who}"\nat_s = {at_s}\n'


def find_drive_s(trace: MissionTrace, floor: Environment, dead: str, at_s: float) -> float:
    """How long the nearest robot needs to a dead one, along a shortest path at full speed."""
    robots, paths = [one for one in trace.trails if one.role == "robot"], GeodesicMap(floor)
    places = {one.peer: one.position(max(int(np.searchsorted(one.times_s, at_s)) - 1, 0)) for one in robots}
    return min(paths.length(places[one.peer], places[dead]) / one.speed_m_s for one in robots if one.peer != dead)


def share_in_contact(metrics: Metrics, from_s: float, until_s: float) -> float:
    lost_s = (min(one.at_s + one.lasted_s, until_s) - max(one.at_s, from_s) for one in metrics.chain_breaks)
    return 1.0 - sum(max(one, 0.0) for one in lost_s) / (until_s - from_s)


def run_tour(file: Path, duration_s: float) -> Toured:
    ready = prepare(file, lambda _: None)
    seed, floor, faults = FIRST_SEED + ready.mission.seed, ready.environment, Timetable(faults=ready.scenario.faults)
    trace = simulate(ready.mission, floor, seed=seed, duration_s=duration_s, casting=ready.casting, faults=faults)
    metrics = measure_mission(trace, floor)
    breaks, caused_s, drive_s = metrics.chain_breaks, None, 0.0
    for death in metrics.role_faults:
        ends_s = (one.at_s + one.lasted_s - death.at_s for one in breaks if one.at_s <= death.at_s + CAUSES_S)
        caused_s, drive_s = max([0.0, *ends_s]), find_drive_s(trace, floor, death.robot, death.at_s)
    return Toured(
        counted_shares(metrics)[0].chain_connected, max((one.lasted_s for one in breaks), default=0.0), caused_s,
        drive_s, share_in_contact(metrics, duration_s * (DIES_S + SETTLES_S) / TOUR_S, duration_s),
        (*metrics.failures, *metrics.first_errors),
    )  # fmt: skip


def list_rows(tours: list[Path], at_s: float) -> list[Row]:
    """The first two rows have all tours, and the others every third. The manual shows the first three."""
    texts = [read_tour(tour) for tour in tours]
    dying = [with_death(text, "relay", at_s) for text in texts]
    fewer = [re.sub(r"count = (\d+)", lambda found: f"count = {int(found[1]) - 1}", text) for text in texts[::3]]
    heeding = [text.replace("[agent]", "[agent]\nheeds = true") for text in dying[::3]]
    return [
        Row("nobody dies", texts, 0.97),
        Row(DYING, dying, 0.88, 20.0),
        Row("by radio, the relay dies", [with_death(by_radio(tour), "relay", at_s) for tour in tours[::3]], 0.98, 8.0),
        Row(FEWER, fewer),
        Row("the relay dies, no scanners", [text.replace("scanner = true", "") for text in dying[::3]], 0.8),
        Row("the relay dies, the person heeds", heeding, 0.9),
        Row("the escort dies", [with_death(text, "escort", at_s) for text in texts[::3]], longest_s=25.0),
    ]  # fmt: skip


def measure(size: Size, folder: Path, most_rows: int | None = 3) -> Table:
    tours, duration_s = TOURS[: size.count(len(TOURS))], size.seconds(TOUR_S)
    rows = list_rows(tours, at_s := duration_s * DIES_S / TOUR_S)[:most_rows]
    work = [(row.name, text) for row in rows for text in row.texts]

    def run(number: int) -> Toured:
        (file := folder / f"tour{number}.toml").write_text(work[number][1], encoding="utf-8")
        toured = run_tour(file, duration_s)
        print(f"{number + 1} of {len(work)}, {work[number][0]}: {toured}", file=sys.stderr, flush=True)
        return toured

    found = list(zip((name for name, _ in work), run_seeds(run, range(len(work))), strict=True))
    results = {row.name: [one for name, one in found if name == row.name] for row in rows}
    failures = [f"{name}: {failure}" for name, one in found for failure in one.failures]
    notes = [f"Missions last {duration_s:g} s. The robot dies after {at_s:g} s, or as soon as one has that role."]
    headline = headline_of(
        "by sight, and a relay dies for good",
        [one.contact for one in results[DYING]],
        len({tour.stem.rpartition("_")[0] for tour in tours}),
        f"{percent(mean(one.contact for one in results[rows[0].name]))} % without that death",
    )
    return Table(TITLES, list(map(_sum_up, rows, results.values())), notes, headline, failures, _judge(results))


def _judge(results: dict[str, list[Toured]]) -> list[str]:
    """The aims that compare rows or columns."""
    beyond_s = median([one.caused_s - one.drive_s for one in results[DYING] if one.caused_s is not None] or [0.0])
    aims = {f"A relay's death breaks contact for {beyond_s:.1f} s beyond the drive, of 4": beyond_s <= 4.0}
    if FEWER in results:
        smaller, bereft = results[FEWER], results[DYING][::3]
        behind = mean(one.late_contact for one in smaller) - mean(one.late_contact for one in bereft)
        aims[f"The last third is {percent(behind)} points behind the smaller team, of 2"] = behind <= 0.02
    return [f"{judged(aim, met=met)}." for aim, met in aims.items()]


def _sum_up(row: Row, tours: list[Toured]) -> tuple[str, ...]:
    shares, longest_s = [one.contact for one in tours], max(one.longest_s for one in tours)
    caused_s = [one.caused_s for one in tours if one.caused_s is not None]
    aims = [f"{100 * row.least:g} %"] * bool(row.least) + [f"{row.longest_s:g} s"] * bool(np.isfinite(row.longest_s))
    return (
        row.name, str(len(tours)), with_interval(shares), percent(min(shares)), f"{longest_s:.1f}",
        f"{median(caused_s):.1f} ({max(caused_s):.1f})" if caused_s else "–",
        percent(mean(one.late_contact for one in tours)),
        judged(", ".join(aims), met=mean(shares) >= row.least and longest_s <= row.longest_s) if aims else "",
    )  # fmt: skip
