"""Contact with links by radio: four robots on the tours, beside four that stay at the base station."""

from __future__ import annotations

import re
from pathlib import Path
from statistics import mean
from typing import NamedTuple

import numpy as np

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure as measure_mission
from launcher.review.judging.true_links import TrueLinks
from launcher.review.judging.verdict import counted_shares
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from planning.environment import Environment
from tests.figures.evaluated import FIRST_SEED
from tests.figures.scenarios import TOURS, read_tour
from tests.figures.table import Size, Table, headline_of, judged, percent, with_interval

ROBOTS = 4

TITLES = (
    "the true radio", "missions", "in contact, %", "worst mission", "longest break, s", "voice, %",
    "channel busy, %", "by lines of sight alone, %", "with robots that stay, %", "a wall is learned to cost, dB", "aim",
)  # fmt: skip


class Row(NamedTuple):
    name: str
    texts: list[str]
    least: float
    longest_s: float = np.inf


class Toured(NamedTuple):
    floor: str
    contact: float
    longest_s: float
    in_sight: float
    staying: float
    wall_db: float
    voice: float
    load: float
    failures: tuple[str, ...]


def by_radio(tour: Path, tag: str = "helmet") -> str:
    """The scenario of a tour with four robots, links by radio, and a worn tag."""
    radio = f'model = "path-loss"\nlinks = "radio"\n[ranging]\ntag = "{tag}"\nsimulated = {{ model = "building" }}'
    return re.sub(r"count = \d+", f"count = {ROBOTS}", read_tour(tour)).replace('model = "sight"', radio) + "\n"


def talking(text: str) -> str:
    return text.replace("[agent]\n", "[agent]\ntalks = true\n")


def keep_staying(trace: MissionTrace, floor: Environment) -> float:
    """The share of contact that the team would have had where it started, all within reach of the base station."""
    links, (person,) = TrueLinks(trace, floor), (one for one in trace.trails if one.role == "tracked_agent")
    starts = (np.tile(one.positions[0], (len(person.positions), 1)) for one in trace.trails if one is not person)
    return float(np.any([links.direct(start, person.positions) for start in starts], axis=0).mean())


def run_tour(file: Path, duration_s: float) -> Toured:
    ready = prepare(file, lambda _: None)
    seed, floor = FIRST_SEED + ready.mission.seed, ready.environment
    trace = simulate(ready.mission, floor, seed=seed, duration_s=duration_s, casting=ready.casting)
    metrics = measure_mission(trace, floor)
    shares, longest_s = counted_shares(metrics)[0], max((one.lasted_s for one in metrics.chain_breaks), default=0.0)
    return Toured(
        Path(ready.scenario.map).stem, shares.chain_connected, longest_s, shares.chain_in_sight,
        keep_staying(trace, floor), trace.learned.wall_db, metrics.channel.voice_arrived, metrics.channel.load,
        (*metrics.failures, *metrics.first_errors),
    )  # fmt: skip


def measure(size: Size, folder: Path) -> Table:
    texts = [by_radio(tour) for tour in TOURS[: size.count(len(TOURS))]]
    surprising = [f"{text}[world.radio]\nwall_db = 12\ngives_signal = false" for text in texts[::3]]
    rows = [
        Row("as believed, with walls of 7 dB", texts, 0.995, 2.0),
        Row("walls of 12 dB, no signal strengths", surprising, 0.98),
    ]
    work, duration_s = [(row, text) for row in rows for text in row.texts], size.seconds(90.0)

    def run(number: int) -> Toured:
        (file := folder / f"tour{number}.toml").write_text(talking(work[number][1]), encoding="utf-8")
        return run_tour(file, duration_s)

    found = list(zip((row.name for row, _ in work), run_seeds(run, range(len(work))), strict=True))
    results = [[one for name, one in found if name == row.name] for row in rows]
    failures = [f"{name}, {one.floor}: {failure}" for name, one in found for failure in one.failures]
    floors = sorted({one.floor for one in results[0]})
    staying = (f"{name} {percent(mean(one.staying for one in results[0] if one.floor == name))}" for name in floors)
    notes = [
        f"Missions last {duration_s:g} s.",
        f"In the first row, robots that stay keep these percentages: {', '.join(staying)}.",
    ]
    return Table(TITLES, list(map(_sum_up, rows, results)), notes, _headline(results[0]), failures)


def _sum_up(row: Row, tours: list[Toured]) -> tuple[str, ...]:
    shares, longest_s = [one.contact for one in tours], max(one.longest_s for one in tours)
    aim = f"{100 * row.least:g} %" + f", {row.longest_s:g} s" * bool(np.isfinite(row.longest_s))
    walls_db = [one.wall_db for one in tours]
    return (
        row.name, str(len(tours)), with_interval(shares), percent(min(shares)), f"{longest_s:.1f}",
        percent(mean(one.voice for one in tours)), percent(mean(one.load for one in tours)),
        percent(mean(one.in_sight for one in tours)), percent(mean(one.staying for one in tours)),
        f"{min(walls_db):.1f} to {max(walls_db):.1f}",
        judged(aim, met=mean(shares) >= row.least and longest_s <= row.longest_s),
    )  # fmt: skip


def _headline(tours: list[Toured]) -> tuple[str, ...]:
    return headline_of(
        f"by radio on a modelled channel, {ROBOTS} robots",
        [one.contact for one in tours],
        len({one.floor for one in tours}),
        f"{percent(mean(one.staying for one in tours))} % if the robots stay at the base station",
    )
