"""Sightline's own JSON for a building: the maps of all storeys in one file, with its stairs and lifts."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any, Literal

import msgspec

from planning.environment.building_floor import BuildingFloor
from planning.environment.environment import Environment
from planning.environment.polygon_validation import InvalidEnvironment
from planning.map_files.choices import Choices
from planning.map_files.floor_polygon import FloorPolygon
from planning.map_files.own_json import read_own_map, write_atomically, write_own_text
from planning.map_files.storeys.drawn_building import (
    BadBuilding,
    Coordinate,
    DrawnBuilding,
    DrawnLift,
    DrawnStairs,
    DrawnStorey,
)
from planning.map_files.storeys.joints import check_count
from planning.map_files.storeys.level_choice import choose_levels
from planning.map_files.storeys.stacking import stack, unstack
from planning.map_files.text_file import UnreadableMap


class _StoreyEntry(msgspec.Struct, forbid_unknown_fields=True):
    name: str
    elevation_m: Coordinate
    map: dict[str, Any]


class _BuildingFile(msgspec.Struct, forbid_unknown_fields=True):
    storeys: tuple[_StoreyEntry, ...]
    name: str = ""
    units: Literal["metres"] = "metres"
    stairs: tuple[DrawnStairs, ...] = ()
    lifts: tuple[DrawnLift, ...] = ()


def read_own_building(
    choices: Choices, content: dict[str, Any], bound: Callable[[FloorPolygon], Environment]
) -> Environment:
    """Read the building of a parsed file, or its chosen storeys. A single chosen storey gives a plain floor.

    ``bound`` turns the rings of one storey into its map.

    Raises:
        UnreadableMap: a field is wrong, or storeys, stairs and lifts do not fit together.
    """
    path = choices.path

    def read(entry: _StoreyEntry) -> DrawnStorey:
        try:
            return DrawnStorey(entry.name, entry.elevation_m, bound(read_own_map(path, entry.map)))
        except (UnreadableMap, InvalidEnvironment) as error:
            raise BadBuilding(f"storey {entry.name!r}: {str(error).removeprefix(f'{path}: ')}") from None

    try:
        file = msgspec.convert(content, _BuildingFile)
        if choices.name is not None and file.storeys:
            file = _keep(file, choose_levels(choices, [entry.name for entry in file.storeys]))
            if len(file.storeys) == 1:
                return read(file.storeys[0]).floor
        check_count(len(file.storeys))
        return stack(DrawnBuilding(file.name or path.stem, tuple(map(read, file.storeys)), file.stairs, file.lifts))
    except msgspec.ValidationError as error:
        raise UnreadableMap(f"{path}: this is no building ({error}): correct it there") from None
    except BadBuilding as error:
        raise UnreadableMap(f"{path}: {error}") from None


def _keep(file: _BuildingFile, names: list[str]) -> _BuildingFile:
    """Some storeys of a building in a new order, with the stairs and lifts between them."""
    others = {entry.name for entry in file.storeys} - set(names)
    stops = ((lift, tuple(name for name in lift.storeys or names if name not in others)) for lift in file.lifts)
    return msgspec.structs.replace(
        file,
        storeys=tuple(entry for name in names for entry in file.storeys if entry.name == name),
        stairs=tuple(stairs for stairs in file.stairs if others.isdisjoint(end[2] for end in stairs.ends)),
        lifts=tuple(msgspec.structs.replace(lift, storeys=kept) for lift, kept in stops if len(kept) > 1),
    )


def write_own_building(path: Path, floor: BuildingFloor) -> None:
    """Write a building that was read or stacked. The plan of storey k of ``b.json`` is written as ``b.k.plan.webp``.

    Raises:
        OSError: the folder is absent or cannot be written to.
    """
    drawn = unstack(floor)
    storeys = ",\n".join(
        f'{{"name": {json.dumps(one.name)}, "elevation_m": {json.dumps(one.elevation_m)}, "map": '
        f"{write_own_text(path.with_suffix(f'.{number}.json'), one.floor)}}}"
        for number, one in enumerate(drawn.storeys)
    )
    stairs, lifts = (json.dumps(msgspec.to_builtins(entries)) for entries in (drawn.stairs, drawn.lifts))
    text = f'{{\n"name": {json.dumps(drawn.name)},\n"units": "metres",\n"stairs": {stairs},\n"lifts": {lifts},\n'
    write_atomically(path, f'{text}"storeys": [\n{storeys}\n]\n}}\n'.encode())
