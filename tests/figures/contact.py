"""Time in contact on the packaged maps: under field conditions and ideal ones, and beside the reference policies."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from statistics import mean

from launcher.evaluation.axes import Walk, read_size
from launcher.evaluation.floors import read_floor
from launcher.evaluation.missions import prepare_cell
from launcher.evaluation.outcomes import Outcome
from launcher.evaluation.summary import describe_optimum, mean_of
from launcher.wording import counted
from tests.figures.evaluated import FIRST_SEED, failures_of, run_cells
from tests.figures.scenarios import STARTS, field_conditions
from tests.figures.table import Size, Table, percent, with_interval

FIELD, IDEAL = "**field conditions**", "ideal conditions"

ROWS = {
    FIELD: (False, "foresight", 6),
    IDEAL: (True, "foresight", 6),
    "field conditions, policy `convoy`": (False, "convoy", 2),
    "field conditions, policy `thesis`": (False, "thesis", 2),
}
"""Whether conditions are ideal, the policy, and the usual number of seeds on each map."""


def measure(size: Size, folder: Path) -> Table:
    duration_s = size.seconds(90.0)
    return tabulate(run_missions(list(STARTS), list(ROWS), size, duration_s, folder), duration_s)


def run_missions(
    maps: Sequence[str], rows: Sequence[str], size: Size, duration_s: float, folder: Path
) -> dict[str, list[Outcome]]:
    """The missions of each row."""
    cells = {}
    for row in rows:
        ideal, policy, seeds = ROWS[row]
        for name in maps:
            file = folder / f"{name}.toml"
            file.write_text(field_conditions(name, *STARTS[name], ideal=ideal), encoding="utf-8")
            floor = read_floor(str(file))
            person, robots = floor.scenario.agent, floor.scenario.robots
            walk = Walk("tour", "tour", announces=False, ratio=person.speed_m_s / robots.speed_m_s)
            cell = prepare_cell(floor, walk, policy, read_size(str(robots.count)), duration_s)
            cells[row, name] = cell, size.count(seeds)
    found = run_cells(cells)
    return {row: [outcome for name in maps for outcome in found[row, name]] for row in rows}


def tabulate(found: Mapping[str, list[Outcome]], duration_s: float) -> Table:
    field, ideal = found[FIELD], found[IDEAL]
    maps = list(dict.fromkeys(one.map for one in field))
    rows = [
        (
            row, str(len(outcomes)), with_interval(one.chain for one in outcomes),
            percent(min(one.chain for one in outcomes)),
            *(percent(mean(one.chain for one in outcomes if one.map == name)) for name in maps),
            f"{sum(one.driven_m for one in outcomes) / sum(one.walked_m for one in outcomes):.1f}",
            str(sum(bool(one.failures) for one in outcomes)),
        )
        for row, outcomes in found.items()
    ]  # fmt: skip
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
    notes = [
        f"Missions last {duration_s:g} s, and their seeds begin at {FIRST_SEED}.",
        f"Under field conditions there were {counted(len(breaks_s), 'break')}"
        + (f", and the longest lasted {max(breaks_s):.1f} s." if breaks_s else "."),
    ]
    share = mean_of(one.chain for one in field)
    low, high = share.interval(0.0) or (0.0, 1.0)
    headline = (
        f"Under field conditions the team stays in contact **{100 * share.value:.0f} %** of the time "
        f"({counted(len(field), 'simulated mission')} on {counted(len(maps), 'packaged map')}; 95 % interval: "
        f"{100 * low:.0f} to {100 * high:.0f} %; worst mission: {100 * share.least:.0f} %). With ideal robots, which "
        f"have no inertia and no errors, and a radio that passes walls, the same missions give "
        f"{100 * mean(one.chain for one in ideal):.0f} %."
    )
    return Table(titles, rows, notes, headline, failures_of(field + ideal))
