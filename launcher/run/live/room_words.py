"""Lets an operator give the position or area of an order as the name of a room, and add a storey."""

from __future__ import annotations

import difflib
import re
import unicodedata
from collections.abc import Callable, Collection, Sequence
from typing import TYPE_CHECKING, Final

import shapely

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.order_words import read_order
from launcher.terminal import read_point
from launcher.wording import printable
from planning.environment.named_rooms import Room, plain_name
from planning.space import Space
from protocol.messages import Instruction, Point

if TYPE_CHECKING:
    from planning.building import Building
    from planning.environment import Environment

MOST_CORNERS: Final = 64
"""Greatest number of corners of the area of an order."""

_MOST_SUGGESTED: Final = 4
_POSITION: Final = re.compile(r"[-+.\de ]*[,;][-+.,;\de ]*")
_ON_STOREY: Final = re.compile(r"( *[-+.\d][-+.\de ]*, *[-+.\d][-+.\de ]*),([^,]+)")


def read_room_order(
    what: str, words: Sequence[str], floor: Callable[[], Environment], persons: Callable[[], Collection[str]] = tuple
) -> tuple[Instruction, tuple[Point, ...] | None, str]:
    """As :func:`~launcher.run.live.order_words.read_order`, but also return the name of the room, or "" without one.

    Args:
        what: the kind of order.
        words: the words that follow it. The name of a room may be several words.
        floor: loads the map; it is called only if the words may name a room or a storey.
        persons: returns the names of the persons. In the order ``locate``, such a name may stand before the room.

    Raises:
        ScenarioFault: the words do not fit the order, or name no single room or storey.
    """
    if any(map(_ON_STOREY.fullmatch, words)):
        placed = _read_on_storey([word for word in words if "," in word], what, floor())
        names = [word for word in words if "," not in word]
        return *read_order(what, [*names, *(f"{x!r},{y!r}" for x, y in placed)]), ""

    if what not in ("go", "meet", "locate", "close", "open") or any(map(_is_position, words)):
        return *read_order(what, words), ""
    has_name = what == "go" or (what == "locate" and len(words) > 1 and words[0] in persons())
    name, rest = (words[:1], words[1:]) if has_name else ((), words)
    if not rest or not (environment := floor()).rooms:
        return *read_order(what, words), ""

    room = find_room(environment, " ".join(rest))
    points = [middle_of(environment, room)] if what in ("go", "meet", "locate") else area_of_room(room)
    return *read_order(what, [*name, *(f"{x!r},{y!r}" for x, y in points)]), room.name


def read_goal(word: str, floor: Callable[[], Environment]) -> tuple[Point, str]:
    """Parse ``X,Y``, ``X,Y,STOREY`` or a room's name. Return the position, and the room's name or ""."""
    if _is_position(word) or _ON_STOREY.fullmatch(word) or not (environment := floor()).rooms:
        return read_position(word, "X,Y", floor), ""
    room = find_room(environment, word)
    return middle_of(environment, room), room.name


def read_position(word: str, place: str, floor: Callable[[], Environment]) -> Point:
    """Parse ``X,Y`` or ``X,Y,STOREY`` as a position of the plane. ``place`` names its source in error messages."""
    return _read_on_storey([word], place, floor())[0] if _ON_STOREY.fullmatch(word) else read_point(word, place)


def _read_on_storey(words: Sequence[str], place: str, floor: Environment) -> list[Point]:
    """Parse positions that all lie on one storey. At least one of the words must name that storey."""
    parts = [(found[1], found[2]) if (found := _ON_STOREY.fullmatch(word)) else (word, "") for word in words]
    names = [*dict.fromkeys(name.strip() for _, name in parts if name)]
    if (building := floor.building) is None:
        word = next(word for word in words if _ON_STOREY.fullmatch(word))
        raise ScenarioFault(f"{place}: '{word}' is not a position on a single floor; write it in metres as X,Y")

    storeys = [_find_storey(building, name) for name in names]
    if None in storeys:
        name = names[storeys.index(None)]
        known = ", ".join(storey.name for storey in building.storeys)
        raise ScenarioFault(f"{place}: the building has no storey '{printable(name[:40])}'; choose one of {known}")
    if len(set(storeys)) > 1:
        raise ScenarioFault(f"{place}: the positions are on {' and '.join(names)}; give one order for each storey")
    return [building.place(read_point(text, place), storeys[0] or 0) for text, _ in parts]


def _find_storey(building: Building, name: str) -> int | None:
    """The number of the storey with this name, in any letter case."""
    names = [storey.name for storey in building.storeys]
    alike = (number for number, known in enumerate(names) if _key(known) == _key(name))
    return names.index(name) if name in names else next(alike, None)


def floor_of(folder: RunFolder) -> Environment:
    """The map of a run. Raises ValueError if it is missing or damaged."""
    from planning.environment import Environment  # slow to import, and orders with coordinates need no map

    return Environment.load(folder.path / folder.read_mission().map_path)


def _is_position(word: str) -> bool:
    """Whether a word is meant as ``X,Y``. The name of a room may have a comma, too."""
    return _POSITION.fullmatch(word) is not None


def find_room(floor: Environment, name: str) -> Room:
    """The room with this name, in any letter case. In a building, a comma and the room's storey may follow the name.

    Raises:
        ScenarioFault: no room has the name, or several have it.
    """
    before, _, after = name.rpartition(",")
    name = plain_name(name)
    building = floor.building
    found = _named(floor.rooms, name)
    if building is not None and not found and (storey := _find_storey(building, after.strip())) is not None:
        found = _named([room for room in floor.rooms if _storey_of(building, room) == storey], plain_name(before))

    if len(found) == 1:
        return found[0]
    if building is not None and found and len({_storey_of(building, room) for room in found}) == len(found):
        examples = " or ".join(f"'{name},{building.name_layer(_storey_of(building, one))}'" for one in found[:2])
        raise ScenarioFault(f"{len(found)} storeys have a room '{name}'; add the storey, as in {examples}")
    if found:
        middles = (room.middle(floor.polygon) for room in found[:_MOST_SUGGESTED])
        examples = " or ".join(_as_typed(middle[:2], building) for middle in middles if middle)
        raise ScenarioFault(f"{len(found)} rooms are named '{name}'; give coordinates instead, such as {examples}")

    names = {_key(room.name): room.name for room in floor.rooms}
    near = [key for key in names if _key(name) in key] + difflib.get_close_matches(_key(name), names, _MOST_SUGGESTED)
    listed = ", ".join(f"'{names[key]}'" for key in list(dict.fromkeys(near or names))[:_MOST_SUGGESTED])
    remedy = f"the nearest names are {listed}" if near else f"its rooms have names such as {listed}"
    raise ScenarioFault(f"the map has no room '{name}'; {remedy}")


def _named(rooms: Sequence[Room], name: str) -> list[Room]:
    return [room for room in rooms if room.name == name] or [room for room in rooms if _key(room.name) == _key(name)]


def _storey_of(building: Building, room: Room) -> int:
    return building.storey_of((float(room.outline[0, 0]), float(room.outline[0, 1])))


def _as_typed(position: Point, building: Building | None) -> str:
    where = Space.of(building).locate(position)
    return f"{where.x_m:.1f},{where.y_m:.1f}{where.storey and f',{where.storey}'}"


def middle_of(floor: Environment, room: Room) -> Point:
    """Return the position in a room to which an order sends somebody: metres, map frame.

    Raises:
        ScenarioFault: the room has no floor on this map.
    """
    middle = room.middle(floor.polygon)
    if middle is None:
        raise ScenarioFault(f"the room '{room.name}' is not on the team's floor; name another room")
    return round(middle[0], 2), round(middle[1], 2)


def area_of_room(room: Room) -> tuple[Point, ...]:
    """The outline of a room, simplified to at most :data:`MOST_CORNERS` corners; metres, map frame.

    Raises:
        ScenarioFault: the outline cannot be simplified that far without covering other rooms.
    """
    shape = max(shapely.get_parts(room.polygon), key=lambda part: part.area)
    for tolerance_m in (0.0, 0.02, 0.05, 0.1, 0.2):
        corners: Sequence[Sequence[float]] = shapely.simplify(shape, tolerance_m).exterior.coords[:-1]
        if len(corners) <= MOST_CORNERS:
            return tuple((x, y) for x, y in corners)
    raise ScenarioFault(f"the room '{room.name}' has too many corners for an order; give the corners of an area in it")


def _key(name: str) -> str:
    return unicodedata.normalize("NFKC", name).casefold()
