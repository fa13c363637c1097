"""Turns the coordinates of geographic and projected reference systems into metres on the ground.

Most projected systems measure in metres that are metres on the ground, up to a few parts in ten thousand. This module
knows the others: degrees, feet, and the Mercator projection of web maps. The numbers of the systems are those of the
EPSG registry and, above 100000, of ESRI.
"""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

import numpy as np

from planning.arrays import Floats
from planning.map_files.geojson import members

FOOT_M: Final = 0.3048
"""The US survey foot differs by 2 in a million."""

LARGEST_DEGREES: Final = 0.1
"""No plan in metres is as small as this, and no building in degrees as large: 0.1° of latitude are 11 km."""

_EQUATOR_M: Final = 6378137.0
"""WGS 84: radius at the equator, also that of the sphere of web maps."""
_SQUARED_ECCENTRICITY: Final = 0.00669437999014

_WEB_MERCATOR: Final = frozenset({3785, 3857, 900913, 102100, 102113})
_NOT_ON_THE_GROUND: Final = frozenset({
    *(3349, 3388, 3395, 3410, 3752, 3786, 3832, 3975, 3994, 4087, 4088, 5641, 6933, 8857, 8858, 8859, 32662, 32663),
    *(53004, 54004),
    # Links, chains, yards and kilometres.
    *(2066, 3139, 3140, 3167, 5472, 22300, 24370, 24371, 24372, 24373, 24374, 24382, 24571, 27291, 27292, 29871, 30200),
})  # fmt: skip
"""Mercator and other projections of the whole world, whose scale changes with the latitude; odd units."""

_IN_FEET: Final = (
    "2136 2155 2159-2160 2194 2204 2222-2289 2314 2867-2930 2964-2968 2992-2994/2 3080 3089-3091/2 3102 3359-3365/2 "
    "3404 3407 3417-3438 3441-3446 3451-3459 3479-3487/2 3490-3512/2 3515-3553/2 3560-3570 3582-3590/2 3593 "
    "3598-3600/2 3605 3608-3636/2 3640-3664/2 3668-3676/2 3677-3679/2 3680-3682/2 3683 3686-3692/2 3696-3700/2 "
    "3728-3739 3753-3760 3991-3992 4217 4399-4413 4418-4433 4438-4457 5588-5589 5623-5625 5646 5654-5655 6128-6133 "
    "6136-6141 6200-6202 6391 6405-6413/2 6416-6438/2 6441-6479/2 6484-6496/2 6499-6507/2 6510 6515-6565/2 "
    "6568-6578/2 6582-6590/2 6593-6609/2 6612-6618/2 6625-6627 6633 6785-6863/2 6868 6880 6885-6887/2 6923-6925/2 "
    "6966 6997 7057-7070 7119-7128 7132 7258-7370/2 7587-7645 8035-8036 8065-8068 8091-8093/2 8096-8182/2 8177 8185 "
    "8189 8193-8197/2 8200-8210/2 8213 8216 8220 8224-8226/2 8312-8348/2 8380-8384/2 8387 8518-8540 9748-9749 "
    "10481-10516 10622 20050 23301-23333 24100 26729-26813 26847-26870 29872 32001-32058 32064-32077 32099 "
    "32164-32167 32664-32667 102118-102121 102629-102646 102648-102700 102704-102705 102707-102730 102733-102761 "
    "102763 102766"
)
"""Numbers and ranges of projected systems in feet; after a slash, the step of the range."""

_GEOGRAPHIC: Final = re.compile(
    r"CRS:?(84|83|27)\b|WGS[ _]?(19)?84(?!.*(UTM|Mercator))|GCS_|longlat|latlong|geographic", re.IGNORECASE
)
_GEOGRAPHIC_NUMBERS: Final = frozenset(
    {4171, 4230, 4258, 4267, 4269, 4277, 4283, 4326, 4490, 4612, 4617, 4674, 4979, 6318, 6668, 7844, 9000}
)
_FEET: Final = re.compile(r"ftUS|us-ft|\(ft\)|feet|foot", re.IGNORECASE)
_NUMBER: Final = re.compile(r"(?<![\d.])(\d{4,6})(?![\d.])")


class UnsuitableSystem(ValueError):
    """A reference system whose coordinates this module does not convert; the text says which, and what to do."""


@dataclass(frozen=True, slots=True)
class Conversion:
    """How coordinates become metres."""

    to_metres: Callable[[Floats], Floats]
    """Takes and returns points (n, 2)."""
    assumption: str
    """One line that says what was done."""


def name_system(crs: Any) -> str:
    """What a GeoJSON object says of its reference system in ``crs``; empty if nothing."""
    properties = members(members(crs).get("properties"))
    for key in ("name", "code", "href"):
        if isinstance(properties.get(key), str | int):
            return str(properties[key])
    return "" if crs is None else json.dumps(crs)


def check_together(rings: Sequence[Floats]) -> None:
    """Raise UnsuitableSystem if rings (n, 2) are each as small as degrees make them, but lie in several towns."""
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
    """How the points of a file become metres on the ground; None if they are.

    Args:
        system: the name, number or address of their reference system, however it is written; empty if the file names
            none.
        points: (n, 2), all points of the file, at least one.

    Raises:
        UnsuitableSystem: its scale changes from place to place, or its unit is an odd one.
    """
    low, high = points.min(axis=0), points.max(axis=0)
    middle = (low + high) / 2
    numbers = {int(number) for number in _NUMBER.findall(system)}
    on_the_globe = bool((np.abs(middle) <= (360.0, 90.0)).all())
    called = f" ({_shorten(system)})" if system else ""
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
    if numbers & _GEOGRAPHIC_NUMBERS or _GEOGRAPHIC.search(system):
        raise UnsuitableSystem(
            f"its reference system{called} is geographic, and {size:.4g} degrees are too large for a building: if its "
            "coordinates are metres, remove the system"
        )
    if numbers & _NOT_ON_THE_GROUND:
        raise UnsuitableSystem(
            f"a unit of its reference system{called} is not a metre on the ground: project it to a local system in "
            "metres"
        )
    if not numbers.isdisjoint(_expand(_IN_FEET)) or _FEET.search(system):
        return Conversion(lambda these: these * FOOT_M, f"coordinates in feet{called}: converted to metres")
    if system and not numbers:
        return Conversion(lambda these: these, f"an unknown reference system{called}: its coordinates taken as metres")
    return None


def metres_per_radian(latitude_deg: float) -> tuple[float, float]:
    """Metres on WGS 84 for a radian of longitude, and for one of latitude."""
    sine = math.sin(math.radians(latitude_deg))
    curvature = 1.0 - _SQUARED_ECCENTRICITY * sine * sine
    across_m = _EQUATOR_M / math.sqrt(curvature)
    return across_m * math.cos(math.radians(latitude_deg)), across_m * (1.0 - _SQUARED_ECCENTRICITY) / curvature


def _flatten(degrees: Floats, longitude: float, latitude: float) -> Floats:
    """Metres east and north (n, 2) of an origin, of points (n, 2) in degrees of longitude and latitude.

    On the plane that touches WGS 84 there; within 1 km, lengths are right to 2 in 10,000 up to 60° of latitude.
    """
    flat: Floats = np.radians(degrees - (longitude, latitude)) * metres_per_radian(latitude)
    return flat


def _from_web_mercator(points: Floats) -> Floats:
    """Degrees of longitude and latitude (n, 2) of points (n, 2) of web maps."""
    x, y = (points / _EQUATOR_M).T
    degrees: Floats = np.degrees(np.stack([x, 2.0 * np.arctan(np.exp(y)) - 0.5 * np.pi], axis=1))
    return degrees


def _expand(ranges: str) -> Iterator[int]:
    for entry in ranges.split():
        span, _, step = entry.partition("/")
        first, _, last = span.partition("-")
        yield from range(int(first), int(last or first) + 1, int(step or 1))


def _name_origin(longitude: float, latitude: float) -> str:
    east, north = ("W" if longitude < 0 else "E"), ("S" if latitude < 0 else "N")
    return f"(0, 0) is {abs(latitude):.6f}° {north}, {abs(longitude):.6f}° {east}, the middle of the file"


def _shorten(system: str) -> str:
    return system if len(system) <= 60 else system[:57] + "..."
