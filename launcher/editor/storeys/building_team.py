"""Completes the user's choices of a building's team with suggestions, and judges the result."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from launcher.describe.scenario_file.ground import Ground, check_corners
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.first_scenario import draft_scenario, place_team
from launcher.describe.starter.in_the_way import describe_obstruction
from launcher.describe.starter.kinds import FIELD_COUNT, OfferedKind
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.places import NoRoom, describe_doors, judge_base, judge_start
from launcher.describe.starter.radios import RADIOS, OfferedRadio
from launcher.describe.starter.storey_starts import count_starts, describe_shares, with_starts
from launcher.describe.starter.storey_ways import storey_around
from launcher.describe.starter.storeys_left_out import describe_left_out
from launcher.editor.draft import EditRefused
from launcher.editor.messages import DraftTeam
from launcher.editor.storeys.building_draft import BuildingDraft
from launcher.editor.storeys.laying import stack_draft
from launcher.editor.team_choice import judge_together, kind_of, offer_team
from launcher.simulate.sizing.rough_answer import answer_roughly
from planning.environment.building_floor import BuildingFloor
from protocol.messages import Point

_FILE: Final = Path("building")
"""A placeholder for the names of the files, which are not written yet."""

_LEAST_REACHED_SHARE: Final = 0.9
"""The page warns of a storey if chains reach less than this share of its floor."""


@dataclass(frozen=True)
class BuildingTeam:
    """The team of a building. Positions are in metres, in the plane."""

    team: DraftTeam
    storey: int | None = None
    """The number of the base station's storey; None if the base station has no position."""
    scenario: Scenario | None = None
    """The scenario, with the starts of the robots on wheels; None if the team has a fault."""


def choose_team(draft: BuildingDraft) -> BuildingTeam:
    """The team of a draft."""
    choices = draft.storeys[0].plan
    kind = kind_in(draft)
    radio = RADIOS[choices.radio or "sight"]
    try:
        floor = stack_draft(draft)
    except EditRefused as problem:
        found = BuildingTeam(offer_team(kind, radio, choices.count or FIELD_COUNT, fault=str(problem)))
    else:
        base = start = None
        for number, storey in enumerate(draft.storeys):
            own_base, own_start = (
                point and floor.building.place(_in_millimetres(storey.pose.to_building(point)), number)
                for point in (storey.plan.base, storey.plan.start)
            )
            base, start = base or own_base, start or own_start
        found = _choose(floor, kind, radio, choices.count, base, start)
    team = replace(found.team, heeds=choices.heeds or kind.is_slow, is_slow=kind.is_slow, climbs=choices.climbs)
    return BuildingTeam(team, found.storey, found.scenario)


def kind_in(draft: BuildingDraft) -> OfferedKind:
    """The kind of the draft's robots, which may climb."""
    choices = draft.storeys[0].plan
    return kind_of(choices).climbing if choices.climbs else kind_of(choices)


def _in_millimetres(point: Point) -> Point:
    return round(point[0], 3), round(point[1], 3)


@lru_cache(maxsize=8)
def _choose(
    floor: BuildingFloor,
    kind: OfferedKind,
    radio: OfferedRadio,
    count: int | None,
    base: Point | None,
    start: Point | None,
) -> BuildingTeam:
    fault = ""
    warnings = list[str]()
    rough = None
    scenario = None
    shares = ""
    ground = Ground(_FILE, floor)
    building = floor.building

    try:
        for layer in floor.layers:
            check_corners("", layer)
        own = storey_around(floor, base or start)
        gathered = count if kind.climbs else None
        if fault := (base and judge_base(own, base, kind, 1)) or (start and judge_start(own, start)) or "":
            raise NoRoom(fault)
        (base, suggested), _ = place_team(str(_FILE), floor, kind.clear_radius_m, gathered, base=base, near=start)
        start = start or suggested

        reach = _find_reach(floor, kind, radio, base, suggested)
        assert reach.chains is not None
        answer = answer_roughly(reach)
        rough = answer.robots
        count = rough if count is None else count
        warnings += describe_doors(own, base, kind), describe_obstruction(floor, base)
        warnings += [
            f"Chains of these robots reach {int(100.0 * one.reached)} % of the storey “{one.name}”."
            if one.toured
            else f"No stairs lead to the storey “{one.name}”, so nobody goes there."
            for one in answer.storeys or ()
            if one.reached < _LEAST_REACHED_SHARE
        ]

        drafted = draft_scenario(ground, base, start, kind, radio, count)
        drafted = with_starts(drafted, ground, reach.chains.wanted)
        around_base = count if kind.climbs else 0
        if fault := judge_base(own, base, kind, around_base):
            raise NoRoom(fault)
        if fault := judge_together(OpenedScenario(_FILE, drafted, ground)):
            raise NoRoom(fault)
        scenario = drafted
        starts = drafted.robots.starts
        shares = describe_shares(count_starts(building, starts)) if starts else ""
        warnings.append(describe_left_out(drafted, ground, reach.chains) if count else "")
    except (NoRoom, ScenarioFault) as problem:
        fault = str(problem).removeprefix(f"{_FILE}: ")

    team = offer_team(kind, radio, FIELD_COUNT if count is None else count, fault=fault, warnings=warnings)
    team = replace(team, rough_count=rough, base=base, start=start, shares=shares)
    return BuildingTeam(team, None if base is None else building.storey_of(base), scenario)


@lru_cache(maxsize=2)
def _find_reach(floor: BuildingFloor, kind: OfferedKind, radio: OfferedRadio, base: Point, start: Point) -> ChainReach:
    ground = Ground(_FILE, floor)
    return ChainReach(OpenedScenario(_FILE, draft_scenario(ground, base, start, kind, radio), ground))
