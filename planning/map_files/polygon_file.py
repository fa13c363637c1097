"""Reads polygon maps: the project's own JSON, GeoJSON, OpenStreetMap's files and well-known text (WKT).

GeoJSON may be a Polygon, MultiPolygon, GeometryCollection, Feature or FeatureCollection, and WKT may contain several
geometries. Their coordinates are metres, or those of a reference system that
:mod:`planning.map_files.reference_systems` converts.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any

import numpy as np

from maps.user_text import DecodedText
from planning.arrays import Floats
from planning.environment.polygon_validation import InvalidEnvironment, read_ring, signed_area
from planning.map_files.choices import Choices
from planning.map_files.feature_roles import FeatureRole
from planning.map_files.floor_polygon import FloorPolygon
from planning.map_files.geojson import BadGeoJson, FloorFeature, find_features, members, text_of
from planning.map_files.level_spellings import with_agreed_levels
from planning.map_files.osm_file import BadOsm, is_osm_xml, is_overpass_json, parse_osm_xml, to_geojson
from planning.map_files.own_json import read_own_map
from planning.map_files.reference_systems import (
    Conversion,
    UnsuitableSystem,
    check_together,
    find_conversion,
    name_system,
)
from planning.map_files.rooms import (
    ADD_DOORS,
    LevelDrawing,
    choose_level,
    count_outdoors,
    list_levels,
    make_floor,
    set_apart,
    shape_of,
)
from planning.map_files.storeys.level_choice import tell_of_others
from planning.map_files.text_file import MOST_CORNERS, UnreadableMap, check_points, read_text
from planning.map_files.well_known_text import BadText, is_well_known_text, parse
from planning.map_files.zipped_file import find_units, size_of

FORMATS = (
    "name a .json, .geojson or .wkt file with polygons, an archive of IMDF, OpenStreetMap's .osm, a model as .ifc, a "
    "plan as .dxf, .pdf, .svg or .png, or the .yaml of an occupancy grid or a building"
)
"""The list of map formats, for a user who has named another kind of file."""

_BESIDE_UNITS = ("opening", "level", "building", "fixture", "kiosk")
"""The other files of IMDF that matter for a floor."""

_OF_ROOMS = (FeatureRole.FLOOR, FeatureRole.ROOM, FeatureRole.AREA, FeatureRole.OUTDOORS)

_OF_GEOJSON = frozenset({"type", "features", "geometry", "geometries", "coordinates"})
"""Members that only GeoJSON has."""


_TOO_DEEP = "its lists are nested too deeply for a map: rings are lists of points"


@dataclass(frozen=True)
class FeatureFile:
    """The features of all levels of GeoJSON, in the file's own coordinates."""

    path: Path
    """The file that the user named or, if that is an archive, the file within it."""
    name: str
    features: Sequence[FloorFeature]
    system: str
    """The reference system of the coordinates; empty if the file names none."""
    assumptions: tuple[str, ...] = ()
    """Lines about what is left out on all levels."""

    @property
    def level_names(self) -> dict[str, str]:
        """The names of the levels of IMDF, by their ids. Levels that share a name also get their building's name."""
        levels = [it for it in self.features if it.kind == "level"]
        buildings = {it.id: it.name.replace(",", "") for it in self.features if it.kind == "building"}
        counts = Counter(it.name for it in levels)
        seen = Counter[str]()
        names = {}
        for it in levels:
            name = it.name if counts[it.name] == 1 else f"{buildings.get(it.building_id, '')[:18]} {it.name}".strip()
            seen[name] += 1
            names[it.id] = name if seen[name] == 1 else f"{name} ({seen[name]})"
        return names

    @property
    def is_of_rooms(self) -> bool:
        """Whether the file draws rooms as IMDF or OpenStreetMap does, so that each room is meant to be entered."""
        return any(it.kind == "unit" or it.role in (FeatureRole.ROOM, FeatureRole.AREA) for it in self.features)

    def find_conversion(self, features: Sequence[FloorFeature]) -> Conversion | None:
        """Return the conversion to metres, with the origin in the middle of some features; None if none is needed."""
        return _find_conversion(self.path, [polygon for it in features for polygon in it.polygons], self.system)

    def in_metres(self, feature: FloorFeature, points: list[list[float]], conversion: Conversion | None) -> Floats:
        """Convert some points of a feature to metres, (n, 2). Raises UnreadableMap if a point is invalid."""
        try:
            array = np.array(points, dtype=np.float64).reshape(len(points), 2)
        except (TypeError, ValueError, OverflowError):
            array = np.full((1, 2), np.nan)
        if not np.isfinite(array).all():
            raise UnreadableMap(
                f"{self.path}: a door or a wall of '{feature.name}' has a point that is not [x, y]: correct it"
            )
        return array if conversion is None else conversion.to_metres(array)

    def draw(self, features: Sequence[FloorFeature], conversion: Conversion | None) -> LevelDrawing:
        """The features of one level in metres."""
        in_metres = partial(self.in_metres, conversion=conversion)
        polygons = [polygon for it in features for polygon in it.polygons]
        lines = [(it, line) for it in features for line in it.lines if len(line) > 1]
        roles = [it.role for it in features for _ in it.polygons]
        return LevelDrawing(
            polygons=list(zip(roles, _convert(polygons, conversion), strict=True)),
            openings=[in_metres(it, line) for it, line in lines if it.role is FeatureRole.OPENING],
            doors=[(in_metres(it, [point])[0], it.width_m) for it in features for point in it.doors],
            walls=[in_metres(it, line) for it, line in lines if it.role is FeatureRole.SOLID],
            other_lines=sum(it.role not in (FeatureRole.OPENING, FeatureRole.SOLID) for it, _ in lines),
        )

    def make_floor(
        self, features: Sequence[FloorFeature], drawing: LevelDrawing, containing: Floats | None, choices: Choices
    ) -> FloorPolygon:
        """The floor of one level, from its features and their drawing. Raises as :func:`read_polygon_file`."""
        name = choices.name or self.name if self.path == choices.path else f"{self.name} {choices.name or ''}".strip()
        apart = "nothing joins the others to it, such as features of the kind opening"
        floor = _make_floor(self.path, drawing, name, containing, choices, apart)
        rooms = [it.room if it.role in _OF_ROOMS else "" for it in features for _ in it.polygons]
        named = [(room, shape_of(polygon)) for room, (_, polygon) in zip(rooms, drawing.polygons, strict=True) if room]
        floor = replace(floor, named=tuple(named))
        if unread := sum(it.unread for it in features):
            said = f"left out: {unread} of its geometries, whose types GeoJSON does not have; save curves as polygons"
            return replace(floor, assumptions=(*floor.assumptions, said))
        return floor


def read_polygon_file(path: Path, containing: Floats | None = None, level: str | None = None) -> FloorPolygon:
    """Read a polygon map.

    Args:
        path: ``.json``, ``.geojson`` or ``.wkt``; the content decides on the format, not the suffix. Or an archive of
            IMDF, zipped or as a folder.
        containing: (2,) metres: of several polygons, take the one that holds this point, else the largest.
        level: name of a level, in a file that has several; ``inner=...`` and ``part=largest`` may follow.

    Returns:
        Rings in metres, unchecked.

    Raises:
        UnreadableMap: the file is absent or unreadable, of another format, or in units that cannot be converted; or
            little of its floor is connected.
        InvalidEnvironment: one of several polygons has no rings of points.
    """
    choices = Choices(path, level, "inner", "height")
    units = find_units(path)
    text = read_text(units or path, FORMATS)
    try:
        if units is None:
            polygon = _find_polygon(path, text, containing, choices)
        else:
            polygon = _read_geojson(units, _parse_json(units, text), containing, choices)
    except RecursionError:
        raise UnreadableMap(f"{path}: {_TOO_DEEP}") from None
    if text.is_guess:
        said = "text in an old code page, read as that of Western Europe: names may look wrong"
        return replace(polygon, assumptions=(said, *polygon.assumptions))
    return polygon


def _find_polygon(path: Path, text: DecodedText, containing: Floats | None, choices: Choices) -> FloorPolygon:
    if _is_text(path, text):
        check_points(path, text.content, ",")
        try:
            found = parse(text.content)
        except BadText as error:
            raise UnreadableMap(f"{path}: {error}") from None
        polygons = [FloorPolygon(path.stem, rings[0], tuple(rings[1:])) for rings in found.polygons if rings]
        system = " ".join(f"SRID {number}" for number in found.reference_systems if number)
        polygons = _convert(polygons, _find_conversion(path, polygons, system))
        drawing = LevelDrawing(polygons=[(FeatureRole.FLOOR, polygon) for polygon in polygons])
        return _make_floor(path, drawing, path.stem, containing, choices, "the others are not connected to it")

    content = _parse_json(path, text)
    if not isinstance(content, dict):
        raise UnreadableMap(
            f'{path}: the file holds no JSON object: expected {{"outer": [[x, y], ...], ...}} or GeoJSON'
        )
    if _is_geojson(content):
        return _read_geojson(path, content, containing, choices)
    return read_own_map(path, content)


def read_features(path: Path) -> FeatureFile | None:
    """The features of GeoJSON or of an archive of IMDF; None for another kind of polygon map.

    Raises:
        UnreadableMap: the file is absent or unreadable.
    """
    units = find_units(path)
    text = read_text(units or path, FORMATS)
    if units is None and _is_text(path, text):
        return None
    try:
        content = _parse_json(units or path, text)
        return _gather(units or path, content, path) if units or _is_geojson(content) else None
    except RecursionError:
        raise UnreadableMap(f"{path}: {_TOO_DEEP}") from None


def _is_text(path: Path, text: DecodedText) -> bool:
    return path.suffix.lower() == ".wkt" or is_well_known_text(text.content)


def _is_geojson(content: Any) -> bool:
    has = members(content)
    return "outer" not in has and (not has.keys().isdisjoint(_OF_GEOJSON) or is_overpass_json(content))


def _gather(path: Path, content: Any, named: Path) -> FeatureFile:
    """Collect the features of a file.

    ``named`` is the path that the user gave. ``path`` is the same file, or a file within that archive.
    """
    said = []
    if is_overpass_json(content):
        try:
            content, incomplete = to_geojson(content)
        except BadOsm as error:
            raise UnreadableMap(f"{path}: {error}") from None
        if incomplete:
            said.append(f"left out: {incomplete:,} of its ways and areas, as the file lacks some of their nodes")

    features = _find_features(path, content)
    has = members(content)
    for kind in _BESIDE_UNITS if path.stem == "unit" else ():
        if size_of(file := path.with_name(f"{kind}.geojson")) is not None:
            features += _find_features(file, _parse_json(file, read_text(file, FORMATS)))

    name = (text_of(has.get("name")) or path.stem) if path == named else named.stem
    if count := count_outdoors(features):
        noun = "areas" if count > 1 else "area"
        said.append(f"not counted as floor: {count:,} outdoor {noun}; give a room the tag indoor=room")
    return FeatureFile(path, name, with_agreed_levels(features), name_system(has.get("crs")), tuple(said))


def _read_geojson(path: Path, content: Any, containing: Floats | None, choices: Choices) -> FloorPolygon:
    """The floor of one level."""
    file = _gather(path, content, choices.path)
    features = choose_level(choices, file.features, file.level_names, choices.name)
    floor = file.make_floor(features, file.draw(features, file.find_conversion(features)), containing, choices)
    others = tell_of_others(choices, len(list_levels(file.features, file.level_names)))
    return replace(floor, assumptions=(*floor.assumptions, *file.assumptions, *others), is_of_rooms=file.is_of_rooms)


def _make_floor(
    path: Path, drawing: LevelDrawing, name: str, containing: Floats | None, choices: Choices, apart: str
) -> FloorPolygon:
    """Join the polygons of a level into a floor. If they cannot be joined, return one of them.

    ``apart`` is the reason that is reported for leaving the other polygons out.
    """
    polygons = [polygon for _, polygon in drawing.polygons]
    said: list[str] = []
    needs_joining = len(polygons) > 1 or (polygons and drawing.walls)
    if needs_joining and _count_corners(polygons) <= MOST_CORNERS:  # a file with more corners shows a town
        try:
            joined, polygons, said = make_floor(drawing, containing, choices)
        except InvalidEnvironment as error:
            raise InvalidEnvironment(f"{path}: {error}") from None
    else:
        joined = None

    if drawing.other_lines:
        noun = "lines" if drawing.other_lines > 1 else "line"
        lines = f"{drawing.other_lines:,} {noun}"
        said.append(f'left out: {lines}; a line is a wall if it has the property "type": "wall"')

    if joined is not None:
        converted = drawing.polygons[0][1].assumptions
        return replace(joined, name=name, assumptions=(*converted, *joined.assumptions, *said))
    chosen = _choose_polygon(path, polygons, containing, choices, apart)
    return replace(chosen, assumptions=(*chosen.assumptions, *said))


def _count_corners(polygons: Sequence[FloorPolygon]) -> int:
    return sum(len(np.asarray(ring)) for it in polygons for ring in (it.outer, *it.holes))


def _find_features(path: Path, content: Any) -> list[FloorFeature]:
    try:
        return find_features(content, path.stem)
    except BadGeoJson as error:
        raise UnreadableMap(f"{path}: {error}") from None


def _parse_json(path: Path, text: DecodedText) -> Any:
    """Return the content of a JSON file. OpenStreetMap's XML is converted to the form of its JSON."""
    if is_osm_xml(text.content):
        check_points(path, text.content, "<node")
        try:
            return parse_osm_xml(text.content)
        except BadOsm as error:
            raise UnreadableMap(f"{path}: {error}") from None
    check_points(path, text.content, "[")
    try:
        return json.loads(text.content)
    except json.JSONDecodeError as error:
        if path.suffix.lower() not in {".json", ".geojson"}:
            raise UnreadableMap(f"{path}: this is not a map: {FORMATS}") from None
        remedy = "save the file as UTF-8, or correct it there" if text.is_guess else "correct it there"
        raise UnreadableMap(
            f"{path}: bad JSON at line {error.lineno}, column {error.colno} ({error.msg}): {remedy}"
        ) from None
    except ValueError:  # Python reads integers of at most 4300 digits
        raise UnreadableMap(f"{path}: it holds a number of thousands of digits: give coordinates in metres") from None


def _find_conversion(path: Path, polygons: Sequence[FloorPolygon], system: str) -> Conversion | None:
    """Return the conversion of a file's polygons to metres; None if they are in metres already.

    ``system`` is their reference system; empty if the file names none.
    """
    try:
        rings = [read_ring(ring, index) for it in polygons for index, ring in enumerate((it.outer, *it.holes))]
        if rings:
            check_together(rings)
        return find_conversion(system, np.concatenate(rings)) if rings else None
    except InvalidEnvironment as error:
        raise InvalidEnvironment(f"{path}: {error}") from None
    except UnsuitableSystem as error:
        raise UnreadableMap(f"{path}: {error}") from None


def _convert(polygons: list[FloorPolygon], conversion: Conversion | None) -> list[FloorPolygon]:
    if conversion is None:
        return polygons
    return [
        replace(
            it,
            outer=conversion.to_metres(np.array(it.outer, dtype=np.float64)),
            holes=tuple(conversion.to_metres(np.array(hole, dtype=np.float64)) for hole in it.holes),
            assumptions=(conversion.assumption,),
        )
        for it in polygons
    ]


def _choose_polygon(
    path: Path, candidates: Sequence[FloorPolygon], containing: Floats | None, choices: Choices, apart: str
) -> FloorPolygon:
    """The polygon that holds the point, or the largest; ``apart`` says why the others are left out."""
    if not candidates:
        raise UnreadableMap(f"{path}: it holds no Polygon or MultiPolygon: draw the free space as a polygon")
    if len(candidates) == 1:
        return candidates[0]
    measured = [(_measure(path, candidate, containing), candidate) for candidate in candidates]
    (_, area_m2), chosen = max(measured, key=lambda pair: pair[0])
    choices.question_part(area_m2, sum(area for (_, area), _ in measured), containing, ADD_DOORS)
    is_town = _count_corners(candidates) > MOST_CORNERS
    others = [] if is_town else [shape_of(it) for it in candidates if it is not chosen]
    said = f"1 of {len(candidates)} polygons; {apart}"
    return replace(chosen, assumptions=(*chosen.assumptions, said), cut_off=set_apart(others, shape_of(chosen)))


def _measure(path: Path, candidate: FloorPolygon, containing: Floats | None) -> tuple[bool, float]:
    """Key for the choice among polygons: whether the polygon holds the point, then its area."""
    try:
        rings = [read_ring(points, index) for index, points in enumerate([candidate.outer, *candidate.holes])]
    except InvalidEnvironment as error:
        raise InvalidEnvironment(f"{path}: {error}") from None
    area = abs(signed_area(rings[0])) - sum(abs(signed_area(ring)) for ring in rings[1:])
    if containing is None:
        return False, area
    from planning.environment.point_in_rings import rings_hold  # slow to import

    walls = np.concatenate([np.stack([ring, np.roll(ring, -1, axis=0)], axis=1) for ring in rings])
    walls = walls[np.any(walls[:, 0] != walls[:, 1], axis=1)]
    walls.flags.writeable = False  # as in an Environment, for which the kernel is compiled
    return bool(rings_hold(containing[0], containing[1], walls, 1e-9)), area
