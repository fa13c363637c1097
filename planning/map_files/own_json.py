"""Reads and writes the project's own map files.

They are JSON, ``{"name", "units": "metres", "outer", "holes", "source"}``, with rings as lists of [x, y]. ``unwalled``,
with ``outer`` and ``holes`` of its own, is floor and unexplored space together. ``rooms`` names rooms, and
``plan`` names a picture beside the file; `maps/README.md` describes both.
"""

from __future__ import annotations

import contextlib
import json
import os
import reprlib
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from planning.map_files.floor_polygon import FloorPolygon
from planning.map_files.names.own_rooms import read_plan_field, read_rooms
from planning.map_files.text_file import UnreadableMap

if TYPE_CHECKING:
    from planning.environment.environment import Environment

_FIELDS: Final = frozenset(
    {"name", "units", "outer", "holes", "source", "licence", "description", "unwalled", "rooms", "plan"}
)
_METRES: Final = frozenset({"metres", "meters", "metre", "meter", "m"})


def read_own_map(path: Path, content: dict[str, Any]) -> FloorPolygon:
    """The map that a file's JSON object holds; its rings are unchecked. People write fields in any letter case.

    Raises:
        UnreadableMap: a field is missing, unknown or of another kind, or the units are not metres.
    """
    content = {field.lower(): value for field, value in content.items()}
    if "outer" not in content:
        raise UnreadableMap(f'{path}: the field "outer" is missing: add it as a list of [x, y] in metres')
    unknown = sorted(content.keys() - _FIELDS)
    if unknown:
        raise UnreadableMap(f'{path}: unknown field "{unknown[0]}": a map has {", ".join(sorted(_FIELDS))}')
    units = content.get("units", "metres")
    if not isinstance(units, str) or units.strip().lower() not in _METRES:
        raise UnreadableMap(
            f'{path}: its units are {reprlib.repr(units)}: convert it to metres and write "units": "metres"'
        )
    holes = content.get("holes", [])
    if not isinstance(holes, list):
        raise UnreadableMap(f'{path}: the field "holes" is not a list of rings: write [] for none')
    name, source = content.get("name", path.stem), content.get("source", "")
    if not isinstance(name, str) or not isinstance(source, str):
        raise UnreadableMap(f'{path}: the fields "name" and "source" must be strings: put them in quotes')
    unwalled = content.get("unwalled")
    if unwalled is not None and not (isinstance(unwalled, dict) and unwalled.keys() <= {"outer", "holes"}):
        raise UnreadableMap(f'{path}: the field "unwalled" is not a map: give it "outer" and "holes", or delete it')
    beyond = None if unwalled is None else read_own_map(path, unwalled)
    rooms = read_rooms(path, content.get("rooms", []))
    plan = None if content.get("plan") is None else read_plan_field(path, content["plan"])
    assumptions: tuple[str, ...] = ()
    if plan is not None and not plan.file.is_file():
        assumptions = (f"left out: the original plan, because {plan.file.name} is not beside the map",)
        plan = None
    return FloorPolygon(name, content["outer"], tuple(holes), source, assumptions, beyond, rooms, plan)


def write_own_map(path: Path, environment: Environment) -> None:
    """Write a map, one ring per line. The write is atomic: readers see the old file or the new one.

    Coordinates read back as exactly the same floats. The original plan is written beside the map, unless its picture
    can no longer be read.
    """
    text = f'{{\n  "name": {json.dumps(environment.name)},\n  "units": "metres",\n'
    text += f'  "source": {json.dumps(environment.source)},\n{_write_rings(environment)}'
    if environment.unwalled is not None:
        text += f',\n  "unwalled": {{\n{_write_rings(environment.unwalled)}}}'
    if environment.rooms:
        rooms = ({"name": room.name, "outline": room.outline.tolist()} for room in environment.rooms)
        text += (
            ',\n  "rooms": [' + ",".join(f"\n    {json.dumps(room, ensure_ascii=False)}" for room in rooms) + "\n  ]"
        )
    if environment.plan is not None:
        from planning.map_files.pictures.underlay import underlay_as_webp  # Pillow is slow to import

        picture = path.with_suffix(".plan.webp")
        with contextlib.suppress(UnreadableMap):
            _write_atomically(picture, underlay_as_webp(environment.plan))
            text += f',\n  "plan": {json.dumps({"picture": picture.name, "bounds": environment.plan.bounds})}'
    _write_atomically(path, f"{text}\n}}\n".encode())


def _write_atomically(path: Path, content: bytes) -> None:
    handle, temporary = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(content)
        Path(temporary).chmod(0o644)
        Path(temporary).replace(path)
    except BaseException:
        Path(temporary).unlink(missing_ok=True)
        raise


def _write_rings(environment: Environment) -> str:
    rings = ",".join(f"\n    {json.dumps(hole.tolist())}" for hole in environment.holes)
    return f'  "outer": {json.dumps(environment.outer.tolist())},\n  "holes": [{rings}' + ("\n  ]" if rings else "]")
