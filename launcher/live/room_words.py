"""Lets an operator name a room wherever an order takes a position or an area."""

from __future__ import annotations

import difflib
import re
import unicodedata
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Final

import shapely

from launcher.live.order_words import read_order
from launcher.scenario_file.run_folder import RunFolder
from launcher.scenario_file.scenario import ScenarioFault
from launcher.terminal import read_point
from planning.environment.named_rooms import Room, plain_name
from protocol.messages import Instruction, Point

if TYPE_CHECKING:
    from planning.environment import Environment

MOST_CORNERS: Final = 64
"""Of the area of an order."""

_MOST_SUGGESTED: Final = 4
_POSITION: Final = re.compile(r"[-+.\de ]*[,;][-+.,;\de ]*")


def read_room_order(
    what: str, words: Sequence[str], floor: Callable[[], Environment]
) -> tuple[Instruction, tuple[Point, ...] | None, str]:
    """As :func:`~launcher.live.order_words.read_order`, with the name of the room that the words give, or "".

    Args:
        what: the kind of order.
        words: what follows it. The name of a room may be several words.
        floor: loads the map; it is called only if the words may name a room.

    Raises:
        ScenarioFault: the words do not fit the order, or name no single room.
    """
    robot, rest = (words[:1], words[1:]) if what == "go" else ((), words)
    if what not in ("go", "meet", "close", "open") or not rest or any(map(_is_position, words)):
        return *read_order(what, words), ""
    if not (environment := floor()).rooms:
        return *read_order(what, words), ""
    room = find_room(environment, " ".join(rest))
    points = [middle_of(environment, room)] if what in ("go", "meet") else area_of_room(room)
    return *read_order(what, [*robot, *(f"{x!r},{y!r}" for x, y in points)]), room.name


def read_goal(word: str, floor: Callable[[], Environment]) -> tuple[Point, str]:
    """A position, given as ``X,Y`` or as a room, and that room's name or ""; see :func:`read_room_order`."""
    if _is_position(word) or not (environment := floor()).rooms:
        return read_point(word, "X,Y"), ""
    room = find_room(environment, word)
    return middle_of(environment, room), room.name


def floor_of(folder: RunFolder) -> Environment:
    """The map of a run. Raises ValueError if it is missing or damaged."""
    from planning.environment import Environment  # slow to import, and orders with coordinates need none

    return Environment.load(folder.path / folder.read_mission().map_path)


def _is_position(word: str) -> bool:
    """Whether a word is meant as ``X,Y``. The name of a room may have a comma, too."""
    return _POSITION.fullmatch(word) is not None


def find_room(floor: Environment, name: str) -> Room:
    """The room of a name, in any letter case.

    Raises:
        ScenarioFault: no room has the name, or several have it.
    """
    name = plain_name(name)
    found = [room for room in floor.rooms if room.name == name]
    found = found or [room for room in floor.rooms if _key(room.name) == _key(name)]
    if len(found) == 1:
        return found[0]
    if found:
        middles = (room.middle(floor.polygon) for room in found[:_MOST_SUGGESTED])
        examples = " or ".join(f"{middle[0]:.1f},{middle[1]:.1f}" for middle in middles if middle)
        raise ScenarioFault(f"{len(found)} rooms are named '{name}'; give coordinates instead, such as {examples}")
    names = {_key(room.name): room.name for room in floor.rooms}
    near = [key for key in names if _key(name) in key] + difflib.get_close_matches(_key(name), names, _MOST_SUGGESTED)
    listed = ", ".join(f"'{names[key]}'" for key in list(dict.fromkeys(near or names))[:_MOST_SUGGESTED])
    remedy = f"the nearest names are {listed}" if near else f"its rooms have names such as {listed}"
    raise ScenarioFault(f"the map has no room '{name}'; {remedy}")


def middle_of(floor: Environment, room: Room) -> Point:
    """Where an order sends somebody in a room: metres, map frame.

    Raises:
        ScenarioFault: the room has no floor on this map.
    """
    middle = room.middle(floor.polygon)
    if middle is None:
        raise ScenarioFault(f"the room '{room.name}' is not on the team's floor; name another room")
    return round(middle[0], 2), round(middle[1], 2)


def area_of_room(room: Room) -> tuple[Point, ...]:
    """The outline of a room with as many corners as an order takes: metres, map frame.

    Raises:
        ScenarioFault: the outline cannot be simplified that far without covering other rooms.
    """
    shape = max(shapely.get_parts(room.polygon), key=lambda part: part.area)
    for off_m in (0.0, 0.02, 0.05, 0.1, 0.2):
        corners: Sequence[Sequence[float]] = shapely.simplify(shape, off_m).exterior.coords[:-1]
        if len(corners) <= MOST_CORNERS:
            return tuple((x, y) for x, y in corners)
    raise ScenarioFault(f"the room '{room.name}' has too many corners for an order; give the corners of an area in it")


def _key(name: str) -> str:
    return unicodedata.normalize("NFKC", name).casefold()
