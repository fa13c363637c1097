"""Uses the properties of a GeoJSON feature to find its meaning for a floor, and the levels on which it lies.

The words come from the Indoor Mapping Data Format (IMDF, OGC 20-094), from OpenStreetMap's Simple Indoor Tagging, and
from the values that people commonly give to properties such as ``type``.
"""

from __future__ import annotations

import re
from enum import Enum, auto
from typing import Any, Final


class FeatureRole(Enum):
    """The meaning of a feature for a floor."""

    FLOOR = auto()
    """Floor for which the file does not say whether it has walls."""
    ROOM = auto()
    """Floor with walls around it."""
    AREA = auto()
    """Floor without walls of its own."""
    OUTLINE = auto()
    """The outline of a level or a building."""
    SOLID = auto()
    """No floor: a wall, a column, stairs, a void."""
    OPENING = auto()
    """A door, as a line, a point or a polygon."""
    OTHER = auto()
    """Any other feature of IMDF, such as a section or an amenity."""
    OUTDOORS = auto()
    """A feature of OpenStreetMap outside a building, such as a lawn, a street or a car park."""


class Climb(Enum):
    """How a feature leads to another level."""

    STAIRS = auto()
    LIFT = auto()
    ESCALATOR = auto()
    SPIRAL = auto()
    RAMP = auto()


_NO_FLOOR: Final = frozenset(
    {"brick", "column", "concrete", "drywall", "glass", "structure", "wood", "opentobelow", "vegetation"}
    | {"elevator", "escalator", "movingwalkway", "stairs", "steps"}
)
"""Categories of units in IMDF that robots cannot drive on."""

_STAIRS: Final = frozenset({"stairs", "staircase", "stairway", "steps", "flight_of_stairs"})

_SOLID: Final = frozenset(
    {"wall", "walls", "column", "pillar", "obstacle", "void", "opentobelow", "shaft", "railing", "handrail"}
    | {"window", "windows", "glass"}
    | {"elevator", "lift", "escalator"}
    | _STAIRS
)
"""Words, in files other than IMDF, for features that robots cannot drive on."""

_KINDS: Final = ("indoor", "room", "barrier", "highway", "buildingpart", "type", "category", "kind", "class", "layer")
"""Properties that say what a feature is."""

_KINDS_ON_LEVEL: Final = ("building:part", "stairwell")
"""Properties that say what a feature is only if it has a level. Otherwise they describe a building's outside."""

_OF_IMDF: Final = {
    "opening": FeatureRole.OPENING,
    "fixture": FeatureRole.SOLID,
    "kiosk": FeatureRole.SOLID,
    "level": FeatureRole.OUTLINE,
    "footprint": FeatureRole.OUTLINE,
}
_OTHERS_OF_IMDF: Final = frozenset({"amenity", "anchor", "detail", "geofence", "relationship", "section", "venue"})

_INDOOR: Final = {
    "room": FeatureRole.ROOM,
    "area": FeatureRole.AREA,
    "corridor": FeatureRole.AREA,
    "level": FeatureRole.OUTLINE,
}

_OUTDOORS: Final = frozenset({"landuse", "landcover", "natural", "water", "waterway", "boundary", "place"})
"""Keys of OpenStreetMap for the ground itself."""

_OUTDOORS_WITHOUT_LEVEL: Final = frozenset(
    {"aeroway", "amenity", "area:highway", "barrier", "highway", "historic", "leisure", "man_made", "parking"}
    | {"power", "public_transport", "railway", "route", "tourism"}
)
"""Keys of OpenStreetMap for features that are indoors only if they have a level."""

_WAYS: Final = frozenset({"footway", "path", "corridor", "pedestrian", "cycleway", "service"})
"""Values of ``highway`` that are a ramp if they rise from one level to another."""

_MOST_LEVELS: Final = 200
"""Greatest number of levels in a range. A wider range, such as 2019-4711, is read as the name of one level."""


def find_role(feature_type: str, properties: dict[str, Any]) -> FeatureRole:
    """The role of a feature.

    Args:
        feature_type: the feature type of IMDF, in lower case; empty in other files.
        properties: the feature's properties, with their names in lower case.
    """
    words = {key: value.strip().lower() for key, value in properties.items() if isinstance(value, str) and value}
    if feature_type == "unit":
        return FeatureRole.SOLID if words.get("category") in _NO_FLOOR else FeatureRole.FLOOR
    if feature_type in _OF_IMDF:
        return _OF_IMDF[feature_type]
    if feature_type in _OTHERS_OF_IMDF:
        return FeatureRole.OTHER

    kinds = _find_kinds(words, properties)
    if kinds & _SOLID or words.get("stairs", "no") != "no":
        return FeatureRole.SOLID
    if words.get("indoor") in _INDOOR:
        return _INDOOR[words["indoor"]]
    has_door_key = not words.keys().isdisjoint({"door", "entrance"})  # door=no is a doorway without a leaf
    if kinds & {"door", "doors", "doorway", "opening"} or has_door_key:
        return FeatureRole.OPENING
    if words.keys() & {"building", "building:part"}:
        return FeatureRole.OUTLINE

    outdoors = _OUTDOORS if "level" in properties else _OUTDOORS | _OUTDOORS_WITHOUT_LEVEL
    if "indoor" in words:
        return FeatureRole.OUTDOORS if words["indoor"] == "no" else FeatureRole.FLOOR
    is_square = words.get("highway") in ("pedestrian", "footway") and words.keys().isdisjoint({"tunnel", "covered"})
    is_square &= str(properties.get("level")) == "0"
    return FeatureRole.OUTDOORS if is_square or not outdoors.isdisjoint(words) else FeatureRole.FLOOR


def find_climb(feature_type: str, properties: dict[str, Any]) -> Climb | None:
    """How a feature leads to another level; None if it does not. The arguments are those of :func:`find_role`."""
    words = {key: value.strip().lower() for key, value in properties.items() if isinstance(value, str) and value}
    kinds = _find_kinds(words, properties)
    is_moving = words.get("conveying", "no") != "no"
    if feature_type not in ("", "unit") or (feature_type and "steps" in kinds):  # IMDF's steps stay on their level
        return None
    if kinds & {"elevator", "lift"}:
        return Climb.LIFT
    if kinds & _STAIRS or "escalator" in kinds or words.get("stairs", "no") != "no":
        if "escalator" in kinds or is_moving:
            return Climb.ESCALATOR
        is_spiral = any(value == "spiral" or (key.endswith("spiral") and value != "no") for key, value in words.items())
        return Climb.SPIRAL if is_spiral else Climb.STAIRS

    joins_levels = "repeat_on" not in properties and len(find_levels(properties.get("level", ""), properties)) > 1
    is_sloped = words.get("highway") in _WAYS and (find_incline(properties) or words.get("ramp") == "yes")
    if "ramp" in kinds or (joins_levels and is_sloped):
        return Climb.ESCALATOR if is_moving else Climb.RAMP
    return None


def _find_kinds(words: dict[str, str], properties: dict[str, Any]) -> set[str]:
    return {words[key] for key in (*_KINDS, *(_KINDS_ON_LEVEL if "level" in properties else ())) if key in words}


def find_incline(properties: dict[str, Any]) -> int:
    """Return 1 if a way leads up (incline ``up`` or ``30%``), -1 if it leads down, and 0 if it has no incline."""
    found = re.match(r"(up|\+?[1-9])|down|-[1-9]", str(properties.get("incline")).strip().lower())
    return 0 if found is None else 1 if found[1] else -1


def find_levels(level: Any, properties: dict[str, Any]) -> tuple[str, ...]:
    """The levels of a feature: ``0;1``, ``0-2`` and ``-2--1`` are several, and ``repeat_on`` adds more.

    Args:
        level: the value of the property that names the levels; empty if there is no such property.
        properties: the feature's properties, with their names in lower case.
    """
    if level != properties.get("level"):  # an id, which may look like anything
        return (str(level),) if level != "" else ()
    levels: list[str] = []
    for value in (level, properties.get("repeat_on")):
        text = ";".join(map(str, value)) if isinstance(value, list) else "" if value is None else str(value)
        for entry in filter(None, map(str.strip, text.split(";"))):
            ends = re.fullmatch(r"([-+]?\d{1,4}) *(?:-|to|\.\.) *([-+]?\d{1,4})", with_hyphens(entry))
            lowest, highest = sorted(map(int, ends.groups())) if ends else (0, _MOST_LEVELS)
            levels += map(str, range(lowest, highest + 1)) if highest - lowest < _MOST_LEVELS else [entry]
    return tuple(dict.fromkeys(levels))


def with_hyphens(text: str) -> str:
    """Return a text with each minus sign and each dash replaced by a hyphen."""
    return re.sub("[−–—]", "-", text)


def find_width(properties: dict[str, Any]) -> float | None:
    """The width of a door in metres, from ``1.2``, ``1,2 m`` or ``90 cm``; None if no such width is given."""
    found = re.fullmatch(r"(\d+(?:[.,]\d+)?) *(m|cm)?", str(properties.get("width") or properties.get("door:width")))
    width_m = float(found[1].replace(",", ".")) * (0.01 if found[2] == "cm" else 1.0) if found else 0.0
    return width_m if 0.3 <= width_m <= 20.0 else None
