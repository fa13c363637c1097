"""Converts OpenStreetMap's own formats to GeoJSON: the XML of its editors and website, and the JSON of Overpass."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final
from xml.etree import ElementTree

import shapely

_XML: Final = re.compile(r"\s*(<\?xml[^>]*>\s*)?(<!--.*?-->\s*)*<osm\b", re.DOTALL)
_LINES: Final = frozenset({"highway", "barrier", "waterway"})
"""A closed way with one of these keys is a loop and not an area, unless another tag says otherwise."""

Point = tuple[float, float]


class BadOsm(ValueError):
    """A file of OpenStreetMap that cannot be read. The text is one sentence with remedy, but without the file."""


def is_osm_xml(text: str) -> bool:
    """Whether a text begins as OpenStreetMap's XML does."""
    return _XML.match(text[:4096]) is not None


def is_overpass_json(content: Any) -> bool:
    """Whether parsed JSON is an answer of Overpass."""
    return isinstance(content, dict) and isinstance(content.get("elements"), list) and "type" not in content


def parse_osm_xml(text: str) -> dict[str, Any]:
    """Convert the XML to Overpass's JSON form, without the elements that are marked as deleted. Raises BadOsm."""
    try:
        root = ElementTree.fromstring(text.lstrip())
    except ElementTree.ParseError as error:
        raise BadOsm(f"its XML is damaged ({error}): export it from OpenStreetMap again") from None

    def convert(element: ElementTree.Element) -> dict[str, Any]:
        return {
            "type": element.tag,
            **element.attrib,
            "tags": {tag.get("k", ""): tag.get("v", "") for tag in element.findall("tag")},
            "nodes": [node.get("ref") for node in element.findall("nd")],
            "geometry": [node.attrib for node in element.findall("nd") if "lon" in node.attrib],
            "members": [convert(member) for member in element.findall("member")],
        }

    return {"elements": [convert(it) for it in root if it.get("action") != "delete" and it.get("visible") != "false"]}


def to_geojson(content: Mapping[str, Any]) -> tuple[dict[str, Any], int]:
    """Return the tagged nodes, ways and multipolygons as a FeatureCollection, and the number of incomplete shapes.

    Raises:
        BadOsm: an element is not as OpenStreetMap writes it.
    """
    try:
        found = [*_find_shapes(content["elements"])]
    except (AttributeError, LookupError, TypeError, ValueError, shapely.errors.ShapelyError):
        raise BadOsm("an element lacks its id, or a node its lon and lat: export it from OpenStreetMap again") from None
    features = [
        {"type": "Feature", "properties": tags, "geometry": json.loads(shapely.to_geojson(shape))}
        for shape, tags in found
        if shape is not None and not shape.is_empty
    ]
    crs = {"type": "name", "properties": {"name": "EPSG:4326"}}
    return {"type": "FeatureCollection", "crs": crs, "features": features}, len(found) - len(features)


def _find_shapes(elements: list[Any]) -> Iterator[tuple[Any, dict[str, str]]]:
    """The shape and the tags of each element that has tags; None for a shape that is incomplete."""
    nodes, ways, relations = ([it for it in elements if it["type"] == kind] for kind in ("node", "way", "relation"))
    points = {str(it["id"]): _point_of(it) for it in nodes}

    def line_of(way: Mapping[str, Any]) -> list[Point] | None:
        if way.get("geometry"):
            return [_point_of(it) for it in way["geometry"]] if all(way["geometry"]) else None
        ids = [*map(str, way.get("nodes", ()))]
        return [points[it] for it in ids] if len(ids) > 1 and points.keys() >= set(ids) else None

    lines = {str(it["id"]): line_of(it) for it in ways}
    levels: defaultdict[str, list[str]] = defaultdict(list)
    for way in (it for it in ways if it.get("tags")):
        line = lines[str(way["id"])]
        tags = way["tags"]
        is_area = line is not None and len(line) > 3 and line[0] == line[-1] and _is_area(tags)
        yield (None if line is None else shapely.Polygon(line) if is_area else shapely.LineString(line)), tags
        for node in way.get("nodes", ()) if "level" in tags and "indoor" in tags else ():
            levels[str(node)].append(tags["level"])

    for node in (it for it in nodes if it.get("tags")):
        of_rooms = ";".join(dict.fromkeys(levels[str(node["id"])]))  # a door without a level has that of its rooms
        yield shapely.Point(_point_of(node)), ({"level": of_rooms} if of_rooms else {}) | node["tags"]

    for relation in (it for it in relations if it.get("tags", {}).get("type") == "multipolygon"):
        members = (it for it in relation["members"] if it["type"] == "way")
        area = _enclose(line_of(it) or lines.get(str(it["ref"])) for it in members)
        yield area, {key: value for key, value in relation["tags"].items() if key != "type"}


def _point_of(node: Mapping[str, Any]) -> Point:
    lon, lat = float(node["lon"]), float(node["lat"])
    if not (abs(lon) <= 180.0 and abs(lat) <= 90.0):
        raise ValueError
    return lon, lat


def _is_area(tags: Mapping[str, str]) -> bool:
    if "area" in tags:
        return tags["area"] != "no"
    if tags.get("indoor") in ("room", "area", "corridor") or tags.get("highway") == "elevator":
        return True
    return tags.get("indoor") != "wall" and _LINES.isdisjoint(tags)


def _enclose(lines: Iterable[list[Point] | None]) -> shapely.Geometry | None:
    """Return the area that lies within an odd number of the rings that some lines make together."""
    known = [shapely.LineString(line) if line else None for line in lines]
    return shapely.build_area(shapely.union_all(known)) if all(known) else None
