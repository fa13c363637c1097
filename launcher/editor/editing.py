"""Makes the first draft of a plan, and the next draft from an edit."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from launcher.describe.starter.kinds import KINDS
from launcher.describe.starter.places import judge_start
from launcher.editor.doubts import rule_on
from launcher.editor.draft import EditRefused, PlanDraft, Stroke, rescaled
from launcher.editor.messages import (
    AddStroke,
    ChooseReading,
    DraftEdit,
    NameRoom,
    PlaceSomebody,
    SetNorth,
    SetScale,
    SettleDoubts,
    TakeAnswer,
)
from launcher.editor.reading import SCALE_KEYS, read_draft, scale_key
from launcher.editor.rooms import name_rooms
from launcher.editor.strokes import THICKEST_M
from launcher.editor.survey import FloorSurvey, draw_space, survey_draft
from launcher.editor.team_choice import complete_team
from planning.environment import Environment
from planning.environment.named_rooms import MOST_ROOMS, plain_name, room_at
from planning.map_files.text_file import is_plan, split_level

MOST_STROKES: Final = 1000


def first_draft(named: PlanDraft) -> PlanDraft:
    """Split the options behind ``#`` from the name of a plan."""
    file, chosen = split_level(Path(named.file))
    if is_plan(file):
        entries = (entry.partition("=") for entry in (chosen or "").split(",") if entry)
        options = {key.strip().lower() if sign else "": value.strip() if sign else key for key, sign, value in entries}
        draft = replace(named, file=str(file), level=options.pop("page", "1"), options=tuple(options.items()))
    else:
        draft = replace(named, file=str(file), options=(("", chosen),) if chosen else ())
    return replace(draft, levels=read_draft(draft).levels)


def edit_draft(draft: PlanDraft, edit: DraftEdit) -> PlanDraft:
    """The draft after an edit.

    Raises:
        EditRefused: the edit makes no sense on this floor.
    """
    if isinstance(edit, ChooseReading):
        return _read_anew(draft, edit)
    if isinstance(edit, SetScale):
        return _set_scale(draft, edit)
    if isinstance(edit, AddStroke):
        return _add_stroke(draft, edit.stroke)
    if isinstance(edit, SettleDoubts):
        return _settle(draft, edit)
    if isinstance(edit, NameRoom):
        return _name_room(draft, edit)
    if isinstance(edit, PlaceSomebody):
        return _place(draft, edit)
    if isinstance(edit, SetNorth):
        return replace(draft, north_deg=edit.north_deg)
    if isinstance(edit, TakeAnswer):
        taken = replace(draft, count=edit.count, base=edit.base, start=edit.start)
        if fault := complete_team(taken, floor_of(taken)).fault:
            raise EditRefused(fault)
        return taken

    if edit.robot not in (None, *KINDS):
        raise EditRefused(f"There is no such kind of robot. Choose one of {', '.join(KINDS)}.")
    heeds = draft.heeds if edit.heeds is None else edit.heeds
    robot = edit.robot or draft.robot
    count = edit.count or draft.count
    radio = edit.radio or draft.radio
    climbs = draft.climbs if edit.climbs is None else edit.climbs
    return replace(draft, robot=robot, count=count, heeds=heeds, radio=radio, climbs=climbs)


def floor_of(draft: PlanDraft) -> Environment:
    """The floor of a draft. Raises EditRefused if it has none."""
    return survey_of(draft).floor


def survey_of(draft: PlanDraft) -> FloorSurvey:
    """The floor of a draft, and what is cut off from it. Raises EditRefused if it has no floor."""
    survey = survey_draft(draft, read_draft(draft))
    if survey is None:
        raise EditRefused("There is no floor yet. Go back to the step “Floor”.")
    return survey


def _read_anew(draft: PlanDraft, edit: ChooseReading) -> PlanDraft:
    if edit.level == draft.level:
        return replace(draft, options=edit.options)
    if edit.level not in draft.levels:
        raise EditRefused("This file has no such level or page.")
    # The corrections are dropped, because another level is another floor. Another page may also have another scale.
    options = () if is_plan(Path(draft.file)) else edit.options
    return PlanDraft(
        file=draft.file,
        levels=draft.levels,
        level=edit.level,
        options=options,
        robot=draft.robot,
        radio=draft.radio,
        climbs=draft.climbs,
        north_deg=draft.north_deg,
    )


def _set_scale(draft: PlanDraft, edit: SetScale) -> PlanDraft:
    reading = read_draft(draft)
    file = Path(draft.file)
    if not is_plan(file) or reading.picture is None or reading.bounds is None:
        raise EditRefused("Only a picture takes a scale.")
    width_m = reading.bounds[2]
    apart_m = math.dist(*edit.ruler)
    if apart_m < 0.002 * width_m:
        raise EditRefused("These two points are too close to each other. Click the ends of something longer.")
    factor = edit.length_m / apart_m
    scale = (scale_key(file), f"{factor * width_m / reading.picture.sides[0]:.7g}")
    others = (option for option in draft.options if option[0] not in ("", *SCALE_KEYS))
    return rescaled(replace(draft, options=(scale, *others), ruler=edit.ruler), factor)


def _add_stroke(draft: PlanDraft, stroke: Stroke) -> PlanDraft:
    reading = read_draft(draft)
    if reading.needs_scale:
        raise EditRefused("Set the scale first.")
    if len(draft.strokes) >= MOST_STROKES:
        raise EditRefused(f"A draft holds {MOST_STROKES} strokes. Save the map, and open it again to draw more.")
    strokes = (*draft.strokes, stroke)
    before = draw_space(reading, draft.strokes)
    after = draw_space(reading, strokes)
    if max(abs(after.free.area - before.free.area), abs(after.see_through.area - before.see_through.area)) < 1e-4:
        raise EditRefused(
            {
                "wall": "This wall crosses no floor.",
                "door": f"A door needs a wall of up to {THICKEST_M:g} m with floor on both sides. Click on one.",
                "erase": "This box holds no wall.",
                "block": "This box holds no floor.",
                "clear": "This box is empty, or see-through already.",
            }[stroke.tool]
        )
    return replace(draft, strokes=strokes)


def _settle(draft: PlanDraft, edit: SettleDoubts) -> PlanDraft:
    floor = read_draft(draft).floor
    doubts = [doubt for number, doubt in enumerate(floor.doubts if floor else (), 1) if number in edit.numbers]
    if len({doubt.kind for doubt in doubts}) != 1:
        raise EditRefused("These doubts are no longer open. Look at the plan again.")
    return replace(draft, strokes=(*draft.strokes, rule_on(doubts, edit.answer)))


def _name_room(draft: PlanDraft, edit: NameRoom) -> PlanDraft:
    survey = survey_of(draft)
    position = edit.room.position
    rooms = name_rooms(survey, draft.names).kept
    renamed = room_at(rooms, position)
    if renamed is None:
        if not survey.floor.contains([position])[0]:
            raise EditRefused("There is no floor here. Click inside a room.")
        if len(rooms) >= MOST_ROOMS:
            raise EditRefused(f"A map names at most {MOST_ROOMS} rooms.")

    name = plain_name(edit.room.name)
    if any(room.name == name and room is not renamed for room in rooms):
        raise EditRefused(f"Another room is named “{name}”. Choose another name, so that an alarm can tell them apart.")
    return replace(draft, names=(*draft.names, edit.room))


def _place(draft: PlanDraft, edit: PlaceSomebody) -> PlanDraft:
    if edit.who == "start":
        fault = judge_start(floor_of(draft), edit.position)
        placed = replace(draft, start=edit.position)
    else:
        placed = replace(draft, base=edit.position)
        fault = complete_team(replace(placed, start=None), floor_of(placed)).fault
    if fault:
        raise EditRefused(fault)
    return placed
