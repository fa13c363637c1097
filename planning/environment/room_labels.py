"""Finds where the names of rooms can be written in a picture of a map."""

from __future__ import annotations

import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

import shapely
from shapely.geometry.base import BaseGeometry

from planning.environment.named_rooms import Room

_LETTER_WIDTH: Final = 0.58
"""Mean width of a letter, as a multiple of its height."""
_LINE_SPACING: Final = 1.2
"""Distance between lines, as a multiple of a letter's height."""


@dataclass(frozen=True, slots=True)
class RoomSpace:
    """The space for the name of a room: metres, map frame."""

    name: str
    position: tuple[float, float]
    """The position in the room that has the most clearance."""
    width_m: float
    height_m: float
    """The floor of the room reaches half of these lengths to either side of the position."""


@dataclass(frozen=True, slots=True)
class RoomLabel:
    """The name of a room as it is written, centred on a position (metres, map frame)."""

    lines: tuple[str, ...]
    position: tuple[float, float]
    is_upright: bool
    """Whether the text runs from the bottom to the top, as in a corridor along y."""
    size_m: tuple[float, float]
    """The approximate extent of the text along x and y."""


def find_spaces(rooms: Sequence[Room], floor: BaseGeometry) -> list[RoomSpace]:
    """The space in each room that has floor."""
    spaces = []
    for room in rooms:
        if (middle := room.middle(floor)) is not None:
            x, y, _ = middle
            walls = shapely.boundary(room.floor_in(floor))
            far_m = room.polygon.length
            across = shapely.linestrings([[(x - far_m, y), (x + far_m, y)], [(x, y - far_m), (x, y + far_m)]])
            width_m, height_m = 2.0 * shapely.distance(shapely.intersection(across, walls), shapely.Point(x, y))
            spaces.append(RoomSpace(room.name, (x, y), float(width_m), float(height_m)))
    return spaces


def fit_labels(spaces: Sequence[RoomSpace], letter_m: float) -> Iterator[RoomLabel]:
    """Yield the names that fit into their rooms, with letters ``letter_m`` high, and that cover no other name."""
    taken: list[shapely.Polygon] = []
    for space in sorted(spaces, key=lambda space: space.width_m * space.height_m):
        x, y = space.position
        whole = (space.name,)
        for lines, is_upright in ((whole, False), (_halves(space.name), False), (whole, True)):
            sides_m = (letter_m * max(map(text_length, lines)), letter_m * _LINE_SPACING * len(lines))
            width_m, height_m = sides_m[::-1] if is_upright else sides_m
            box = shapely.box(x - width_m / 2, y - height_m / 2, x + width_m / 2, y + height_m / 2)
            if width_m <= space.width_m and height_m <= space.height_m and not shapely.intersects(box, taken).any():
                taken.append(box)
                yield RoomLabel(lines, space.position, is_upright, (width_m, height_m))
                break


def text_length(text: str) -> float:
    """Return the approximate length of a text, as a multiple of a letter's height."""
    return sum(1.0 if unicodedata.east_asian_width(sign) in "WF" else _LETTER_WIDTH for sign in text)


def _halves(name: str) -> tuple[str, ...]:
    """A name in two lines, broken at the space that is nearest to its middle; in one line if it has no space."""
    spaces = [index for index, sign in enumerate(name) if sign == " "]
    middle = min(spaces, key=lambda index: abs(2 * index - len(name)), default=None)
    return (name,) if middle is None else (name[:middle], name[middle + 1 :])
