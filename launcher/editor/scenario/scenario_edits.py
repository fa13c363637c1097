"""Makes the next draft from an edit, if the draft holds the user's scenario."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from pathlib import Path

from msgspec.structs import replace

from launcher.describe.scenario_file.ground import Ground
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.describe.starter import storey_starts
from launcher.describe.starter.kinds import KINDS
from launcher.describe.starter.places import judge_base, judge_start
from launcher.describe.starter.radios import RADIOS
from launcher.describe.starter.storey_chains import StoreyChains
from launcher.describe.starter.storey_ways import storey_around
from launcher.editor.draft import EditRefused, ScenarioCopy
from launcher.editor.messages import (
    AddStroke,
    ChooseRobots,
    Consent,
    DraftEdit,
    LayStorey,
    NameRoom,
    NameStorey,
    PlaceSomebody,
    RemoveStorey,
    SetNorth,
    SetScale,
    SettleDoubts,
    StoreyEdit,
    TakeAnswer,
)
from launcher.editor.reading import read_draft
from launcher.editor.scenario import team_keys
from launcher.editor.scenario.building_keys import leave_storey, read_building, rename_storey, state_floor
from launcher.editor.scenario.positions import list_positions, move_positions, person_paths, spell_position
from launcher.editor.scenario.proposal import Proposal, loses_comment
from launcher.editor.scenario.scenario_reading import find_fault, parse_copy, parse_text, text_of
from launcher.editor.scenario.scenario_view import stated_kind
from launcher.editor.scenario.toml_text import TomlText
from launcher.editor.scenario.zone_keys import follow_rooms, list_zones, move_zones, stated_storey
from launcher.editor.storeys.building_draft import (
    AnyDraft,
    BuildingDraft,
    StoreyPose,
    holding,
    plans_of,
    scenario_of,
    shown_plan,
    turn_north,
    with_plans,
)
from launcher.editor.storeys.building_edits import edit_any
from launcher.editor.storeys.laying import whole_floor
from planning.space import Space
from protocol.messages import Point


def with_scenario(draft: AnyDraft, copy: ScenarioCopy) -> AnyDraft:
    """Return a draft that holds a scenario, and has that scenario's base station, elevations, stairs and lifts.

    Raises:
        EditRefused: the scenario is for other storeys than the draft's.
    """
    draft = holding(draft, copy)
    if find_fault(copy):
        return draft
    scenario = parse_copy(copy)
    base = list_positions(text_of(copy))[0]
    plans = plans_of(draft)

    names = [storey.name for storey in draft.storeys] if isinstance(draft, BuildingDraft) else []
    has_one_map = not scenario.storeys and plans[0].storey is not None
    if [*scenario.storeys] != names and not has_one_map:
        raise EditRefused(f"{Path(copy.file).name} has other storeys than this page. Open it again.")
    if not isinstance(draft, BuildingDraft):
        return replace(draft, base=base.point)

    number = names.index(base.storey or names[0])
    plans[number] = replace(plans[number], base=draft.storeys[number].pose.to_plan(base.point))
    return with_plans(draft if has_one_map else read_building(draft, scenario), plans)


def edit_with_scenario(draft: AnyDraft, edit: DraftEdit | StoreyEdit, consent: Consent) -> AnyDraft:
    """The draft after an edit.

    Raises:
        EditRefused: the edit makes no sense here, or the scenario could not be read afterwards.
        ConsentNeeded: the edit concerns further lines, and ``consent`` does not cover them.
    """
    if isinstance(edit, ChooseRobots):
        return _choose_robots(draft, edit, consent)
    if isinstance(edit, SetNorth):
        north_deg = edit.north_deg
        if isinstance(draft, BuildingDraft):
            north_deg = turn_north(north_deg, draft.storey.pose.angle_rad)
        return _apply(draft, lambda text, scenario: team_keys.set_north(text, scenario, north_deg), consent)
    if isinstance(edit, PlaceSomebody):
        storey = draft.storey if isinstance(draft, BuildingDraft) else None
        point = storey.pose.to_building(edit.position) if storey else edit.position
        return _judged(place(draft, edit.who, point, storey.name if storey else None), edit.who)
    if isinstance(edit, TakeAnswer):
        name = list_positions(_read(draft)[1])[0].storey
        placed = _judged(place(place(draft, "base", edit.base, name), "start", edit.start, name), "base")
        return _choose_robots(placed, ChooseRobots(count=edit.count), consent)

    edited = edit_any(draft, edit)
    if isinstance(edit, SetScale | LayStorey):
        return _follow_plan(draft, edited, consent)
    if isinstance(edit, NameRoom | AddStroke | SettleDoubts):
        edited = _follow_rooms(draft, edited, consent)
    return follow_building(draft, edited, consent, edit)


def place(draft: AnyDraft, who: str, point: Point, storey: str | None) -> AnyDraft:
    """Set the position of the ``base``, or else the first person's start; metres, building's frame."""

    def propose(text: TomlText, _: Scenario) -> Proposal:
        path = ("base", "position") if who == "base" else (*person_paths(text)[0], "start")
        is_implied = isinstance(draft, BuildingDraft) and storey == draft.storeys[0].name and len(text.get(path)) == 2
        chosen = text.set(path, spell_position(point, None if is_implied else storey))
        return Proposal(chosen, chosen)

    return _apply(draft, propose, "unasked")


def follow_building(
    before: AnyDraft, after: AnyDraft, consent: Consent, edit: DraftEdit | StoreyEdit | None = None
) -> AnyDraft:
    """Let the scenario follow a change of storeys, stairs or lifts. Raises as :func:`edit_with_scenario`."""
    if scenario_of(after) is None or _describe_building(before) == _describe_building(after):
        return after

    def propose(text: TomlText, _: Scenario) -> Proposal:
        if isinstance(edit, NameStorey) and isinstance(before, BuildingDraft) and isinstance(after, BuildingDraft):
            text = rename_storey(text, before.storey.name, after.storey.name)
        remaining = text
        if isinstance(edit, RemoveStorey) and isinstance(before, BuildingDraft):
            remaining = leave_storey(text, before.storey.name)
        fitted = state_floor(remaining, after, Path(_read(before)[0].file).stem)

        if isinstance(edit, RemoveStorey):
            reason = "These lines concern the storey that is removed."
        elif text.get(("map",)) is not None:
            reason = "Each storey of a building names its own map."
        elif loses_comment(text, fitted):
            reason = "These lines have comments."
        else:
            return Proposal(fitted, fitted)
        return Proposal(text, fitted, reason, may_keep=False)

    return _apply(after, propose, consent)


def _describe_building(draft: AnyDraft) -> object:
    if not isinstance(draft, BuildingDraft):
        return None
    return [(storey.name, storey.elevation_m) for storey in draft.storeys], draft.stairs, draft.lifts


def _follow_plan(before: AnyDraft, after: AnyDraft, consent: Consent) -> AnyDraft:
    """Offer to keep positions and zones at their places on a plan that has been scaled, shifted or turned."""
    old_bounds, new_bounds = (read_draft(shown_plan(draft)).bounds for draft in (before, after))
    factor = new_bounds[2] / old_bounds[2] if old_bounds and new_bounds and old_bounds != new_bounds else 1.0
    old, new = (draft.storey.pose if isinstance(draft, BuildingDraft) else StoreyPose() for draft in (before, after))
    names: tuple[str | None, ...] = (None,)
    if isinstance(before, BuildingDraft):
        names = (before.storey.name,) if before.shown else (before.storey.name, None)

    def move(point: Point) -> Point:
        x, y = old.to_plan(point)
        return new.to_building((factor * x, factor * y))

    def propose(text: TomlText, _: Scenario) -> Proposal:
        reason = "These positions can keep their places on the plan, or their coordinates."
        if any(table.get("mask") and stated_storey(table) in names for _, table in list_zones(text)):
            reason += " A zone's mask keeps its coordinates, so adapt the origin and the resolution in its file."
        return Proposal(text, move_zones(move_positions(text, names, move), names, move), reason)

    return _apply(after, propose, consent)


def _follow_rooms(before: AnyDraft, after: AnyDraft, consent: Consent) -> AnyDraft:
    """Offer to keep the zones on their rooms. Any correction of a floor may give its numbered rooms other numbers."""
    copy = scenario_of(after)
    if copy is None or find_fault(copy) or not any(zone.room for zone in parse_copy(copy).zones):
        return after
    try:
        floors = whole_floor(before), whole_floor(after)
    except EditRefused:  # without a floor, the scenario cannot be saved either
        return after

    reason = "A zone names a room whose name changes. The zone can stay on that room, or keep its keys."
    return _apply(after, lambda text, _: Proposal(text, follow_rooms(text, *floors), reason), consent)


def _choose_robots(draft: AnyDraft, edit: ChooseRobots, consent: Consent) -> AnyDraft:
    """Apply each choice of an edit. A control of the page makes only one choice at a time."""
    robot, count, heeds, radio, climbs = edit.robot, edit.count, edit.heeds, edit.radio, edit.climbs
    if robot not in (None, *KINDS):
        raise EditRefused(f"There is no such kind of robot. Choose one of {', '.join(KINDS)}.")

    def choose_count(text: TomlText, scenario: Scenario) -> Proposal:
        proposal = team_keys.choose_count(text, scenario, count or 0)
        return _share_storeys(draft, proposal) if proposal.fitted != text else proposal

    def choose_climbing(text: TomlText, scenario: Scenario) -> Proposal:
        proposal = team_keys.choose_climbing(text, scenario, climbs=bool(climbs))
        return _share_storeys(draft, proposal) if proposal.fitted != text else proposal

    if robot is not None:
        draft = _apply(draft, lambda text, scenario: team_keys.choose_kind(text, scenario, KINDS[robot]), consent)
    if radio is not None:
        draft = _apply(draft, lambda text, scenario: team_keys.choose_radio(text, scenario, RADIOS[radio]), consent)
    if climbs is not None:
        draft = _apply(draft, choose_climbing, consent)
    if count is not None:
        draft = _apply(draft, choose_count, consent)
    if heeds is not None:
        draft = _apply(draft, lambda text, _: team_keys.choose_heeding(text, heeds=heeds), consent)
    return draft


def _share_storeys(draft: AnyDraft, proposal: Proposal) -> Proposal:
    """Add starts on all storeys to a proposal that would leave all wheeled robots at the base station."""
    if not isinstance(draft, BuildingDraft) or proposal.fitted.get(("robots", "starts")):
        return proposal
    file = _read(draft)[0].file
    with contextlib.suppress(ValueError):  # without a sound building, there is nothing to suggest
        floor = whole_floor(draft)
        scenario = parse_text(proposal.fitted, file)
        shared = storey_starts.with_starts(scenario, Ground(Path(file), floor), StoreyChains(scenario, floor).wanted)
        space = Space.of(floor.building)
        if starts := [
            spell_position(space.in_frame(start), space.name_storey(start)) for start in shared.robots.starts
        ]:
            reason = "A robot on wheels serves only the storey on which it starts. Sightline suggests these starts."
            return Proposal(proposal.chosen, team_keys.with_starts(proposal.fitted, starts), reason)
    return proposal


def _judged(draft: AnyDraft, who: str) -> AnyDraft:
    """Return a draft unless its base station, or else its person, stands in a wall or too near to one."""
    copy = _read(draft)[0]
    scenario = parse_copy(copy)
    position = scenario.base.position if who == "base" else scenario.agent.start
    floor = storey_around(whole_floor(draft), position)
    if fault := judge_base(floor, position, stated_kind(copy), 0) if who == "base" else judge_start(floor, position):
        raise EditRefused(fault)
    return draft


def _apply(draft: AnyDraft, propose: Callable[[TomlText, Scenario], Proposal], consent: Consent) -> AnyDraft:
    copy, text = _read(draft)
    decided = propose(text, parse_copy(copy)).decide(copy, consent)
    if fault := find_fault(decided):
        raise EditRefused(f"Nothing was changed, because the scenario would be invalid. {fault}")
    return with_scenario(draft, decided)


def _read(draft: AnyDraft) -> tuple[ScenarioCopy, TomlText]:
    copy = scenario_of(draft)
    assert copy is not None
    try:
        parse_copy(copy)
    except ScenarioFault:
        raise EditRefused(f"Correct the scenario first. {find_fault(copy)}") from None
    return copy, text_of(copy)
