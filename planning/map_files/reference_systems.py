"""Turns the coordinates of geographic and projected reference systems into metres on the ground.

In most projected systems, one unit is one metre on the ground, up to a few parts in ten thousand. This module
converts degrees, feet, and the Mercator projection of web maps. pyproj looks up the systems' numbers and names in the
registries of EPSG and ESRI, and reads definitions in PROJ's notation and in well-known text.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Final

import numpy as np

from planning.arrays import Floats
from planning.map_files.geojson import members

if TYPE_CHECKING:
    from pyproj import CRS

FOOT_M: Final = 0.3048
"""Length of the international foot. The US survey foot differs by 2 in a million."""

LARGEST_DEGREES: Final = 0.1
"""If a map's extent is below this value, its coordinates are taken to be degrees. No plan in metres is this small. No
building is this large in degrees, because 0.1° of latitude is 11 km."""

FARTHEST_M: Final = 100_000.0
"""Distance from the origin beyond which a plan is taken to be in some projection."""

SCALE_ERROR: Final = 0.01
"""Greatest relative error of scale at which projected coordinates are used without conversion."""

_EQUATOR_M: Final = 6378137.0
"""The equatorial radius of WGS 84, which is also the radius of the sphere of web maps."""
_SQUARED_ECCENTRICITY: Final = 0.00669437999014

_WEB_MERCATOR: Final = frozenset({3785, 3857, 900913, 102100, 102113})
_NOT_ON_THE_GROUND: Final = frozenset({
    *(3349, 3388, 3395, 3410, 3752, 3786, 3832, 3975, 3994, 4087, 4088, 5641, 6933, 8857, 8858, 8859, 32662, 32663),
    *(53004, 54004),
})  # fmt: skip
"""Mercator and other projections of the whole world, whose scale changes with the latitude."""

_GEOGRAPHIC: Final = re.compile(
    r"CRS:?(84|83|27)\b|WGS[ _]?(19)?84(?!.*(UTM|Mercator))|GCS_|longlat|latlong|geographic", re.IGNORECASE
)
_FEET: Final = re.compile(r"ftUS|us-ft|\(ft\)|feet|foot", re.IGNORECASE)
_CITES_REGISTRY: Final = re.compile(r"EPSG|ESRI|SRID|^[\W\d]*$", re.IGNORECASE)
_DEFINITION: Final = re.compile(r"\bproj=|^\s*[A-Z_]+\[")
_NUMBER: Final = re.compile(r"(?<![\d.])(\d{4,6})(?![\d.])")


class UnsuitableSystem(ValueError):
    """A reference system whose coordinates this module does not convert; the text says which, and what to do."""


@dataclass(frozen=True, slots=True)
class Conversion:
    """A conversion of coordinates to metres."""

    to_metres: Callable[[Floats], Floats]
    """The function that converts points (n, 2)."""
    assumption: str
    """One line that says what was done."""


def name_system(crs: Any) -> str:
    """Return the name of the reference system that a GeoJSON object states in ``crs``; empty if it states none."""
    properties = members(members(crs).get("properties"))
    for key in ("name", "code", "href"):
        if isinstance(properties.get(key), str | int):
            return str(properties[key])
    return "" if crs is None else crs if isinstance(crs, str) else json.dumps(crs)


def check_together(rings: Sequence[Floats]) -> None:
    """Raise UnsuitableSystem if the rings (n, 2) look like degrees, but lie many kilometres apart."""
    points = np.concatenate(rings)
    are_degrees = (np.abs(points) <= (360.0, 90.0)).all() and all(
        np.ptp(ring, axis=0).max() < LARGEST_DEGREES for ring in rings
    )
    if are_degrees and np.ptp(points, axis=0).max() >= LARGEST_DEGREES:
        x, y = points[np.abs(points - np.median(points, axis=0)).sum(axis=1).argmax()].tolist()
        raise UnsuitableSystem(
            f"its coordinates are degrees, and the polygon at [{x:.5f}, {y:.5f}] lies many kilometres from the others: "
            "remove all that does not belong to the building"
        )


def find_conversion(system: str, points: Floats) -> Conversion | None:
    """Return the conversion of a file's points to metres on the ground; None if they are in metres already.

    Args:
        system: the name, number, address or definition of their reference system; empty if the file names none.
        points: (n, 2), all points of the file, at least one.

    Raises:
        UnsuitableSystem: the system's scale varies with the position, or its unit is unusual.
    """
    low = points.min(axis=0)
    high = points.max(axis=0)
    middle = (low + high) / 2
    projection = _read_projection(system)
    # The numbers within a definition are its parameters, and the codes of its parts.
    numbers = {projection.to_epsg() or 0} if projection else {int(number) for number in _NUMBER.findall(system)}
    on_the_globe = bool((np.abs(middle) <= (360.0, 90.0)).all())
    called = f" ({_shorten(system)})" if system else ""
    in_feet = Conversion(lambda these: these * FOOT_M, f"coordinates in feet{called}: converted to metres")

    if numbers & _WEB_MERCATOR:
        longitude, latitude = _from_web_mercator(middle[None])[0]
        return Conversion(
            lambda these: _flatten(_from_web_mercator(these), longitude, latitude),
            f"coordinates of web maps{called}: projected to metres, {_name_origin(longitude, latitude)}",
        )

    size = float((high - low).max())
    if on_the_globe and size < LARGEST_DEGREES:
        return Conversion(
            lambda these: _flatten(these, *middle),
            f"coordinates in degrees{called}: projected to metres, {_name_origin(*middle)}",
        )

    if projection and (scale := _find_scale(projection, middle)) is not None:
        if np.abs(scale - np.eye(2)).max() <= SCALE_ERROR:
            return None
        if np.abs(scale / FOOT_M - np.eye(2)).max() <= SCALE_ERROR:
            return in_feet
        return Conversion(
            lambda these: (these - middle) @ scale,
            f"projected coordinates{called}: scaled to metres on the ground, (0, 0) is the middle of the file",
        )

    known = [crs for crs in map(_look_up, numbers) if crs is not None]
    units_m = {crs.axis_info[0].unit_conversion_factor for crs in known if crs.is_projected}
    feet = {unit_m for unit_m in units_m if math.isclose(unit_m, FOOT_M, rel_tol=1e-4)}
    if not _CITES_REGISTRY.search(system):
        # The number in a name such as "site 4200" may not be a code. Use it only to detect feet.
        known = []
        units_m = feet

    if (not units_m and any(crs.is_geographic for crs in known)) or _GEOGRAPHIC.search(system):
        raise UnsuitableSystem(
            f"its reference system{called} is geographic, and {size:.4g} degrees are too large for a building: if its "
            "coordinates are metres, remove the system"
        )
    if numbers & _NOT_ON_THE_GROUND or any(abs(unit_m - 1.0) > 1e-4 for unit_m in units_m - feet):
        raise UnsuitableSystem(
            f"a unit of its reference system{called} is not a metre on the ground: project it to a local system in "
            "metres"
        )

    if feet or _FEET.search(system):
        return in_feet
    if system and not units_m:
        return Conversion(lambda these: these, f"an unknown reference system{called}: its coordinates taken as metres")
    if not system and np.abs(middle).max() > FARTHEST_M:
        return Conversion(
            lambda these: these,
            "large coordinates without a reference system: taken as metres; if they are feet or of a web map "
            '(EPSG:3857), all lengths are wrong, so name the system in "crs" or with SRID=',
        )
    return None


def metres_per_radian(latitude_deg: float) -> tuple[float, float]:
    """Metres on WGS 84 for a radian of longitude, and for one of latitude."""
    sine = math.sin(math.radians(latitude_deg))
    curvature = 1.0 - _SQUARED_ECCENTRICITY * sine * sine
    across_m = _EQUATOR_M / math.sqrt(curvature)
    return across_m * math.cos(math.radians(latitude_deg)), across_m * (1.0 - _SQUARED_ECCENTRICITY) / curvature


def _flatten(degrees: Floats, longitude: float, latitude: float) -> Floats:
    """Convert points (n, 2) from degrees of longitude and latitude to metres east and north of an origin.

    The plane touches WGS 84 at the origin. Within 1 km, lengths are right to 2 in 10,000 up to 60° of latitude.
    """
    flat: Floats = np.radians(degrees - (longitude, latitude)) * metres_per_radian(latitude)
    return flat


def _from_web_mercator(points: Floats) -> Floats:
    """Degrees of longitude and latitude (n, 2) of points (n, 2) of web maps."""
    x, y = (points / _EQUATOR_M).T
    degrees: Floats = np.degrees(np.stack([x, 2.0 * np.arctan(np.exp(y)) - 0.5 * np.pi], axis=1))
    return degrees


def _look_up(number: int) -> CRS | None:
    # Imported late, because the import is slow and few maps name a reference system.
    from pyproj import CRS
    from pyproj.exceptions import CRSError

    for authority in ("EPSG", "ESRI"):
        with suppress(CRSError):
            return CRS.from_authority(authority, number)
    return None


def _read_projection(system: str) -> CRS | None:
    """The projected system that a text defines, or calls by its registered name; None for a code or anything else."""
    is_defined = bool(_DEFINITION.search(system))
    if not is_defined and (_CITES_REGISTRY.search(system) or not re.search("[/_]", system)):
        return None
    from pyproj import CRS
    from pyproj.exceptions import CRSError

    with suppress(CRSError, UnicodeError):
        crs = CRS.from_user_input(system)
        # PROJ also accepts a partial or similar name, so check for an exact match. ESRI has its own spelling of names.
        if crs.is_projected and (is_defined or crs.name == system or f'["{system}"' in crs.to_wkt("WKT1_ESRI")):
            return crs
    return None


def _find_scale(projection: CRS, point: Floats) -> Floats | None:
    """Return the symmetric matrix (2, 2) that converts steps near a point (2,) to metres.

    Returns None if the point is not on the globe.
    """
    from pyproj import Proj
    from pyproj.exceptions import ProjError

    with suppress(ProjError):
        xs, ys = np.add(point, [(0, 0), (1, 0), (0, 1)]).T
        degrees = np.transpose(Proj(projection)(xs, ys, inverse=True))
        if np.isfinite(degrees).all():
            axes, stretches, _ = np.linalg.svd(_flatten(degrees[1:], *degrees[0]))
            return np.asarray(axes * stretches @ axes.T)
    return None


def _name_origin(longitude: float, latitude: float) -> str:
    east = "W" if longitude < 0 else "E"
    north = "S" if latitude < 0 else "N"
    return f"(0, 0) is {abs(latitude):.6f}° {north}, {abs(longitude):.6f}° {east}, the middle of the file"


def _shorten(system: str) -> str:
    return system if len(system) <= 60 else system[:57] + "..."
