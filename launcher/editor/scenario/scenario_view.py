"""Describes the user's scenario for the page. Every value is read from the scenario's text."""

from __future__ import annotations

import contextlib
from functools import lru_cache
from pathlib import Path

from msgspec.structs import replace

from launcher.describe.scenario_file.ground import Ground, fit_to_map
from launcher.describe.scenario_file.robot_tables import is_outpaced
from launcher.describe.scenario_file.scenario import Scenario
from launcher.describe.scenario_file.zone_shapes import lay_zones
from launcher.describe.starter.chain_reach import ChainReach
from launcher.describe.starter.in_the_way import describe_obstruction
from launcher.describe.starter.kinds import GENERIC, KINDS, OfferedKind
from launcher.describe.starter.opened_scenario import OpenedScenario
from launcher.describe.starter.places import describe_doors
from launcher.describe.starter.radios import RADIOS, name_radio
from launcher.describe.starter.storey_starts import count_starts, describe_shares
from launcher.describe.starter.storey_ways import storey_around
from launcher.editor.draft import EditRefused, ScenarioCopy
from launcher.editor.messages import DraftTeam, DraftView, MarkView, ScenarioView
from launcher.editor.scenario.positions import StatedPosition, list_positions
from launcher.editor.scenario.scenario_check import find_refusal
from launcher.editor.scenario.scenario_reading import find_fault, parse_copy, text_of
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, turn_north
from launcher.editor.storeys.laying import whole_floor
from launcher.editor.team_choice import offer_team
from planning.environment import Environment
from planning.world.shown_zone import ShownZone, show_zones
from protocol.messages import Point


def view_scenario(view: DraftView, draft: AnyDraft, copy: ScenarioCopy, *, with_team: bool) -> DraftView:
    """Add a draft's scenario to the view of its floor. The team is included if ``with_team`` is set."""
    name = Path(copy.file).name
    if fault := find_fault(copy):
        return replace(view, scenario=ScenarioView(file=name, is_readable=False, fault=fault))

    floor = None
    with contextlib.suppress(EditRefused):  # the view of the floor says why there is none
        floor = whole_floor(draft)
    fault = find_refusal(copy, floor, with_chains=with_team) if floor else ""

    base, start, *others = (position for position in list_positions(text_of(copy)) if position.kind != "suggestion")
    marks = [
        MarkView(kind=position.kind, label=position.label, position=point)
        for position in (base, start, *others)
        if (point := _on_shown_plan(draft, position))
    ]
    zones = _view_zones(copy, floor, draft.shown if isinstance(draft, BuildingDraft) else 0) if floor else []
    view = replace(view, scenario=ScenarioView(file=name, fault=fault, marks=marks, zones=zones))
    if not with_team:
        return view

    team = replace(_read_team(copy, floor), base=_on_shown_plan(draft, base), start=_on_shown_plan(draft, start))
    if isinstance(draft, BuildingDraft):
        base_storey, start_storey = (position.storey or draft.storeys[0].name for position in (base, start))
        north_deg = turn_north(team.north_deg, -draft.storey.pose.angle_rad)
        team = replace(team, north_deg=north_deg, storey=base_storey if base_storey == start_storey else "")
    return replace(view, team=team)


def stated_kind(copy: ScenarioCopy) -> OfferedKind:
    """The kind of a valid scenario's robots, with the size and the speed that the scenario states."""
    robots = parse_copy(copy).robots
    offered = KINDS[robots.profile or GENERIC.name]
    stated = text_of(copy).get(("robots",)) or {}
    shared = {key: value for key, value in stated.items() if key != "starts" and not isinstance(value, dict)}
    outline = {"footprint": robots.footprint, "radius_m": robots.radius_m} if "footprint" in shared else {}
    return OfferedKind(offered.name, offered.model, shared | outline)


@lru_cache(maxsize=8)
def _view_zones(copy: ScenarioCopy, floor: Environment, storey: int) -> list[ShownZone]:
    """The zones of a valid scenario on one storey, in the building's frame; none if a zone does not fit the floor."""
    try:
        zones = lay_zones(Path(copy.file), parse_copy(copy).zones, floor)
    except ValueError:  # the scenario's view has the refusal
        return []

    layer = floor.layers[storey]
    in_frame = floor.space.in_frame
    return [
        replace(
            zone,
            outline=tuple(map(in_frame, zone.outline)),
            holes=tuple(tuple(map(in_frame, hole)) for hole in zone.holes),
            middle=in_frame(zone.middle),
        )
        for zone in show_zones(zones, (layer.unwalled or layer).polygon)
    ]


def _on_shown_plan(draft: AnyDraft, position: StatedPosition) -> Point | None:
    if not isinstance(draft, BuildingDraft):
        return position.point
    is_shown = (position.storey or draft.storeys[0].name) == draft.storey.name
    return draft.storey.pose.to_plan(position.point) if is_shown else None


@lru_cache(maxsize=8)
def _read_team(copy: ScenarioCopy, floor: Environment | None) -> DraftTeam:
    """The team of a valid scenario, without its positions."""
    scenario = parse_copy(copy)
    robots = scenario.robots
    base = scenario.base.position
    kind = stated_kind(copy)
    radio = RADIOS[name_radio(scenario.radio)]

    rough = None
    shares = ""
    warnings = [_describe_pace(scenario)]
    if floor is not None:
        with contextlib.suppress(ValueError):  # the scenario's view has the refusal
            ground = Ground(Path(copy.file), floor)
            rough = ChainReach(OpenedScenario(ground.file, fit_to_map(scenario, ground), ground)).count_roughly()
            warnings += describe_doors(storey_around(floor, base), base, kind), describe_obstruction(floor, base)
        if floor.building is not None and robots.number and (robots.starts or not robots.climbs):
            shares = describe_shares(count_starts(floor.building, robots.starts or (base,) * robots.number))

    team = offer_team(kind, radio, robots.number, fault="")
    radios = dict(team.radios)
    if scenario.radio.links == "radio":
        stated = f"{scenario.radio.frequency_ghz:g} GHz, and {scenario.radio.wall_db:g} dB in each wall"
        radios[radio.name] = f"{radio.label.partition(': ')[0]}: {stated}"
    return replace(
        team,
        kinds=[(name, kind.label if name == kind.name else label) for name, label in team.kinds],
        radios=list(radios.items()),
        heeds=scenario.agent.heeds,
        climbs=bool(robots.climbs),
        north_deg=scenario.north_deg,
        rough_count=rough,
        shares=shares,
        warnings=tuple(filter(None, warnings)),
    )


def _describe_pace(scenario: Scenario) -> str:
    person = scenario.agent
    if not (scenario.robot_count and is_outpaced(scenario.robots.speed_m_s, person.speed_m_s)):
        return ""
    return f"These robots cannot keep up with {person.speed_m_s:g} m/s, so the person will often be told to wait."
