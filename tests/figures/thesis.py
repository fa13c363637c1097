"""The shares that figures 72 to 75 of the thesis print, beside ours at the thesis' own measure."""

from __future__ import annotations

from pathlib import Path
from statistics import mean

from launcher.simulate.evaluation.axes import read_size, read_walk
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.summary import describe_optimum
from launcher.simulate.evaluation.thesis_section import PRINTED, WALK
from tests.figures.evaluated import failures_of, run_cells
from tests.figures.table import Size, Table, percent

TITLES = (
    "map",
    "figure of the thesis",
    "robots",
    "in sight as printed, %",
    "in sight here, %",
    "in contact here, %",
    "offline optimum of contact, %",
)


def measure(size: Size, folder: Path) -> Table:
    seeds = size.count(4)
    duration_s = size.seconds(90.0)
    walk = read_walk(WALK)
    team = read_size("k")
    found = run_cells(
        {name: (prepare_cell(read_floor(name), walk, "foresight", team, duration_s), seeds) for name in PRINTED}
    )
    rows = [
        (
            f"`{name}`",
            str(figure),
            str(found[name][0].robots),
            f"{100 * printed:.0f}",
            percent(mean(one.visible for one in found[name])),
            percent(mean(one.chain for one in found[name])),
            describe_optimum(found[name]),
        )
        for name, (figure, printed) in PRINTED.items()
    ]
    failures = [failure for outcomes in found.values() for failure in failures_of(outcomes)]
    return Table(TITLES, rows, [f"Missions on each map: {seeds} of {duration_s:g} s."], failures=failures)
