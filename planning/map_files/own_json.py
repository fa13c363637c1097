"""Reads and writes the project's own map files.

The files are JSON, ``{"name", "units": "metres", "outer", "holes", "source"}``, with rings as lists of [x, y].
``unwalled`` is floor and unexplored space together, and has its own ``outer`` and ``holes``. ``rooms`` names rooms, and
``plan`` names a picture beside the file; `maps/README.md` describes both. ``see_through`` is a list of areas, and each
entry of ``doubts`` also has a list of areas. An area is a ring, or has ``outer`` and ``holes``.
"""

from __future__ import annotations

import contextlib
import json
import os
import reprlib
import tempfile
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final, get_args

import shapely

from planning.environment.plan_doubts import DoubtKind, PlanDoubt
from planning.environment.polygon_validation import read_ring
from planning.map_files.floor_polygon import FloorPolygon
from planning.map_files.names.own_rooms import read_plan_field, read_rooms
from planning.map_files.text_file import UnreadableMap

if TYPE_CHECKING:
    from planning.environment.environment import Environment

_FIELDS: Final = frozenset(
    {"name", "units", "outer", "holes", "source", "licence", "description", "unwalled", "rooms", "plan"}
    | {"see_through", "doubts"}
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

    name = content.get("name", path.stem)
    source = content.get("source", "")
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

    floor = FloorPolygon(
        name,
        content["outer"],
        tuple(holes),
        source=source,
        assumptions=assumptions,
        unwalled=beyond,
        rooms=rooms,
        plan=plan,
    )
    see_through = _read_areas(path, "see_through", content.get("see_through", []))
    return replace(floor, see_through=see_through, doubts=_read_doubts(path, content.get("doubts", [])))


def _read_areas(path: Path, field: str, entries: Any) -> tuple[shapely.Polygon, ...]:
    """Read the areas of a field. Raises UnreadableMap if an area is not a simple polygon."""
    if not isinstance(entries, list):
        raise UnreadableMap(f'{path}: the field "{field}" is not a list of rings: write [] for none')
    areas = []
    for number, entry in enumerate(entries, start=1):
        match entry:
            case {"outer": outer, "holes": [*holes]}:
                rings = [outer, *holes]
            case _:
                rings = [entry]
        try:
            outer, *holes = (read_ring(ring, index) for index, ring in enumerate(rings))
            area = shapely.Polygon(outer, holes)
        except ValueError:
            area = shapely.Polygon()
        if not area.area or not area.is_valid:
            raise UnreadableMap(
                f'{path}: area {number} of "{field}" is no ring: give three or more [x, y] whose sides do not cross'
            )
        areas.append(area)
    return tuple(areas)


def _read_doubts(path: Path, entries: Any) -> tuple[PlanDoubt, ...]:
    doubts = []
    for entry in entries if isinstance(entries, list) else [None]:
        match entry:
            case {"kind": kind, "size": int(size) | float(size), "areas": [_, *_] as areas, **rest} if (
                kind in get_args(DoubtKind) and 0 <= size < 1e9
            ):
                shape = shapely.MultiPolygon(_read_areas(path, "doubts", areas))
                doubts.append(PlanDoubt(kind, shape, size, str(rest.get("detail", ""))))
            case _:
                raise UnreadableMap(f'{path}: the field "doubts" is not as Sightline has written it: delete it')
    return tuple(doubts)


def write_own_map(path: Path, environment: Environment) -> None:
    """Write a map, one ring per line. The write is atomic: readers see the old file or the new one.

    Coordinates read back as exactly the same floats. The original plan is written beside the map, unless its picture
    can no longer be read.
    """
    write_atomically(path, f"{write_own_text(path, environment)}\n".encode())


def write_own_text(path: Path, environment: Environment) -> str:
    """The JSON of a map that is to be saved under a path. Its original plan is written beside that path."""
    text = f'{{\n  "name": {json.dumps(environment.name)},\n  "units": "metres",\n'
    text += f'  "source": {json.dumps(environment.source)},\n{_write_rings(environment)}'
    if environment.unwalled is not None:
        text += f',\n  "unwalled": {{\n{_write_rings(environment.unwalled)}}}'
    if environment.rooms:
        rooms = ({"name": room.name, "outline": room.outline.tolist()} for room in environment.rooms)
        text += _write_list("rooms", rooms)
    if environment.see_through:
        text += _write_list("see_through", map(_write_area, environment.see_through))
    if environment.doubts:
        doubts = (
            {"kind": it.kind, "size": round(it.size, 2), "areas": [*map(_write_area, shapely.get_parts(it.shape))]}
            | ({"detail": it.detail} if it.detail else {})
            for it in environment.doubts
        )
        text += _write_list("doubts", doubts)
    if environment.plan is not None:
        from planning.map_files.pictures.underlay import underlay_as_webp  # Pillow is slow to import

        picture = path.with_suffix(".plan.webp")
        with contextlib.suppress(UnreadableMap):
            write_atomically(picture, underlay_as_webp(environment.plan))
            text += f',\n  "plan": {json.dumps({"picture": picture.name, "bounds": environment.plan.bounds})}'
    return f"{text}\n}}"


def _write_list(field: str, entries: Iterable[object]) -> str:
    return f',\n  "{field}": [' + ",".join(f"\n    {json.dumps(it, ensure_ascii=False)}" for it in entries) + "\n  ]"


def _write_area(area: shapely.Polygon) -> object:
    outer, *holes = (shapely.get_coordinates(ring)[:-1].tolist() for ring in shapely.get_rings(area))
    return {"outer": outer, "holes": holes} if holes else outer


def write_atomically(path: Path, content: bytes) -> None:
    """Write a file so that readers see the old one or the new one."""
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
