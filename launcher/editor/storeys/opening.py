"""Opens a file: as a single floor, as a whole building, or as one storey of the present draft."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import count
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from launcher.describe.scenario_file.scenario import ScenarioFault, find_map
from launcher.describe.scenario_file.storey_maps import join_storeys, read_storeys
from launcher.describe.starter.storey_files import has_storeys
from launcher.editor.draft import EditRefused, PlanDraft, ScenarioCopy
from launcher.editor.editing import first_draft
from launcher.editor.reading import read_draft
from launcher.editor.scenario.scenario_reading import find_fault, parse_copy, text_of
from launcher.editor.storeys.building_draft import (
    AnyDraft,
    BuildingDraft,
    StoreyDraft,
    StoreyPose,
    holding,
    shown_plan,
    without_team,
)
from maps.user_text import decode_any
from planning.building_limits import MOST_STOREYS, STOREY_HEIGHT_M
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.map_files.storeys.stacking import unstack
from planning.map_files.text_file import split_level

_NAMES: Final = ("ground", "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth")
"""The names that are suggested for storeys, from the lowest up."""


def open_file(named: PlanDraft, present: AnyDraft | None = None, *, adds: bool = False) -> AnyDraft:
    """The draft after a file was opened. In a building, a single floor replaces the storey that is shown.

    Args:
        named: the file, with the choices from the command line.
        present: the draft so far.
        adds: whether the file is a further storey of that draft.

    Raises:
        ValueError: the file cannot be such a storey, or is a faulty scenario.
    """
    file = Path(named.file)
    opened = _open_scenario(file) if has_storeys(file) else spread_storeys(first_draft(named))
    if adds and present is not None:
        return _add_storey(present, opened)
    if isinstance(present, BuildingDraft) and isinstance(opened, PlanDraft):
        return _replace_plan(present, opened)
    if has_storeys(file) or (copy := _find_scenario_beside(file)) is None:
        return opened

    floor = read_draft(replace(shown_plan(opened), storey=None)).floor
    if isinstance(opened, BuildingDraft) and floor is not None and not find_fault(copy):
        joined = join_storeys(Path(copy.file), parse_copy(copy), floor)  # the scenario may add stairs
        opened = _take_building(file, [storey.plan for storey in opened.storeys], joined)
    return holding(opened, copy)


def spread_storeys(plan: PlanDraft) -> AnyDraft:
    """Return the draft of a building if the plan's file describes a building. Otherwise return the plan itself."""
    floor = read_draft(plan).floor
    if not isinstance(floor, BuildingFloor):
        return plan
    plans = [replace(plan, storey=number, levels=(), base=None, start=None) for number in range(len(floor.drawn))]
    return _take_building(Path(plan.file), plans, floor)


def _find_scenario_beside(named: Path) -> ScenarioCopy | None:
    """The scenario that lies beside a map, has its name and uses it. It may have faults."""
    file = split_level(named)[0].with_suffix(".toml")
    if not file.is_file():
        return None
    copy = ScenarioCopy(str(file), file.read_bytes())
    try:
        stated = text_of(copy).get(("map",))
    except ScenarioFault:
        stated = None
    if isinstance(stated, str):
        return copy if file.parent / stated == named else None
    return copy if not has_storeys(file) and named.name in decode_any(copy.content).content else None


def _open_scenario(file: Path) -> AnyDraft:
    copy = ScenarioCopy(str(file), file.read_bytes())
    scenario = parse_copy(copy)
    floor = read_storeys(file, scenario)
    maps = (find_map(table.map, file.parent) for table in scenario.storeys.values())
    plans = [first_draft(PlanDraft(file=str(map_file))) for map_file in maps]
    return holding(_take_building(file, plans, floor), copy)


def _take_building(file: Path, plans: Sequence[PlanDraft], floor: Environment) -> BuildingDraft:
    assert isinstance(floor, BuildingFloor)
    drawn = unstack(floor)
    storeys = tuple(
        StoreyDraft(name=storey.name, elevation_m=storey.elevation_m, plan=plan)
        for storey, plan in zip(drawn.storeys, plans, strict=True)
    )
    return BuildingDraft(name=_name_after(file), storeys=storeys, stairs=drawn.stairs, lifts=drawn.lifts)


def _replace_plan(present: BuildingDraft, opened: PlanDraft) -> BuildingDraft:
    """Give the shown storey another plan. The team stays, but not the positions that were clicked on the old plan."""
    plan = replace(
        present.storey.plan,
        file=opened.file,
        levels=opened.levels,
        level=opened.level,
        options=opened.options,
        storey=None,
        ruler=None,
        strokes=(),
        names=(),
        base=None,
        start=None,
    )
    return present.with_storey(replace(present.storey, plan=plan, pose=StoreyPose(), pin=None))


def _add_storey(present: AnyDraft, plan: AnyDraft) -> BuildingDraft:
    if isinstance(plan, BuildingDraft):
        raise EditRefused("This file is a whole building. Add the plan of one storey.")
    if isinstance(present, PlanDraft):
        first = StoreyDraft(name=_NAMES[0], elevation_m=0.0, plan=present)
        present = BuildingDraft(name=_name_after(Path(present.file)), storeys=(first,))
    storeys = present.storeys
    if len(storeys) >= MOST_STOREYS:
        raise EditRefused(f"A building has at most {MOST_STOREYS} storeys.")
    names = (_NAMES[number % len(_NAMES)] for number in count(len(storeys)))
    name = next(name for name in names if name not in (one.name for one in storeys))
    elevation_m = round(max(one.elevation_m for one in storeys) + STOREY_HEIGHT_M, 3)
    added = StoreyDraft(name=name, elevation_m=elevation_m, plan=without_team(plan))
    return replace(present, storeys=(*storeys, added), shown=len(storeys))


def _name_after(file: Path) -> str:
    return file.stem.removesuffix(".building")
