"""Reads polygons in well-known text (WKT, OGC 06-103r4 §7): ``POLYGON ((0 0, 4 0, 4 3, 0 0), (…))``.

A file may hold several geometries, with or without commas or semicolons between them. Each may start with ``SRID=…;``,
as PostGIS writes it. shapely parses one geometry without ``SRID``, so the text is split first.

The text may also be the table that QGIS copies for features: a header that begins with ``wkt_geom``, and a row for each
feature, with tabs between geometry and attributes.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

import numpy as np
import shapely

RingPoints = list[list[float]]

_BEGINNING: Final = re.compile(
    r"\s*(SRID\s*=|((MULTI)?(POINT|LINESTRING|POLYGON)|LINEARRING|GEOMETRYCOLLECTION)Z?M?\b)", re.IGNORECASE
)
_QGIS_HEADER: Final = re.compile(r"\s*wkt_geom\b.*", re.IGNORECASE)
_QGIS_EXTRAS: Final = re.compile(r"\t.*|^NULL\b", re.MULTILINE)
_BEFORE_GEOMETRY: Final = re.compile(r"[\s,;]*(?:SRID\s*=\s*(-?\d{1,9})\s*;\s*)?", re.IGNORECASE)
_BRACKET_OR_EMPTY: Final = re.compile(r"[()]|\bEMPTY\b", re.IGNORECASE)

_MOST_DEPTH: Final = 100
"""Greatest depth of brackets. Far deeper ones would end the process in shapely's compiled parser."""


class BadText(ValueError):
    """The text is not WKT. The message is one sentence with position and remedy, but without the file."""


@dataclass(frozen=True, slots=True)
class Geometries:
    """The polygons and coordinate systems in a text.

    Attributes:
        polygons: each a list of rings, each ring a list of [x, y]; the outer ring first, closing points included.
        reference_systems: numbers of the coordinate systems that the text names (``SRID=…``).
    """

    polygons: list[list[RingPoints]]
    reference_systems: list[int]


def is_well_known_text(text: str) -> bool:
    """Whether a text starts as WKT does: with the name of a geometry, of a coordinate system, or of QGIS' column."""
    return bool(_BEGINNING.match(text) or _QGIS_HEADER.match(text))


def parse(text: str) -> Geometries:
    """All polygons in a text, also those in collections. Points and lines are skipped, and open rings are closed.

    Raises:
        BadText: the text is not WKT, or has curves.
        RecursionError: collections are nested too deeply.
    """
    if header := _QGIS_HEADER.match(text):
        text = _QGIS_EXTRAS.sub("", text[header.end() :])

    found = Geometries([], [])
    start = 0
    while (before := _BEFORE_GEOMETRY.match(text, start)) and (before.end() < len(text) or before[1]):
        if before[1]:
            found.reference_systems.append(int(before[1]))

        start = before.end()
        end = _find_end(text, start)
        try:
            found.polygons.extend(_list_polygons(_parse_geometry(text[start:end])))
        except (shapely.errors.GEOSException, NotImplementedError) as error:
            line = text.count("\n", 0, start) + 1
            reason = " ".join(str(error).split("Exception: ")[-1].split())[:100]
            raise BadText(
                f"bad WKT in the geometry that begins at line {line} ({reason}): write it as in "
                "POLYGON ((0 0, 4 0, 4 3, 0 0))"
            ) from None
        start = end
    return found


def _find_end(text: str, start: int) -> int:
    """The index behind the geometry that begins at ``start``."""
    depth = 0
    for sign in _BRACKET_OR_EMPTY.finditer(text, start):
        depth += (sign[0] == "(") - (sign[0] == ")")
        if depth <= 0:
            return sign.end()
        if depth > _MOST_DEPTH:
            raise RecursionError
    return len(text)


def _parse_geometry(text: str) -> shapely.Geometry:
    with np.errstate(all="ignore"):  # numbers that are not finite are refused with their rings
        geometry = shapely.from_wkt(text, on_invalid="fix")
        return shapely.from_wkt(text) if geometry is None else geometry  # only the strict parser tells what is wrong


def _list_polygons(geometry: shapely.Geometry) -> Iterator[list[RingPoints]]:
    if isinstance(geometry, shapely.Polygon):
        if not geometry.is_empty:
            yield [shapely.get_coordinates(ring).tolist() for ring in shapely.get_rings(geometry) if not ring.is_empty]
    elif isinstance(geometry, shapely.MultiPolygon | shapely.GeometryCollection):
        for part in geometry.geoms:
            yield from _list_polygons(part)
