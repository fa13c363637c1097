"""Describes a draft for the page."""

from __future__ import annotations

import zlib
from pathlib import Path

import shapely

from launcher.describe.starter.map_origin import assumptions_of
from launcher.editor.draft import PlanDraft
from launcher.editor.messages import DoubtView, DraftView, FloorView, ReadingView, Rings, RoomView
from launcher.editor.reading import PlanPicture, PlanReading, read_draft
from launcher.editor.rooms import name_rooms, number_rooms
from launcher.editor.survey import FloorSurvey, draw_space, survey_draft
from launcher.editor.team_choice import complete_team
from planning.map_files.text_file import is_plan


def picture_name(picture: PlanPicture) -> str:
    """The name under which the server offers a picture. The name changes whenever the picture changes."""
    return f"plan-{zlib.crc32(picture.png):08x}.png"


def view_draft(draft: PlanDraft, *, with_team: bool) -> DraftView:
    """Describe a draft with its floor and rooms. The team is included if ``with_team`` is set."""
    reading = read_draft(draft)
    file = Path(draft.file)
    survey = survey_draft(draft, reading)
    shapes = draw_space(reading, draft.strokes).shapes
    return DraftView(
        file=file.name,
        is_picture=is_plan(file),
        levels=draft.levels,
        level=draft.level,
        options=draft.options,
        picture=picture_name(reading.picture) if reading.picture else "",
        bounds=reading.bounds,
        needs_scale=reading.needs_scale,
        ruler=draft.ruler,
        refusal="" if draft.strokes and _is_mended(reading, survey) else reading.refusal,
        assumptions=assumptions_of(reading.floor) if reading.floor else [],
        floor=_view_floor(survey) if survey else None,
        doubts=_view_doubts(reading, survey) if survey else [],
        readings=[ReadingView(label=it.label, options=it.choices, rings=rings_of(it.floor)) for it in reading.others],
        strokes=[(one.tool, rings_of(shape)) for one, shape in zip(draft.strokes, shapes, strict=True)],
        rooms=_view_rooms(draft, survey) if survey else [],
        left_out=find_left_out(draft),
        team=complete_team(draft, survey.floor) if survey and with_team else None,
    )


def find_left_out(draft: PlanDraft) -> list[str]:
    """The names of a draft's rooms that have no floor."""
    survey = survey_draft(draft, read_draft(draft))
    return list(name_rooms(survey, draft.names).left_out) if survey else []


def _view_floor(survey: FloorSurvey) -> FloorView:
    floor = survey.floor
    cut_off = shapely.GeometryCollection(survey.cut_off)
    return FloorView(
        rings=rings_of(floor.polygon),
        area_m2=float(floor.area),
        sides_m=floor.sides_m,
        cut_off=rings_of(cut_off),
        cut_off_m2=cut_off.area,
        unexplored=rings_of(floor.unwalled.polygon.difference(floor.polygon)) if floor.unwalled else [],
        see_through=rings_of(shapely.GeometryCollection(floor.see_through)),
    )


def _view_doubts(reading: PlanReading, survey: FloorSurvey) -> list[DoubtView]:
    """The open doubts, with the numbers that they have in the reading."""
    still_open = set(map(id, survey.floor.doubts))
    return [
        DoubtView(number=number, kind=it.kind, text=it.text, rings=rings_of(it.shape), position=it.position)
        for number, it in enumerate(reading.floor.doubts if reading.floor else (), 1)
        if id(it) in still_open
    ]


def _view_rooms(draft: PlanDraft, survey: FloorSurvey) -> list[RoomView]:
    named = len(name_rooms(survey, draft.names).kept)
    return [
        RoomView(name=room.name, outline=room.outline.tolist(), middle=middle[:2], is_numbered=number >= named)
        for number, room in enumerate(number_rooms(draft, survey).rooms)
        if (middle := room.middle(survey.floor.polygon))
    ]


def rings_of(shape: shapely.Geometry) -> Rings:
    """The rings of all polygons of a shape, rounded to millimetres."""
    return [shapely.get_coordinates(ring).round(3).tolist() for ring in shapely.get_rings(shapely.get_parts(shape))]


def _is_mended(reading: PlanReading, survey: FloorSurvey | None) -> bool:
    """Whether the user's corrections have doubled the floor's area. A warning of too small a floor is then outdated."""
    return survey is not None and reading.floor is not None and survey.floor.area > 2 * reading.floor.area
