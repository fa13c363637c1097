"""Numbers the rooms of a picture whose lettering cannot be read, so that an alarm can name a room."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import count
from typing import TYPE_CHECKING, Final

import shapely

from planning.environment.named_rooms import MOST_ROOMS, Room, room_at
from planning.environment.room_outlines import RoomOutlines, outline_of

if TYPE_CHECKING:
    from planning.environment.environment import Environment

_LEAST_ROOM_M2: Final = 1.5

_WIDEST_CORRIDOR_M: Final = 4.5
_CORRIDOR_WIDTHS: Final = 5.0
"""A corridor is longer than this multiple of its greatest width."""


def with_numbered_rooms(environment: Environment) -> Environment:
    """The map with a name such as "Room 3" or "Corridor 1" for each room that has none.

    The numbers are in reading order: in rows from the top, and from left to right. If the floor is a single room, that
    room gets no name.
    """
    shapes = [one for one in RoomOutlines(environment.polygon).shapes() if one.area >= _LEAST_ROOM_M2]
    if len(shapes) < 2:
        return environment

    named = environment.rooms
    unnamed = [one for one in shapes if room_at(named, one.representative_point().coords[0]) is None]
    taken = {room.name for room in named}
    numbers = {"Room": count(1), "Corridor": count(1)}
    rooms = []
    for shape in _in_reading_order(unnamed)[: MOST_ROOMS - len(named)]:
        kind = "Corridor" if _is_corridor(shape) else "Room"
        name = next(name for number in numbers[kind] if (name := f"{kind} {number}") not in taken)
        rooms.append(Room(name, outline_of(shape, environment.polygon)))
    if not rooms:
        return environment

    said = (
        f"rooms without a readable name are numbered from the top left, as '{rooms[0].name}'; these are not the "
        "building's own numbers, and the editor of `sightline new` renames them"
    )
    return environment.with_rooms([*named, *rooms], [said])


def _is_corridor(shape: shapely.Polygon) -> bool:
    width_m = 2.0 * float(shapely.maximum_inscribed_circle(shape, 0.1).length)
    return width_m < _WIDEST_CORRIDOR_M and shape.area > _CORRIDOR_WIDTHS * width_m**2


def _in_reading_order(shapes: Sequence[shapely.Polygon]) -> list[shapely.Polygon]:
    """Sort rooms into rows, and each row from left to right.

    A room begins a new row if its centre lies wholly below the first room of the previous row.
    """
    rows: list[list[shapely.Polygon]] = []
    for shape in sorted(shapes, key=lambda one: -one.centroid.y):
        if rows and shape.centroid.y > rows[-1][0].bounds[1]:
            rows[-1].append(shape)
        else:
            rows.append([shape])
    return [shape for row in rows for shape in sorted(row, key=lambda one: one.centroid.x)]
