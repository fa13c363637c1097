"""Finds the features in GeoJSON (RFC 7946), with their levels and what they mean for a floor.

Names of types and members are accepted in any letter case, because people type them freely and some programs export
capitals.
"""

from __future__ import annotations

import difflib
import re
import reprlib
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Final

from planning.environment.named_rooms import plain_name
from planning.map_files.feature_roles import (
    Climb,
    FeatureRole,
    find_climb,
    find_incline,
    find_levels,
    find_role,
    find_width,
)
from planning.map_files.floor_polygon import FloorPolygon

_LEVEL_KEYS: Final = ("level_id", "level", "floor", "ordinal", "storey")
"""Properties that say on which level a feature lies. The first that is present counts."""

_ROOM_KEYS: Final = (("name", "room_name", "roomname", "alt_name"), ("ref", "room_number", "room_no"))
"""Properties that give the name of a room, and those that give its number."""

_TYPES: Final = {
    name.lower(): name
    for name in (
        *("Polygon", "MultiPolygon", "LineString", "MultiLineString", "Point", "MultiPoint"),
        *("Feature", "FeatureCollection", "GeometryCollection"),
    )
}

_FORMS: Final = {
    "Polygon": "[[[x, y], ...]], a list of rings",
    "MultiPolygon": "[[[[x, y], ...]]], a list of polygons, which are lists of rings",
    "Point": "[x, y]",
    "MultiPoint": "[[x, y], ...], a list of points",
    "LineString": "[[x, y], ...], a list of points",
    "MultiLineString": "[[[x, y], ...]], a list of lines",
}


class BadGeoJson(ValueError):
    """An object is not valid GeoJSON. The text is one sentence with the remedy, but without the file."""


@dataclass(frozen=True, slots=True)
class FloorFeature:
    """A feature of a file, or a geometry that stands alone."""

    id: str
    name: str
    kind: str
    """The feature type in IMDF, such as ``unit``, ``opening`` or ``level``; empty in other files."""
    category: str
    level: str
    """The level as the file states it; empty if the feature has none."""
    polygons: tuple[FloorPolygon, ...]
    lines: tuple[list[list[float]], ...]
    role: FeatureRole = FeatureRole.FLOOR
    levels: tuple[str, ...] = ()
    """All levels that the feature lies on. OpenStreetMap writes several as ``0;1`` or ``0-2``."""
    doors: tuple[list[float], ...] = ()
    """The feature's points, if it is an opening."""
    width_m: float | None = None
    unread: int = 0
    """Number of the feature's geometries whose type GeoJSON does not have, such as CurvePolygon."""
    room: str = ""
    """The feature's own name and number. If the feature is a room, this text becomes the room's name."""
    climb: Climb | None = None
    is_walled: bool = False
    """Whether the feature is entered through doors only, as the units of IMDF and the rooms of OpenStreetMap are."""
    incline: int = 0
    """1 if the feature's lines lead up, -1 if they lead down, 0 if it has no incline."""
    is_repeated: bool = False
    """Whether the feature is repeated on each of its levels, instead of spanning them."""
    spot: list[float] | None = None
    """The feature's position, if it is a point and not a door."""
    building_id: str = ""
    """The id of the building, if the feature is a level of IMDF."""


def find_features(node: Any, name: str) -> list[FloorFeature]:
    """Return all features below a GeoJSON object, each with its own name or the name of the object around it.

    Skips parts without coordinates, as RFC 7946 §3.1 treats them as null objects.

    Raises:
        BadGeoJson: an object is incomplete or of the wrong form.
        RecursionError: collections are nested some hundreds deep.
    """
    return list(_walk(node, name, "it"))


def members(node: Any) -> dict[str, Any]:
    """Return the members of a JSON object, also under their lower-case names; empty for any other value."""
    return {str(key).lower(): value for key, value in node.items()} | node if isinstance(node, dict) else {}


def _walk(node: Any, name: str, place: str) -> Iterator[FloorFeature]:
    has = members(node)
    kind = _type_of(has, place) or ("Feature" if "geometry" in has else "")
    if kind == "FeatureCollection":
        for number, feature in enumerate(_list_of(has, "features", place), 1):
            yield from _walk(feature, text_of(has.get("name")) or name, f"feature {number}")
        return

    properties = members(has.get("properties")) if kind == "Feature" else {}
    properties = members(properties.get("tags")) | properties  # some OpenStreetMap exports nest properties in "tags"
    geometry = has.get("geometry") if kind == "Feature" else node
    name = text_of(properties.get("name")) or name
    level = next((properties[key] for key in _LEVEL_KEYS if properties.get(key) is not None), "")
    feature_type = str(has.get("feature_type") or properties.get("feature_type") or "").lower()
    role = find_role(feature_type, properties)

    polygons = []
    lines = []
    doors = []
    geometries = list(_geometries(geometry, place, role is FeatureRole.OPENING))
    for form, coordinates in geometries:
        if not coordinates or not coordinates[0]:
            continue
        first = coordinates[0]
        if form == "Point":
            doors += first
        elif form == "Polygon" or (
            role in (FeatureRole.ROOM, FeatureRole.AREA) and len(first) > 3 and first[0] == first[-1]
        ):
            polygons.append(FloorPolygon(name, first, tuple(ring for ring in coordinates[1:] if ring)))
        else:
            lines.append(first)

    yield FloorFeature(
        id=str(has.get("id", "")),
        name=name,
        kind=feature_type,
        category=str(properties.get("category") or "").lower(),
        level=str(level),
        polygons=tuple(polygons),
        lines=tuple(lines),
        role=role,
        levels=find_levels(level, properties),
        doors=tuple(doors),
        width_m=find_width(properties),
        unread=sum(not form for form, _ in geometries),
        room=_name_room(properties),
        climb=find_climb(feature_type, properties),
        is_walled=feature_type == "unit" or str(properties.get("indoor")).lower() == "room",
        incline=find_incline(properties),
        is_repeated=properties.get("repeat_on") is not None,
        spot=None if doors else _find_spot(geometry),
        building_id=str(ids[0]) if isinstance(ids := properties.get("building_ids"), list) and ids else "",
    )


def _find_spot(geometry: Any) -> list[float] | None:
    match members(geometry):
        case {"type": str(kind), "coordinates": [int() | float() as x, int() | float() as y, *_]} if (
            kind.lower() == "point"
        ):
            return [x, y]
    return None


def _name_room(properties: dict[str, Any]) -> str:
    """The name of a feature and its number together; empty if it has neither."""
    name, number = (
        next(filter(None, (plain_name(text_of(properties.get(key))) for key in keys)), "") for keys in _ROOM_KEYS
    )
    return plain_name(name if number in name.split() or number == name else f"{name} {number}")


def _geometries(node: Any, place: str, with_points: bool) -> Iterator[tuple[str, list[list[list[float]]]]]:
    """Yield each Point, LineString and Polygon with its coordinates as a list of rings; "" for unknown types."""
    if node is None:
        return
    has = members(node)
    kind = _type_of(has, place)
    form = kind.removeprefix("Multi")
    if not kind:
        yield "", []
    elif kind == "GeometryCollection":
        for geometry in _list_of(has, "geometries", place):
            yield from _geometries(geometry, place, with_points)
    elif kind in _FORMS and (with_points or form != "Point"):
        parts = _list_of(has, "coordinates", place)
        try:
            for part in parts if kind.startswith("Multi") else [parts]:
                rings = part if form == "Polygon" else [part] if form == "LineString" else [[part]]
                # A third coordinate is a height, which a floor plan does not need.
                yield form, [[position[:2] for position in ring] for ring in rings]
        except (TypeError, KeyError):
            whose = "its coordinates" if place == "it" else f"the coordinates of {place}"
            raise BadGeoJson(f"{whose} are not a {kind}: write {_FORMS[kind]}") from None


def _type_of(has: dict[str, Any], place: str) -> str:
    """Return an object's type, as GeoJSON spells it.

    For an unknown type, the result is empty if the object is nested and the type does not look like a typo.
    """
    if not isinstance(has.get("type"), str):
        raise BadGeoJson(f'{place} has no "type": write one of GeoJSON, such as "Feature" or "Polygon"')
    letters = re.sub("[^a-z]", "", has["type"].lower())
    if letters in _TYPES:
        return _TYPES[letters]
    close = difflib.get_close_matches(letters, _TYPES, n=1, cutoff=0.75)
    if not close and place != "it":
        return ""
    remedy = f'write "{_TYPES[close[0]]}"' if close else "save it as GeoJSON"
    raise BadGeoJson(f"{place} has the type {reprlib.repr(has['type'])}, which GeoJSON does not know: {remedy}")


def _list_of(has: dict[str, Any], member: str, place: str) -> list[Any]:
    if not isinstance(has.get(member), list):
        raise BadGeoJson(f'{place} has the type "{has["type"]}" and no list "{member}": add it, or delete the object')
    found: list[Any] = has[member]
    return found


def text_of(name: Any) -> str:
    """A name as text. IMDF has one for each language; the first is taken. Empty if there is none."""
    if isinstance(name, dict):
        name = next(iter(name.values()), None)
    return "" if name is None else str(name)
