"""The scenarios of the table `building`. Each function writes its files to a folder, and prepares them."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from launcher.describe.scenario_file.preparation import Preparation, prepare
from planning.environment import Environment
from tests.benchmarks.simulation_benchmarks import HOSPITAL
from tests.figures.furnishing import furnish
from tests.figures.laser_map import read_laser_map
from tests.figures.scenarios import AS_IT_IS, FLOOR12, Point, field_conditions
from tests.figures.table import MissingInput
from tests.places import SHARED

Starts = tuple[Point, Point]
"""Of the base station and the person."""

FLOORS: dict[Path, Starts] = {
    FLOOR12.with_stem("floor11"): ((2.0, 6.0), (5.0, 5.8)),
    FLOOR12: ((2.0, 6.0), (5.0, 6.0)),
    FLOOR12.with_stem("floor14"): ((2.0, 7.6), (5.0, 7.4)),
    FLOOR12.with_stem("floor15"): ((2.0, 6.0), (5.0, 5.7)),
}

OFFICE = SHARED / "maps" / "buildings" / "office.building.yaml"
IN_OFFICE: Starts = ((9.6, -6.0), (9.8, -3.6))
IN_HOSPITAL: Starts = ((-3.77, 6.15), (-4.25, 8.0))

FURNISHING_SEED = 1

HOSPITAL_BOXES_WITHIN_M = 15.0
"""The team sees only a small part of that floor in a mission."""

PASSING_THINGS = (
    ((12.0, 4.85, 12.1, 6.9), 0.0, 0.25),
    ((1.0, 9.0, 2.2, 9.8), 0.0, 0.2),
    ((3.2, 11.0, 4.0, 12.0), 0.1, 0.4),
    ((0.4, 7.8, 1.0, 8.4), 0.3, 0.6),
    ((16.0, 6.1, 17.0, 6.7), 0.2, 0.5),
    ((2.0, 16.0, 3.0, 16.8), 0.0, 0.5),
)
"""A door across the corridor of `FLOOR12`, and carts: the box, and the shares of the mission when it comes and goes."""

MANNERS = "[agent.manners]\nstops_every_m = 15\nturns_every_m = 30\nstrays_m = 0.4\npersonal_distance_m = 0.2\n"


class Case(NamedTuple):
    scanning: Preparation
    knowing: Preparation | None = None
    """The same for a team that has the true map and no scanners."""


def check_inputs() -> None:
    for file in (OFFICE, OFFICE.with_name("office_scan.png"), HOSPITAL):
        if not file.exists():
            raise MissingInput(f"SIGHTLINE_DATA has no {file.relative_to(SHARED)}")


def with_boxes(plan: Path, folder: Path, *, heeds: bool) -> Case:
    """One of `FLOORS`, with boxes and a closed corridor."""
    truth = AS_IT_IS if plan == FLOOR12 else folder / f"{plan.stem}_as_it_is.json"
    if not truth.exists():
        furnish(Environment.load(plan), FLOORS[plan], FURNISHING_SEED).save(truth)
    return _paired(plan, truth, FLOORS[plan], folder, robots=8, heeds=heeds)


def without_plan(floor: Path, folder: Path) -> Case:
    text = _scanning(_team(floor, FLOORS[floor], robots=6, heeds=True), floor)
    return Case(_prepared(text.removeprefix(f"map = '{floor}'\n"), folder))


def in_office(folder: Path) -> Case:
    truth = folder / "office_as_it_is.json"
    read_laser_map(OFFICE, IN_OFFICE[0], folder).save(truth)
    return _paired(OFFICE, truth, IN_OFFICE, folder, robots=6, heeds=False)


def in_hospital(folder: Path) -> Case:
    truth = folder / "hospital_as_it_is.json"
    plan = Environment.load(HOSPITAL, IN_HOSPITAL[0])
    furnish(plan, IN_HOSPITAL, FURNISHING_SEED, closes=False, within_m=HOSPITAL_BOXES_WITHIN_M).save(truth)
    return Case(_prepared(_scanning(_team(HOSPITAL, IN_HOSPITAL, robots=8, heeds=False), truth), folder))


def with_comings_and_goings(duration_s: float, folder: Path) -> Case:
    """`PASSING_THINGS`, bystanders, and a person with manners."""
    text = _scanning(_team(FLOOR12, FLOORS[FLOOR12], robots=8, heeds=False), FLOOR12) + "bystanders = 6\n"
    for box, comes, goes in PASSING_THINGS:
        text += f"[[world.things]]\nbox = {list(box)}\nfrom_s = {comes * duration_s}\nuntil_s = {goes * duration_s}\n"
    return Case(_prepared(text + MANNERS, folder))


def _paired(plan: Path, truth: Path, starts: Starts, folder: Path, *, robots: int, heeds: bool) -> Case:
    """The robots of both teams start where those that have the true map choose to."""
    knowing = _prepared(_team(truth, starts, robots=robots, heeds=heeds), folder)
    chosen = f"starts = {[list(robot.start) for robot in knowing.mission.robots]}"
    text = _team(plan, starts, robots=robots, heeds=heeds).replace(f"count = {robots}", chosen)
    return Case(_prepared(_scanning(text, truth), folder), knowing)


def _team(floor: Path, starts: Starts, *, robots: int, heeds: bool) -> str:
    text = field_conditions(floor, *starts, scanners=False).replace("count = 6", f"count = {robots}")
    return text.replace("[robots]", f"heeds = {str(heeds).lower()}\n[robots]")


def _scanning(team: str, truth: Path) -> str:
    """The scenario with scanners. It ends in the table of the true world."""
    return team.replace("[robots]", "[robots]\nscanner = true") + f"[world]\nmap = '{truth}'\n"


def _prepared(text: str, folder: Path) -> Preparation:
    (folder / "scenario.toml").write_text(text, encoding="utf-8")
    return prepare(folder / "scenario.toml", lambda _: None)
