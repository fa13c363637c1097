"""Reads and writes the project's own map files.

They are JSON, ``{"name", "units": "metres", "outer", "holes", "source"}``, with rings as lists of [x, y]. ``unwalled``,
with ``outer`` and ``holes`` of its own, is floor and unexplored space together.
"""

from __future__ import annotations

import json
import os
import reprlib
import tempfile
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from planning.map_files.floor_polygon import FloorPolygon
from planning.map_files.text_file import UnreadableMap

if TYPE_CHECKING:
    from planning.environment.environment import Environment

_FIELDS: Final = frozenset({"name", "units", "outer", "holes", "source", "licence", "description", "unwalled"})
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
    return FloorPolygon(name, content["outer"], tuple(holes), source, unwalled=beyond)


def write_own_map(path: Path, environment: Environment) -> None:
    """Write a map, one ring per line. The write is atomic: readers see the old file or the new one.

    Coordinates read back as exactly the same floats.
    """
    text = f'{{\n  "name": {json.dumps(environment.name)},\n  "units": "metres",\n'
    text += f'  "source": {json.dumps(environment.source)},\n{_write_rings(environment)}'
    if environment.unwalled is not None:
        text += f',\n  "unwalled": {{\n{_write_rings(environment.unwalled)}}}'
    text += "\n}\n"
    handle, temporary = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
    try:
        with os.fdopen(handle, "w", encoding="utf-8") as file:
            file.write(text)
        Path(temporary).chmod(0o644)
        Path(temporary).replace(path)
    except BaseException:
        Path(temporary).unlink(missing_ok=True)
        raise


def _write_rings(environment: Environment) -> str:
    rings = ",".join(f"\n    {json.dumps(hole.tolist())}" for hole in environment.holes)
    return f'  "outer": {json.dumps(environment.outer.tolist())},\n  "holes": [{rings}' + ("\n  ]" if rings else "]")
