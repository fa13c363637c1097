"""Gives a map the named rooms that the reader of its file has found.

A wrong name in an alarm sends people to the wrong room. So a room stays unnamed if its name is in doubt.
"""

from __future__ import annotations

import math
import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final

import shapely
from shapely.geometry.base import BaseGeometry

from planning.environment.named_rooms import MOST_ROOMS, Room, plain_name
from planning.environment.room_outlines import RoomOutlines, outline_of
from planning.map_files.floor_polygon import Label
from planning.map_files.names.lettering import is_about_a_room, name_in

if TYPE_CHECKING:
    from planning.environment.environment import Environment

_WHOLE_FLOOR: Final = 0.9
"""If a polygon covers at least this share of the floor, its name is taken to be that of the building or the level."""
_LEAST_FLOOR: Final = 0.25
"""Least share of a room's polygon that is floor. A polygon with less is an obstacle, or lies behind walls."""
_LEAST_ROOM_M2: Final = 0.5

_LINES_APART: Final = 3.0
"""Greatest distance between two lines of one label, in heights of their letters."""
_MOST_LINES: Final = 2
"""Greatest number of lines in a name: one for its words and one for its number. Further lines give details such as the
flooring."""

_OF_ROBOTS: Final = re.compile(
    r"charg|dock|patrol|park|spawn|bot|clean|lift|door|waypoint|^[a-z]{0,2}[-\d ]*$", re.IGNORECASE
)
"""Waypoints that are named after what robots do there, or are merely numbered."""
_COMPACT: Final = 32.0
"""Greatest ratio of a room's squared perimeter to its area. A square has 16, and a rectangle of 1 by 5.8 has 32."""


def with_own_rooms(environment: Environment, given: Sequence[Room | Label]) -> Environment:
    """The map with the rooms of the project's own file. A label names the room around it."""
    if not given:
        return environment
    positions = [it.position for it in given if isinstance(it, Label)]
    outlines = RoomOutlines(environment.polygon, apart=positions) if positions else None
    rooms = []
    notes = []
    for it in given:
        if isinstance(it, Room):
            rooms.append(it)
        elif outlines is not None and (outline := outlines.around(it.position)) is not None:
            rooms.append(Room(it.text, outline))
        else:
            notes.append(f"left out: the room at ({it.position[0]:g}, {it.position[1]:g}), which is not on the floor")
    return environment.with_rooms(rooms, notes)


def with_named_polygons(environment: Environment, polygons: Sequence[tuple[str, BaseGeometry]]) -> Environment:
    """Return the map with named polygons (metres, map frame) as rooms. Only polygons on its floor are used."""
    rooms = []
    for name, shape in polygons:
        floor_m2 = 0.0 if shape.is_empty else float(shapely.area(environment.free_part(shape)))
        if max(_LEAST_FLOOR * shape.area, _LEAST_ROOM_M2) < floor_m2 < _WHOLE_FLOOR * environment.area:
            rooms.append(Room(name, outline_of(shape, environment.polygon)))
    return _with_found(environment, rooms, "the file's features")


def with_lettered_rooms(environment: Environment, lines: Sequence[Label], *, are_names: bool) -> Environment:
    """The map with the rooms that the lettering of its plan names.

    Args:
        environment: the map.
        lines: the lines of text on the plan.
        are_names: whether the file says that this text is about rooms. Otherwise a label needs a word for a room.
    """
    named = [replace(line, text=text) for line in lines if (text := name_in(line.text))]
    named = [line for line in named if all(map(math.isfinite, (*line.position, line.size_m)))]
    if not named:
        return environment
    labels = []
    for within in _by_room(RoomOutlines(environment.polygon), named):
        joined = {label.text: label for label in _join_lines(within)}  # a corridor may bear its name twice
        labels += [label for label in joined.values() if are_names or is_about_a_room(label.text)]
    outlines = RoomOutlines(environment.polygon, apart=[label.position for label in labels])
    return _with_found(environment, _rooms_around(outlines, labels), "the text in them")


def with_waypoint_rooms(environment: Environment, waypoints: Sequence[Label]) -> Environment:
    """Return the map with a name for each room that holds exactly one named waypoint.

    Corridors stay unnamed, because a waypoint names only one spot in a corridor.
    """
    places = [it for it in waypoints if plain_name(it.text) and not _OF_ROBOTS.search(it.text)]
    if not places:
        return environment
    outlines = RoomOutlines(environment.polygon)
    rooms = _rooms_around(outlines, [within[0] for within in _by_room(outlines, places) if len(within) == 1])
    compact = [room for room in rooms if room.polygon.length**2 < _COMPACT * room.polygon.area]
    return _with_found(environment, compact, "the only named waypoint in each")


def _by_room(outlines: RoomOutlines, labels: Sequence[Label]) -> list[list[Label]]:
    """The labels on the floor, in a list for each room."""
    rooms = defaultdict(list)
    for label in labels:
        rooms[outlines.number_at(label.position)].append(label)
    return [within for number, within in rooms.items() if number is not None]


def _join_lines(lines: Sequence[Label]) -> list[Label]:
    """The labels that some lines make; a label has the position and the size of its top line."""
    blocks: list[list[Label]] = []
    for line in sorted(lines, key=lambda line: -line.position[1]):
        above = (
            block
            for block in blocks
            if math.dist(block[-1].position, line.position) <= _LINES_APART * max(block[-1].size_m, line.size_m)
        )
        if (block := next(above, None)) is None:
            blocks.append([line])
        else:
            block.append(line)
    texts = (list(dict.fromkeys(line.text for line in block))[:_MOST_LINES] for block in blocks)
    return [replace(block[0], text=" ".join(text)) for block, text in zip(blocks, texts, strict=True)]


def _rooms_around(outlines: RoomOutlines, labels: Sequence[Label]) -> list[Room]:
    found = ((label.text, outlines.around(label.position)) for label in labels[:MOST_ROOMS])
    return [Room(name, outline) for name, outline in found if outline is not None]


def _with_found(environment: Environment, rooms: Sequence[Room], source: str) -> Environment:
    rooms = rooms[:MOST_ROOMS]
    if not rooms:
        return environment
    examples = ", ".join(f"'{room.name}'" for room in rooms[:3])
    count = (
        f"1 room has a name, {examples}" if len(rooms) == 1 else f"{len(rooms)} rooms have names, such as {examples}"
    )
    return environment.with_rooms(rooms, [f"{count}, from {source}"])
