"""Completes the user's choices of base station, start and robots with suggestions, and judges the result."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from launcher.describe.scenario_file.ground import Ground, check_corners
from launcher.describe.scenario_file.scenario import ScenarioFault, parse_scenario
from launcher.describe.scenario_file.starts import checked_starts
from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.first_scenario import place_team
from launcher.describe.starter.in_the_way import describe_obstruction
from launcher.describe.starter.kinds import FIELD_COUNT, GENERIC, KINDS, WALKING_M_S, OfferedKind
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.places import NoRoom, choose_places, describe_doors, judge_base, judge_start
from launcher.describe.starter.radios import RADIOS, OfferedRadio
from launcher.describe.starter.scenario_text import write_scenario
from launcher.editor.draft import PlanDraft
from launcher.editor.messages import DraftTeam
from planning.environment import Environment
from protocol.messages import Point

_NAME: Final = "plan"
"""A placeholder for the names of the files, which are not written yet."""


def kind_of(draft: PlanDraft) -> OfferedKind:
    """The kind of the draft's robots."""
    return KINDS[draft.robot] if draft.robot else GENERIC


def complete_team(draft: PlanDraft, floor: Environment) -> DraftTeam:
    """The team of a draft on its floor."""
    kind = kind_of(draft)
    team = _complete(floor, kind, RADIOS[draft.radio or "sight"], draft.count, draft.base, draft.start)
    return replace(team, heeds=draft.heeds or kind.is_slow, is_slow=kind.is_slow, north_deg=draft.north_deg)


@lru_cache(maxsize=8)
def _complete(
    floor: Environment,
    kind: OfferedKind,
    radio: OfferedRadio,
    count: int | None,
    base: Point | None,
    start: Point | None,
) -> DraftTeam:
    fault = ""
    warnings = list[str]()
    rough = None

    try:
        check_corners("", floor)
        if base is None:
            (base, suggested), _ = place_team(_NAME, floor, kind.clear_radius_m, count)
            start = start or suggested
        if fault := judge_base(floor, base, kind, 1):
            raise NoRoom(fault)
        rough = _count_roughly(floor, kind, radio, base)
        count = rough if count is None else count
        if fault := judge_base(floor, base, kind, count):
            raise NoRoom(fault)
        start = start or choose_places(floor, kind.clear_radius_m, count or rough, base).start
        fault = judge_start(floor, start)
        fault = fault or judge_together(_as_scenario(floor, kind, radio, base, start, count))
        warnings += describe_doors(floor, base, kind), describe_obstruction(floor, base)
    except (NoRoom, ScenarioFault) as problem:
        fault = str(problem).removeprefix(f"{_NAME}: ")

    team = offer_team(kind, radio, FIELD_COUNT if count is None else count, fault=fault, warnings=warnings)
    return replace(team, rough_count=rough, base=base, start=start)


def offer_team(
    kind: OfferedKind, radio: OfferedRadio, count: int, *, fault: str, warnings: Sequence[str] = ()
) -> DraftTeam:
    """Return a team that has no positions yet, with the lists of robots and radios from which the user chooses."""
    slow = ""
    if kind.is_slow:
        slow = f"These robots cannot keep up with {WALKING_M_S:g} m/s, so the person will often be told to wait."
    return DraftTeam(
        kinds=[(name, one.label) for name, one in KINDS.items()],
        robot=kind.name,
        radios=[(name, one.label) for name, one in RADIOS.items()],
        radio=radio.name,
        count=count,
        base=None,
        start=None,
        fault=fault,
        warnings=tuple(filter(None, (*warnings, slow))),
    )


@lru_cache(maxsize=8)
def _count_roughly(floor: Environment, kind: OfferedKind, radio: OfferedRadio, base: Point) -> int:
    """The rough number of robots. Raises NoRoom or ScenarioFault."""
    start = choose_places(floor, kind.clear_radius_m, 1, base).start
    return ChainReach(_as_scenario(floor, kind, radio, base, start, 1)).count_roughly()


def judge_together(opened: OpenedScenario) -> str:
    """Say why the positions of base station and person, each valid alone, do not fit together; empty if they fit."""
    try:
        checked_starts(opened.scenario, opened.ground, None)
    except ScenarioFault:
        return "The person leaves the robots no room to start. Move the person, or the base station."
    return ""


def _as_scenario(
    floor: Environment, kind: OfferedKind, radio: OfferedRadio, base: Point, start: Point, count: int
) -> OpenedScenario:
    file = Path(_NAME)
    scenario = parse_scenario(write_scenario(_NAME, base, start, kind, count, radio=radio), file)
    return OpenedScenario(file, scenario, Ground(file, floor))
