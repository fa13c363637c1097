"""Keeps the ``[[zones]]`` of a scenario at their places while its floor is edited. Metres, building's frame."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, Final

import shapely

from launcher.describe.scenario_file.shape_keys import list_corners
from launcher.describe.scenario_file.zone_shapes import find_rooms
from launcher.editor.scenario.positions import spell_position
from launcher.editor.scenario.toml_spans import KeyPath
from launcher.editor.scenario.toml_text import TomlText
from planning.environment import Environment
from planning.environment.named_rooms import Room, room_at
from protocol.messages import Point

ALIGNED_M: Final = 1e-3
"""A box that has been turned stays a box if its sides are within this distance of the axes' directions."""

SMOOTHED_M: Final = 0.02
"""The outline of a room is simplified by this distance before it is written into a zone."""


def list_zones(text: TomlText) -> Iterator[tuple[KeyPath, dict[str, Any]]]:
    """Yield the path and the keys of each zone of a valid scenario, the last first, so that it may be removed."""
    for index, table in reversed([*enumerate(text.get(("zones",)) or ())]):
        yield ("zones", index), table


def stated_storey(table: dict[str, Any]) -> str | None:
    """The storey that a zone names, by its key or in its corners; None if it names none."""
    beyond_numbers = table["box"][4:] if table.get("box") else [*table.get("outline", ()), []][0][2:]
    storey: str | None = table.get("storey") or next(iter(beyond_numbers), None)
    return storey


def move_zones(text: TomlText, storeys: tuple[str | None, ...], move: Callable[[Point], Point]) -> TomlText:
    """Move the boxes and outlines on the storey that has one of the names ``storeys``.

    A box that is turned becomes an outline. A room moves with its plan, and a mask cannot move.
    """
    for path, table in list_zones(text):
        if stated_storey(table) not in storeys:
            continue

        if outline := table.get("outline"):
            text = text.set((*path, "outline"), [spell_position(move((x, y)), *storey) for x, y, *storey in outline])
        elif box := table.get("box"):
            corners = [move(corner) for corner in list_corners((), tuple(box[:4]))]
            if min(abs(corners[0][axis] - corners[1][axis]) for axis in (0, 1)) < ALIGNED_M:
                text = text.set((*path, "box"), [*spell_position(corners[0]), *spell_position(corners[2], *box[4:])])
            else:
                text = text.set((*path, "outline"), [spell_position(corner, *box[4:]) for corner in corners])
                text = text.remove((*path, "box"))
    return text


def follow_rooms(text: TomlText, before: Environment, after: Environment) -> TomlText:
    """Let each zone that names a room cover the same rooms as before, although their names have changed.

    A renamed room gets a table with its new name. It gets a table with its outline instead if it has no name any more,
    or shares its new name with a room outside the zone.
    """
    for path, table in list_zones(text):
        if not table.get("room"):
            continue

        covered = find_rooms(before, table["room"], table.get("storey", ""))
        named = find_rooms(after, table["room"], table.get("storey", ""))
        middles = {room: middle[:2] for room in covered if (middle := room.middle(after.polygon))}
        successors = {room: room_at(after.rooms, middle) for room, middle in middles.items()}

        shapes: list[dict[str, Any]] = []
        for room, successor in successors.items():
            namesakes = find_rooms(after, successor.name, table.get("storey", "")) if successor else []
            is_same_room = successor is not None and successor.polygon.within(room.polygon.buffer(2.0 * SMOOTHED_M))
            if successor in named:
                shapes.append({"room": table["room"]})
            elif successor is not None and is_same_room and set(namesakes) <= set(successors.values()):
                shapes.append({"room": successor.name})
            else:
                shapes.append(_spell_outline(room, after) | {"name": table.get("name") or room.name})
        text = _state_shapes(text, path, table, shapes)
    return text


def point_to_masks(text: TomlText, origin: Path, folder: Path) -> TomlText:
    """Adapt the relative paths of masks, for a scenario that moves from the folder ``origin`` to ``folder``."""
    for path, table in list_zones(text):
        if (mask := table.get("mask")) and not (folder / mask).exists() and (origin / mask).exists():
            text = text.set((*path, "mask"), os.path.relpath((origin / mask).resolve(), folder.resolve()))
    return text


def _spell_outline(room: Room, floor: Environment) -> dict[str, Any]:
    corners = shapely.get_coordinates(shapely.LinearRing(room.outline).simplify(SMOOTHED_M))[:-1]
    outline = {"outline": [spell_position(corner) for corner in floor.space.all_in_frame(corners).tolist()]}
    storey = floor.space.name_storey(room.outline[0])
    return outline | {"storey": storey} if storey else outline


def _state_shapes(text: TomlText, path: KeyPath, table: dict[str, Any], shapes: list[dict[str, Any]]) -> TomlText:
    """Let a zone's table, and as many new ones as needed, have the keys of some shapes instead of its ``room``."""
    stated = {"room": table["room"]}
    others = [shape for index, shape in enumerate(shapes) if shape != stated and shape not in shapes[:index]]
    if others and stated not in shapes:
        first = others.pop(0)
        for key, value in first.items():
            text = text.set((*path, key), value)
        text = text if "room" in first else text.remove((*path, "room"))

    shared = {key: value for key, value in table.items() if key != "room"}
    for shape in others:
        text = text.set(("zones", len(text.get(("zones",)))), shared | shape)
    return text
