"""Separates a building from the closed courtyard that it surrounds, where the yard is the larger of the two."""

from __future__ import annotations

from typing import Final

import shapely
from shapely.geometry.base import BaseGeometry

from planning.environment.room_outlines import RoomOutlines

_LEAST_ROOMS: Final = 4
"""Least number of rooms of a building. The ring between two lines of an outer wall has fewer."""

_SURROUNDED: Final = 0.9
"""Least share of a yard that lies within the convex hull of its building. The share is below 1, because one side of the
yard may be closed by a mere wall."""


def split_off_courtyards(space: BaseGeometry) -> tuple[BaseGeometry, list[shapely.Polygon]]:
    """All floor of a plan without the courtyards that are larger than their building, and those yards. Metres.

    A courtyard is a part of the floor that is a single room, and is surrounded by another part with many rooms. Smaller
    yards need no test, because the reader keeps only the largest part.
    """
    parts = sorted(shapely.get_parts(space), key=lambda part: -part.area)
    for number, building in enumerate(parts[1:], 1):
        yards = parts[:number]
        hull = building.convex_hull
        if any(yard.intersection(hull).area < _SURROUNDED * yard.area for yard in yards):
            continue
        if _count_rooms(building) >= _LEAST_ROOMS and all(_count_rooms(yard) == 1 for yard in yards):
            return shapely.MultiPolygon(parts[number:]), yards
    return space, []


def _count_rooms(part: BaseGeometry) -> int:
    return len(RoomOutlines(part).shapes())
