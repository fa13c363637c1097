"""Lays the floors of a draft's storeys into the building's frame, and stacks them."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import lru_cache
from typing import Final

import numpy as np
import shapely

from launcher.describe.starter.map_origin import describe_origin
from launcher.editor.draft import EditRefused
from launcher.editor.editing import survey_of
from launcher.editor.reading import read_draft
from launcher.editor.rooms import number_rooms
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, StoreyDraft, StoreyPose
from launcher.editor.survey import FloorSurvey, survey_draft
from planning.arrays import Floats
from planning.building_limits import MOST_STOREYS
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.named_rooms import Room
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnStorey
from planning.map_files.storeys.stacking import stack

_NAME: Final = "building"


def lay_storey(storey: StoreyDraft) -> Environment | None:
    """A storey's map as it would be saved, without its plan; metres, building's frame. None if it has no floor."""
    survey = survey_draft(storey.plan, read_draft(storey.plan))
    return None if survey is None else _lay(survey, number_rooms(storey.plan, survey), storey.pose, storey.name)


def whole_floor(draft: AnyDraft) -> Environment:
    """The floor of a plan or of a building, with the rooms that would be saved. Raises EditRefused without one."""
    return stack_draft(draft) if isinstance(draft, BuildingDraft) else number_rooms(draft, survey_of(draft))


def stack_draft(draft: BuildingDraft) -> BuildingFloor:
    """The floor of a building.

    Raises:
        EditRefused: a storey has no floor, or stairs or lifts do not fit. The error numbers stairs and lifts from 1,
            as the page does.
    """
    storeys = []
    for storey in draft.storeys:
        if (floor := lay_storey(storey)) is None:
            raise EditRefused(f"The storey “{storey.name}” has no floor yet. Finish it, or remove it.")
        storeys.append(DrawnStorey(storey.name, storey.elevation_m, floor))
    try:
        return _stack(DrawnBuilding(_NAME, tuple(storeys), draft.stairs, draft.lifts))
    except BadBuilding as problem:
        text = re.sub(r"(stairs|lift)s?\[(\d+)\](?:\.outline)?", lambda it: f"{it[1]} {int(it[2]) + 1}", str(problem))
        raise EditRefused(text) from None


_stack = lru_cache(maxsize=4)(stack)


@lru_cache(maxsize=2 * MOST_STOREYS)
def _lay(survey: FloorSurvey, named: Environment, pose: StoreyPose, name: str) -> Environment:
    floor = survey.floor

    def moved(points: Floats) -> Floats:
        return np.column_stack(pose.to_building(points.T))  # type: ignore[arg-type]

    def bounded(one: Environment, unwalled: Environment | None) -> Environment:
        holes = [moved(hole) for hole in one.holes]
        return Environment(moved(one.outer), holes, name, source=describe_origin(floor), unwalled=unwalled)

    return (
        bounded(floor, floor.unwalled and bounded(floor.unwalled, None))
        .with_rooms([Room(room.name, moved(room.outline)) for room in named.rooms])
        .with_doubts([replace(doubt, shape=shapely.transform(doubt.shape, moved)) for doubt in floor.doubts])
        .with_see_through([shapely.transform(area, moved) for area in floor.see_through])
    )
