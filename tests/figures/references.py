"""Tours on the packaged maps with each built-in policy and motion, beside the offline optimum."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from launcher.simulate.evaluation.axes import Walk, read_size
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.evaluation.summary import describe_optimum
from launcher.wording import counted
from tests.figures.evaluated import FIRST_SEED, failures_of, run_cells
from tests.figures.scenarios import Point, field_conditions
from tests.figures.table import Size, Table, percent, with_interval

FIELD = "**field conditions**"
IDEAL = "ideal conditions"

FAR_ROOMS: dict[str, tuple[Point, Point]] = {
    "office": ((2.0, 2.0), (4.5, 3.5)),
    "l457": ((53.8, 15.8), (52.4, 13.4)),
    "room3": ((7.0, 45.0), (9.0, 42.5)),
}
"""Packaged map → where the base station stands and where the person starts."""


class Row(NamedTuple):
    seeds: int
    """The usual number on each map."""
    ideal: bool = False
    policy: str = "foresight"
    motion: str = "steering"


ROWS = {
    FIELD: Row(5),
    IDEAL: Row(4, ideal=True),
    "field conditions without scanners, in stages": Row(2, motion="stages"),
    "field conditions, policy `convoy`": Row(1, policy="convoy"),
    "field conditions, policy `thesis`": Row(1, policy="thesis"),
}


def tour_from_far_room(name: str, row: Row) -> str:
    """The scenario of a row on a packaged map. The person hardly rests."""
    text = field_conditions(name, *FAR_ROOMS[name], ideal=row.ideal, scanners=row.motion != "stages")
    text = text.replace("[robots]", "pause_s = 1\n[robots]")
    return f'{text}[planning]\nmotion = "{row.motion}"\n'


def measure(size: Size, folder: Path) -> Table:
    duration_s = size.seconds(90.0)
    return tabulate(run_missions(list(FAR_ROOMS), list(ROWS), size, duration_s, folder), duration_s)


def run_missions(
    maps: Sequence[str], rows: Sequence[str], size: Size, duration_s: float, folder: Path
) -> dict[str, list[Outcome]]:
    """The missions of each row."""
    cells = {}
    for row in rows:
        for name in maps:
            file = folder / f"{name}.toml"
            file.write_text(tour_from_far_room(name, ROWS[row]), encoding="utf-8")
            floor = read_floor(str(file))
            person = floor.scenario.agent
            robots = floor.scenario.robots
            walk = Walk("tour", "tour", announces=False, ratio=person.speed_m_s / robots.speed_m_s)
            cell = prepare_cell(floor, walk, ROWS[row].policy, read_size("k+1"), duration_s)
            cells[row, name] = cell, size.count(ROWS[row].seeds)
    found = run_cells(cells)
    return {row: [outcome for name in maps for outcome in found[row, name]] for row in rows}


def tabulate(found: Mapping[str, list[Outcome]], duration_s: float) -> Table:
    field = found[FIELD]
    maps = list(dict.fromkeys(one.map for one in field))
    rows = [
        (
            row,
            str(len(outcomes)),
            with_interval(one.chain for one in outcomes),
            percent(min(one.chain for one in outcomes)),
            *(percent(mean(one.chain for one in outcomes if one.map == name)) for name in maps),
            f"{sum(one.driven_m for one in outcomes) / sum(one.walked_m for one in outcomes):.1f}",
            str(sum(bool(one.failures) for one in outcomes)),
        )
        for row, outcomes in found.items()
    ]
    optima = [describe_optimum([one for one in field if one.map == name]) for name in maps]
    rows.append(("offline optimum", str(len(field)), describe_optimum(field), "", *optima, "", ""))
    titles = (
        "",
        "missions",
        "in contact, %",
        "worst mission",
        *(f"`{name}`" for name in maps),
        "driven, m/m",
        "failed",
    )
    breaks_s = [one.lasted_s for outcome in field for one in outcome.breaks]
    teams = ", ".join(f"{robots} on `{name}`" for name, robots in {one.map: one.robots for one in field}.items())
    notes = [
        f"Robots: {teams}.",
        f"Missions last {duration_s:g} s, and their seeds begin at {FIRST_SEED}.",
        f"Under field conditions there were {counted(len(breaks_s), 'break')}"
        + (f", and the longest lasted {max(breaks_s):.1f} s." if breaks_s else "."),
    ]
    return Table(titles, rows, notes, failures=failures_of([one for outcomes in found.values() for one in outcomes]))
