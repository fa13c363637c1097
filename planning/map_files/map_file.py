"""Chooses the reader or the writer of a map file.

Modules that are slow to import are imported only when a file needs them. So a file that is too large is refused without
that delay.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final, NamedTuple, cast

import numpy as np

from planning.arrays import Floats
from planning.environment.polygon_validation import InvalidEnvironment
from planning.map_files.choices import Choices
from planning.map_files.floor_polygon import FloorPolygon
from planning.map_files.grid_file import read_yaml
from planning.map_files.other_kinds import kind_by_name
from planning.map_files.own_json import write_own_map
from planning.map_files.polygon_file import FORMATS, read_features, read_polygon_file
from planning.map_files.storeys.level_choice import may_be_several
from planning.map_files.text_file import (
    MOST_BYTES,
    MOST_IFC_BYTES,
    UnreadableMap,
    check_corners,
    check_size,
    is_plan,
    read_text,
    split_level,
)

if TYPE_CHECKING:
    from planning.environment.building_floor import BuildingFloor
    from planning.environment.environment import Environment

MOST_YAML_BYTES: Final = 2_000_000
"""Size limit of a YAML file. Parsing YAML takes a second or two per megabyte."""

_LEVELS: Final = re.compile(r"^levels\s*:", re.MULTILINE)
"""Matches the key that distinguishes a building's YAML file from a grid's."""


class MapRequest(NamedTuple):
    """The arguments of a reader; see :func:`read_map`."""

    file: Path
    level: str | None
    containing: Floats | None
    tolerance_m: float | None


class MapFormat(NamedTuple):
    """A kind of map file. The commands and the editor accept every format in :data:`MAP_FORMATS`."""

    endings: tuple[str, ...]
    """The endings of the names of such files, in lower case."""
    read: Callable[[MapRequest], Environment]
    """The reader. It raises UnreadableMap with one sentence that names file, position and remedy."""
    most_bytes: int = MOST_BYTES


def read_map(path: Path, containing: Floats | None = None, tolerance_m: float | None = None) -> Environment:
    """Read a map file of any format; see :meth:`planning.environment.Environment.load`.

    Args:
        path: the file. If the file has several levels, append ``#`` and the name of a level. ``#all`` or several
            names give a :class:`planning.environment.building_floor.BuildingFloor`.
        containing: (2,) metres: a point in the part of the floor that is wanted, or None.
        tolerance_m: the tolerance of the outline of an occupancy grid; None: the reader's default.

    Raises:
        UnreadableMap: the file is absent, too large, or not a map.
    """
    file, level = split_level(path)
    asked = MapRequest(file, level, containing, tolerance_m)
    if kind := kind_by_name(file):
        raise UnreadableMap(f"{file}: this is {kind}")
    if is_plan(file):
        from planning.map_files.pictures.picture_file import read_plan

        return read_plan(file, level, containing)
    chosen = format_of(file)
    check_size(file, chosen.most_bytes)
    return chosen.read(asked)


def format_of(file: Path) -> MapFormat:
    """Return the format that a file's ending indicates. Any other file is searched for polygons."""
    return next((one for one in MAP_FORMATS if file.suffix.lower() in one.endings), MAP_FORMATS[-1])


def _read_yaml(asked: MapRequest) -> Environment:
    file, level, containing, tolerance_m = asked
    check_size(file, MOST_YAML_BYTES)
    text = read_text(file, FORMATS).content
    if not _LEVELS.search(text):
        from planning.map_files.occupancy_grid import load_occupancy_grid

        return load_occupancy_grid(file, containing, tolerance_m, Choices(file, level))
    from planning.map_files.building_file import check_items, read_building

    check_items(file, text)
    return read_building(file, read_yaml(file), level, containing)


def _read_ifc(asked: MapRequest) -> Environment:
    from planning.map_files.ifc.ifc_file import read_ifc

    return read_ifc(asked.file, asked.level, asked.containing)


def _read_dxf(asked: MapRequest) -> Environment:
    from planning.map_files.cad.dxf_file import read_dxf

    return read_dxf(asked.file, asked.level, asked.containing)


def _read_polygons(asked: MapRequest) -> Environment:
    file, level, containing, _ = asked
    if file.suffix.lower() == ".json" and (content := _find_building(file)) is not None:
        from planning.map_files.storeys.own_building import read_own_building

        return read_own_building(Choices(file, level), content, lambda polygon: _bound(file, polygon, None))

    choices = Choices(file, level, "inner", "height")
    if may_be_several(choices) and (features := read_features(file)) is not None:
        from planning.map_files.storeys.geojson_levels import read_levels

        if (building := read_levels(features, choices, containing, partial(_bound, file))) is not None:
            return building

    polygon = read_polygon_file(file, containing, level)
    floor = _bound(file, polygon, containing)
    if not polygon.is_of_rooms:
        return floor
    from planning.map_files.storeys.building_doubts import with_parts_in_doubt

    return with_parts_in_doubt(floor)


MAP_FORMATS: Final = (
    MapFormat((".yaml", ".yml"), _read_yaml),
    MapFormat(("unit.geojson",), _read_polygons),
    MapFormat((".ifc",), _read_ifc, MOST_IFC_BYTES),
    MapFormat((".osm",), _read_polygons),
    MapFormat((".dxf",), _read_dxf),
    MapFormat((".zip", ".json", ".geojson", ".wkt"), _read_polygons),
)
"""All formats except pictures. If several files belong together, the map is the file whose ending comes first here."""

MAP_ENDINGS: Final = tuple(ending for one in MAP_FORMATS for ending in one.endings)


def write_map(path: Path, floor: Environment) -> None:
    """Write a floor or a building as the project's JSON; see :meth:`planning.environment.Environment.save`."""
    if floor.building is None:
        write_own_map(path, floor)
    else:
        from planning.map_files.storeys.own_building import write_own_building

        write_own_building(path, cast("BuildingFloor", floor))


def _find_building(file: Path) -> dict[str, Any] | None:
    """Return the content of a JSON file if it is a building in Sightline's own format; otherwise None.

    Invalid JSON also gives None, because the reader of polygons reports that error.
    """
    text = read_text(file, FORMATS).content
    try:
        content = json.loads(text) if '"storeys"' in text else None
    except (ValueError, RecursionError):
        return None
    return content if isinstance(content, dict) and "storeys" in content and "type" not in content else None


def _bound(file: Path, polygon: FloorPolygon, containing: Floats | None) -> Environment:
    """The map of a polygon that has been read from a file."""
    corners = sum(len(ring) for ring in (polygon.outer, *polygon.holes) if isinstance(ring, list | np.ndarray))
    check_corners(file, corners, "simplify its outlines")
    from planning.map_files.joined_obstacles import bound_free_space, without_see_through
    from planning.map_files.names.naming import with_named_polygons, with_own_rooms

    try:
        environment = without_see_through(bound_free_space(polygon, containing), polygon.see_through, containing)
    except InvalidEnvironment as error:
        raise InvalidEnvironment(f"{file}: {error}") from None
    named = with_own_rooms(with_named_polygons(environment, polygon.named), polygon.rooms)
    return named.with_plan(polygon.plan).with_doubts(polygon.doubts)
