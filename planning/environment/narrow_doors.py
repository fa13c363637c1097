"""Finds the part of a floor that a disc cannot reach, and the doors that stop it.

The *swept floor* is the area that the disc covers while its centre visits every position that it can reach. Where the
swept floor does not end at a wall, it ends in an arc between two walls. The disc is stuck at that arc. The door is the
narrowest gap between these two walls near the arc.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Final, NamedTuple

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.environment.environment import Environment

LEAST_M2: Final = 1.0
"""Least area of unreached floor that counts. A smaller piece is a corner or a niche, and counts as reached."""

OVERLAP_M: Final = 0.005
"""Length added to the disc's radius, so that the swept floor meets the walls despite rounding and polygonal arcs."""

_TOUCHES_M: Final = 1e-6
"""A line this near to the swept floor borders on it."""


class NarrowDoor(NamedTuple):
    """An opening that is too narrow."""

    middle: tuple[float, float]
    """The centre of the opening; metres, map frame."""
    width_m: float
    behind_m2: float
    """The area that the disc does not reach behind the opening. Several doors may lead to the same area."""


class FloorReach(NamedTuple):
    """How much of a floor a disc reaches."""

    share: float
    """The share of the floor's area that the disc reaches, from 0 to 1."""
    doors: tuple[NarrowDoor, ...]
    """The doors that stop the disc, ordered by the area behind them, the largest first."""


@lru_cache(maxsize=4)  # a check warns of a door, and then lists all doors
def find_reach(
    floor: Environment,
    space: Environment,
    radius_m: float,
    least_radius_m: float,
    towards: tuple[float, float] | None = None,
) -> FloorReach:
    """Return the share of a floor that a disc reaches, and the doors that stop it.

    Args:
        floor: the map as drawn.
        space: where the centre of the disc can go.
        radius_m: the radius of the disc.
        least_radius_m: a part of the floor counts as reached if it is too narrow for a disc of this radius. An example
            is the gap behind a cupboard.
        towards: if given, only the doors on the way to this position are listed; metres, map frame.

    Complexity: two overlays of the map.
    """
    swept = space.polygon.buffer(1.005 * radius_m + OVERLAP_M, quad_segs=16)
    parts = shapely.get_parts(floor.polygon.difference(swept))
    shapely.prepare(swept)
    walls = shapely.STRtree(np.asarray(shapely.linestrings(floor.walls)))

    doors = []
    missed_m2 = 0.0
    for part in parts:
        if part.area < LEAST_M2 or part.buffer(-least_radius_m).is_empty:
            continue
        missed_m2 += part.area
        if towards is not None and not shapely.intersects_xy(part, *towards):
            continue
        for arc in _find_arcs(part, swept):
            chord = shapely.LineString(shapely.get_coordinates(arc)[[0, -1]])
            if chord.length > 2.0 * OVERLAP_M:
                gap = _narrowest(walls, chord, radius_m)
                doors.append(NarrowDoor((gap.centroid.x, gap.centroid.y), gap.length, part.area))

    doors.sort(key=lambda door: (-door.behind_m2, -door.width_m, door.middle))
    return FloorReach(1.0 - missed_m2 / floor.polygon.area, tuple(doors))


def _find_arcs(part: shapely.Polygon, swept: BaseGeometry) -> list[BaseGeometry]:
    """The lines along which a part of the floor borders on the swept floor."""
    corners, rings = shapely.get_coordinates(shapely.get_rings(part), return_index=True)
    sides = np.stack([corners[:-1], corners[1:]], axis=1)[rings[:-1] == rings[1:]]
    border = sides[shapely.dwithin(swept, shapely.points(sides.mean(axis=1)), _TOUCHES_M)]
    return list(shapely.get_parts(shapely.line_merge(shapely.multilinestrings(border)))) if len(border) else []


def _narrowest(walls: shapely.STRtree, chord: shapely.LineString, radius_m: float) -> shapely.LineString:
    """The shortest line between the walls at the two ends of a chord. Only walls within ``radius_m`` of it count."""
    around = chord.buffer(radius_m)
    nearby = shapely.multilinestrings(walls.geometries[np.sort(walls.query(around))])
    near = shapely.get_parts(shapely.line_merge(shapely.intersection(nearby, around)))
    first, last = (int(shapely.distance(near, shapely.Point(end)).argmin()) for end in chord.coords)
    gap: shapely.LineString = chord if first == last else shapely.shortest_line(near[first], near[last])
    return gap
