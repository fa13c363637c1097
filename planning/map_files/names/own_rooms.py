"""Reads the fields ``rooms`` and ``plan`` of the project's own map files."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from planning.environment.named_rooms import MOST_ROOMS, Room, plain_name
from planning.environment.original_plan import OriginalPlan
from planning.map_files.floor_polygon import Label
from planning.map_files.text_file import UnreadableMap, is_plan


def read_rooms(path: Path, entries: Any) -> tuple[Room | Label, ...]:
    """Read the rooms that have an ``outline``, and labels for the entries that have a position ``at``.

    Raises:
        UnreadableMap: an entry has neither form.
    """
    if not isinstance(entries, list) or len(entries) > MOST_ROOMS:
        raise UnreadableMap(f'{path}: the field "rooms" is not a list of at most {MOST_ROOMS:,}: write [] for none')
    rooms: list[Room | Label] = []
    for number, entry in enumerate(entries, start=1):
        match entry:
            case {"name": str(name), "outline": outline} if len(entry) == 2:
                try:
                    rooms.append(Room(name, outline))
                except ValueError as fault:
                    raise UnreadableMap(f"{path}: room {number}: {fault}") from None
            case {"name": str(name), "at": [x, y]} if len(entry) == 2 and plain_name(name) and _are_numbers(x, y):
                rooms.append(Label(name, (x, y)))
            case _:
                raise UnreadableMap(
                    f'{path}: room {number} is not a room: write {{"name": "Office 3", "at": [x, y]}}, or give '
                    '"outline": [[x, y], ...] instead of "at"'
                )
    return tuple(rooms)


def read_plan_field(path: Path, entry: Any) -> OriginalPlan:
    """Read the field that names a map's picture. The picture's file may be absent.

    Raises:
        UnreadableMap: the entry has another form, or names a file in another folder.
    """
    match entry:
        case {"picture": str(name), "bounds": [x0, y0, x1, y1]} if (
            len(entry) == 2 and _are_numbers(x0, y0, x1, y1) and x0 < x1 and y0 < y1
        ):
            # A map from a stranger must not copy pictures from elsewhere into a run's folder.
            if Path(name).name != name or not name.isprintable() or len(name.encode()) > 255 or not is_plan(Path(name)):
                raise UnreadableMap(f'{path}: "plan" names no picture beside the map: put it there, and give its name')
            return OriginalPlan((path.parent / name).absolute(), (float(x0), float(y0), float(x1), float(y1)))
    raise UnreadableMap(
        f'{path}: the field "plan" is not a plan: write {{"picture": "plan.png", "bounds": [left, bottom, right, '
        "top]} in metres"
    )


def _are_numbers(*values: object) -> bool:
    return all(isinstance(value, int | float) and -1e9 < value < 1e9 for value in values)
