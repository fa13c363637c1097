"""Derives the named rooms of a corrected floor. Metres, map frame."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Final

import shapely
from shapely.geometry.base import BaseGeometry

from launcher.editor.draft import PlanDraft, RoomName
from launcher.editor.reading import KEPT, read_draft
from launcher.editor.survey import FloorSurvey
from planning.environment import Environment
from planning.environment.named_rooms import Room, plain_name, room_at
from planning.environment.room_outlines import RoomOutlines, outline_of
from planning.map_files.names.numbering import with_numbered_rooms
from planning.map_files.text_file import is_plan

_LEAST_ROOM_M2: Final = 1.5

_SLIVER_M2: Final = 0.5
"""A room that is cut off may keep this much of the floor, in its doorway."""


@dataclass(frozen=True)
class NamedRooms:
    """The rooms of a draft."""

    kept: tuple[Room, ...]
    """The rooms that are saved."""
    left_out: tuple[str, ...]
    """The names of the rooms that are cut off from the floor, or blocked."""


@lru_cache(maxsize=KEPT)
def name_rooms(survey: FloorSurvey, names: tuple[RoomName, ...]) -> NamedRooms:
    """Return the file's rooms, with the user's names applied in order.

    A drawn wall divides a room, even if it has a door. Each part keeps the room's name until the user renames it.
    """
    floor = survey.floor.polygon
    rooms = [part for room in survey.floor.rooms for part in _divide(room, survey)]
    blocked = {}
    if names:
        positions = shapely.multipoints([given.position for given in names])
        space = shapely.union_all([floor, *(part for part in survey.cut_off if part.intersects(positions))])
        outlines = RoomOutlines(space.difference(survey.partitions))

    for given in names:
        name = plain_name(given.name)
        if (known := room_at(rooms, given.position)) is not None:
            index = rooms.index(known)
            rooms[index : index + 1] = [Room(name, known.outline)] if name else []
        elif name and (outline := outlines.around(given.position)) is not None:
            rooms.append(Room(name, outline))
        else:
            blocked[given.position] = name

    kept = tuple(room for room in rooms if room.floor_in(floor).area > min(_SLIVER_M2, room.polygon.area / 2))
    saved = {"", *(room.name for room in kept)}
    every = dict.fromkeys([*(room.name for room in rooms), *blocked.values()])
    return NamedRooms(kept, tuple(name for name in every if name not in saved))


def number_rooms(draft: PlanDraft, survey: FloorSurvey) -> Environment:
    """The floor with its named rooms. If the plan is a picture without readable names, the others get numbers."""
    read = read_draft(draft).floor
    return _number_rooms(survey, draft.names, needs_numbers=is_plan(Path(draft.file)) and not (read and read.rooms))


@lru_cache(maxsize=KEPT)
def _number_rooms(survey: FloorSurvey, names: tuple[RoomName, ...], *, needs_numbers: bool) -> Environment:
    named = survey.floor.with_rooms(name_rooms(survey, names).kept)
    return with_numbered_rooms(named) if needs_numbers else named


def _divide(room: Room, survey: FloorSurvey) -> list[Room]:
    """The parts into which drawn obstacles divide a room; the room itself if they do not."""
    if not room.polygon.intersects(survey.partitions):
        return [room]
    floor = survey.floor.polygon
    parts = _find_rooms(room.polygon.intersection(floor).difference(survey.partitions))
    if len(parts) <= max(1, len(_find_rooms(room.polygon.intersection(survey.uncorrected)))):
        return [room]
    return [Room(room.name, outline_of(part, floor)) for part in parts]


def _find_rooms(space: BaseGeometry) -> list[shapely.Polygon]:
    parts = [part for part in shapely.get_parts(space) if part.area >= _LEAST_ROOM_M2]
    return [room for part in parts for room in RoomOutlines(part).shapes() if room.area >= _LEAST_ROOM_M2]
