"""Opens a file: as a single floor, as a whole building, or as one storey of the present draft."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import count
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.scenario import Scenario, find_map
from launcher.describe.starter.storey_files import has_storeys
from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.editing import first_draft, scenario_beside, with_team_of
from launcher.editor.reading import read_draft
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, StoreyDraft, StoreyPose
from planning.building_limits import MOST_STOREYS, STOREY_HEIGHT_M
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.map_files.storeys.stacking import unstack
from planning.space import Space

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
    opened = _open_scenario(named) if has_storeys(Path(named.file)) else spread_storeys(first_draft(named))
    if adds and present is not None:
        return _add_storey(present, opened)
    if isinstance(opened, BuildingDraft) or not isinstance(present, BuildingDraft):
        return opened
    old = present.storey.plan
    plan = replace(
        _without_positions(opened),
        robot=old.robot,
        count=old.count,
        heeds=old.heeds,
        radio=old.radio,
        climbs=old.climbs,
        north_deg=old.north_deg,
    )
    return present.with_storey(replace(present.storey, plan=plan, pose=StoreyPose(), pin=None))


def spread_storeys(plan: PlanDraft) -> AnyDraft:
    """Return the draft of a building if the plan's file describes a building. Otherwise return the plan itself."""
    floor = read_draft(plan).floor
    file = Path(plan.file)
    if not isinstance(floor, BuildingFloor):
        return plan
    plans = [replace(_without_positions(plan), storey=number, levels=()) for number in range(len(floor.drawn))]
    if plan.level or plan.options or scenario_beside(file) is None:
        return _take_building(file, plans, floor, None)
    scenario, ground = read_with_map(file.with_suffix(".toml"))  # the scenario may add stairs
    return _take_building(file, plans, ground.environment, scenario)


def _open_scenario(named: PlanDraft) -> BuildingDraft:
    file = Path(named.file)
    scenario, ground = read_with_map(file)
    maps = (find_map(table.map, file.parent) for table in scenario.storeys.values())
    first, *others = (_without_positions(first_draft(PlanDraft(file=str(one)))) for one in maps)
    first = replace(
        first, robot=named.robot, count=named.count, radio=named.radio, climbs=named.climbs, north_deg=named.north_deg
    )
    return _take_building(file, [first, *others], ground.environment, scenario)


def _take_building(
    file: Path, plans: Sequence[PlanDraft], floor: Environment, scenario: Scenario | None
) -> BuildingDraft:
    assert isinstance(floor, BuildingFloor)
    drawn = unstack(floor)
    building = floor.building
    plans = list(plans)
    if scenario is not None:
        plans[0] = _without_positions(with_team_of(plans[0], scenario))
        base = scenario.base.position
        start = scenario.agent.start
        own = building.storey_of(base)
        beside = building.in_frame(start) if Space.of(building).are_on_storey(start, own) else None
        placed = None if scenario.base.is_suggested else building.in_frame(base)
        plans[own] = replace(plans[own], base=placed, start=beside)
    storeys = tuple(
        StoreyDraft(name=one.name, elevation_m=one.elevation_m, plan=plan)
        for one, plan in zip(drawn.storeys, plans, strict=True)
    )
    return BuildingDraft(name=_name_after(file), storeys=storeys, stairs=drawn.stairs, lifts=drawn.lifts)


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
    added = StoreyDraft(name=name, elevation_m=elevation_m, plan=_without_positions(plan))
    return replace(present, storeys=(*storeys, added), shown=len(storeys))


def _without_positions(plan: PlanDraft) -> PlanDraft:
    """Return a plan without the positions that came from a scenario beside its file."""
    return replace(plan, base=None, start=None)


def _name_after(file: Path) -> str:
    return file.stem.removesuffix(".building")
