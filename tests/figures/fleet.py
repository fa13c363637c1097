"""Time in contact of four fast robots, with and without two slow ones, on the same walks."""

from __future__ import annotations

from pathlib import Path

from launcher.simulate.evaluation.axes import Walk, read_size
from launcher.simulate.evaluation.floors import read_floor
from launcher.simulate.evaluation.missions import prepare_cell
from launcher.simulate.evaluation.summary import mean_of
from tests.figures.evaluated import FIRST_SEED, failures_of, run_cells
from tests.figures.scenarios import STARTS, field_conditions, on_floor12
from tests.figures.table import Size, Table, judged, percent, with_interval

TITLES = ("map", "team", "missions", "in contact, %", "worst mission", "difference, points", "aim")

SLOW = "[robots.robot5]\nspeed_m_s = 0.45\n[robots.robot6]\nspeed_m_s = 0.45\n"

TEAMS = {"four robots at 1.5 m/s": (4, ""), "the same, and two at 0.45 m/s": (6, SLOW)}


def measure(size: Size, folder: Path) -> Table:
    duration_s = size.seconds(60.0)
    rows = []
    failures = []
    for name, text in {"office": field_conditions("office", *STARTS["office"]), "floor12": on_floor12()}.items():
        file = folder / f"{name}.toml"
        cells = {}
        for team, (robots, tables) in TEAMS.items():
            file.write_text(text + tables, encoding="utf-8")
            floor = read_floor(str(file))
            walk = Walk("tour", "tour", announces=False, ratio=floor.scenario.agent.speed_m_s / 1.5)
            cells[team] = prepare_cell(floor, walk, "foresight", read_size(str(robots)), duration_s), size.count(3)
        found = run_cells(cells)
        alone, mixed = ([one.chain for one in found[team]] for team in TEAMS)
        gains = [after - before for before, after in zip(alone, mixed, strict=True)]
        verdicts = ("", ""), (with_interval(gains, "+"), judged("not worse", met=mean_of(gains).value >= 0.0))
        rows += [
            (f"`{name}`", team, str(len(shares)), with_interval(shares), percent(min(shares)), *verdict)
            for team, shares, verdict in zip(TEAMS, (alone, mixed), verdicts, strict=True)
        ]
        failures += failures_of([one for team in TEAMS for one in found[team]])
    note = f"Field conditions. Missions last {duration_s:g} s, and their seeds begin at {FIRST_SEED}."
    return Table(TITLES, rows, [note], failures=failures)
