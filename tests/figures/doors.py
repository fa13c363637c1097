"""Time in contact of Jackals that crawl through narrow doors, beside Jackals that stay outside, on the same walks."""

from __future__ import annotations

from pathlib import Path

from launcher.simulate.evaluation.axes import Walk, read_size
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.missions import prepare_cell
from tests.figures.evaluated import FIRST_SEED, failures_of, run_cells
from tests.figures.scenarios import on_floor12
from tests.figures.table import Size, Table, percent, with_interval

TITLES = ("Jackals", "missions", "in contact, %", "worst mission", "difference, points")

TEAMS = {"with their whole margin, outside the rooms": "door_margin_m = 0.2\n", "with their door margin": ""}


def measure(size: Size, folder: Path) -> Table:
    duration_s, file, cells = size.seconds(60.0), folder / "doors.toml", {}
    for team, keys in TEAMS.items():
        jackals = f'profile = "jackal"\n{keys}'
        file.write_text(on_floor12().replace("speed_m_s = 1.5\nradius_m = 0.17\n", jackals), encoding="utf-8")
        floor = read_floor(str(file))
        walk = Walk("tour", "tour", announces=False, ratio=floor.scenario.agent.speed_m_s / 2.0)
        cells[team] = prepare_cell(floor, walk, "foresight", read_size("6"), duration_s), size.count(6)
    found = run_cells(cells)
    outside, inside = ([one.chain for one in found[team]] for team in TEAMS)
    gains = with_interval([after - before for before, after in zip(outside, inside, strict=True)], "+")
    rows = [
        (team, str(len(shares)), with_interval(shares), percent(min(shares)), gain)
        for team, shares, gain in zip(TEAMS, (outside, inside), ("", gains), strict=True)
    ]
    note = (
        "Field conditions on `floor12`, whose doors are 1 m wide, with six Jackals. "
        f"Missions last {duration_s:g} s, and their seeds begin at {FIRST_SEED}."
    )
    return Table(TITLES, rows, [note], failures=failures_of([one for team in TEAMS for one in found[team]]))
