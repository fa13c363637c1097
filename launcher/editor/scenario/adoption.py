"""Gives a draft the user's scenario: when it is opened, and when its file has changed."""

from __future__ import annotations

from pathlib import Path

from msgspec.structs import replace

from launcher.describe.starter.kinds import GENERIC, KINDS
from launcher.editor.draft import EditRefused, PlanDraft, ScenarioCopy
from launcher.editor.messages import ChooseRobots, SetNorth
from launcher.editor.scenario.building_keys import point_to_maps, rename_storey, state_floor
from launcher.editor.scenario.outside_changes import repeat_changes
from launcher.editor.scenario.positions import list_positions, spell_position
from launcher.editor.scenario.proposal import ConsentNeeded, compare_lines
from launcher.editor.scenario.scenario_edits import edit_with_scenario, place, with_scenario
from launcher.editor.scenario.scenario_reading import find_fault, parse_copy, text_of, with_text
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, StoreyPose, plans_of, scenario_of, showing
from protocol.messages import Point


def with_options(draft: AnyDraft, options: PlanDraft) -> AnyDraft:
    """Set the keys that the command line has chosen. If other lines go, the first save asks about them."""
    copy = scenario_of(draft)
    if copy is None or find_fault(copy):
        return draft
    draft = _choose(draft, options, heeds=None, climbs=options.climbs or None)
    return draft if options.north_deg is None else _edit_unasked(draft, SetNorth(north_deg=options.north_deg))


def migrate_draft(draft: AnyDraft, copy: ScenarioCopy) -> AnyDraft:
    """Move the choices of a draft of version 0.11 into its scenario. If lines go, the first save asks about them."""
    choices = plans_of(draft)[0]
    text = text_of(copy)
    storeys = draft.storeys if isinstance(draft, BuildingDraft) else ()
    old_names = [*parse_copy(copy).storeys]
    new_names = [storey.name for storey in storeys]
    for old, new in zip(old_names, new_names, strict=False):
        if len(new_names) >= len(old_names) and old not in new_names and new not in old_names:
            text = rename_storey(text, old, new)
    name = Path(copy.file).stem
    text = point_to_maps(state_floor(text, draft, name), draft, name, is_copy=True)
    if fault := find_fault(with_text(copy, text)):
        raise EditRefused(fault)
    unasked, _ = compare_lines(text_of(copy), text)
    migrated = with_scenario(showing(draft, 0), replace(with_text(copy, text), unasked=unasked))

    stated: dict[str, Point] = {position.kind: position.point for position in reversed(list_positions(text))}
    frames = [(storey.plan, storey.pose, storey.name) for storey in storeys] or [(choices, StoreyPose(), "")]
    for plan, pose, storey in frames:
        for who, point in (("base", plan.base), ("start", plan.start)):
            if point and spell_position(pose.to_building(point)) != spell_position(stated[who]):
                migrated = place(migrated, who, pose.to_building(point), storey or None)

    heeds = choices.heeds or (None if KINDS[choices.robot or GENERIC.name].is_slow else False)
    migrated = _choose(migrated, choices, heeds=heeds, climbs=choices.climbs if storeys else None)
    migrated = _edit_unasked(migrated, SetNorth(north_deg=choices.north_deg))
    return showing(migrated, draft.shown if isinstance(draft, BuildingDraft) else 0)


def follow_file(draft: AnyDraft, edited: ScenarioCopy, known: ScenarioCopy, outside: ScenarioCopy) -> AnyDraft:
    """Return a draft with the scenario as its file has it now, and with the unsaved changes of the page.

    Args:
        draft: the draft.
        edited: the scenario that the draft would have saved.
        known: what the editor has last read from the file, or written to it.
        outside: what the file holds now. It is a valid scenario.

    Raises:
        EditRefused: the changes of the page do not fit those of the file.
    """
    if edited.content == known.content:
        return with_scenario(draft, outside)
    repeated = with_text(outside, repeat_changes(text_of(known), text_of(edited), text_of(outside)))
    if fault := find_fault(repeated):
        raise EditRefused(f"The changes of this page do not fit those of the file. {fault}")
    return with_scenario(draft, replace(repeated, unasked=edited.unasked))


def _choose(draft: AnyDraft, choices: PlanDraft, *, heeds: bool | None, climbs: bool | None) -> AnyDraft:
    for edit in (
        ChooseRobots(robot=choices.robot),
        ChooseRobots(radio=choices.radio),
        ChooseRobots(climbs=climbs),
        ChooseRobots(count=choices.count),
        ChooseRobots(heeds=heeds),
    ):
        draft = _edit_unasked(draft, edit)
    return draft


def _edit_unasked(draft: AnyDraft, edit: ChooseRobots | SetNorth) -> AnyDraft:
    """Apply an edit, and note the other lines that it changes."""
    try:
        return edit_with_scenario(draft, edit, "unasked")
    except ConsentNeeded as needed:
        edited = edit_with_scenario(draft, edit, "change")
        copy = scenario_of(edited)
        assert copy is not None
        return with_scenario(edited, replace(copy, unasked=(*copy.unasked, *needed.question.old)))
