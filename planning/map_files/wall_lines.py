"""Makes a floor from walls that are drawn as lines, as editors of buildings and CAD programs draw them."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats


@np.errstate(invalid="ignore")  # shapely's buffer may warn although its result is right
def floor_between(
    walls: Sequence[Floats],
    thickness_m: float,
    doors: Sequence[Floats] = (),
    floors: Sequence[Floats] = (),
) -> shapely.Geometry:
    """The space between walls; rooms without a door are parts of their own.

    Args:
        walls: polylines, each (n, 2) metres. Their corners are filled, so that rooms have square corners.
        thickness_m: the thickness of each wall, half of it on either side of its line.
        doors: ends of each door, (2, 2) metres. They are open, also where a wall is drawn through them.
        floors: polygons, each (n, 2) metres, that bound the space. If there are none, the outer walls bound it.

    Complexity: one overlay, O(n log n) for n corners as a rule.
    """
    half_m = thickness_m / 2
    solid = thicken(walls, half_m)
    # Openings are thicker than the walls, because a door need not lie exactly on the line of its wall.
    openings = shapely.union_all(
        shapely.buffer([shapely.LineString(ends) for ends in doors], 1.5 * half_m, cap_style="flat")
    )

    if len(floors):
        drawn = shapely.union_all(shapely.make_valid([shapely.Polygon(floor) for floor in floors]))
        bounds = close_gaps(drawn, half_m)  # slits between floors are closed
    else:
        closed = shapely.get_parts(shapely.union(solid, openings))
        bounds = shapely.union_all(shapely.polygons(shapely.get_exterior_ring(closed)))

    left = widen(shapely.difference(solid, openings), -0.5 * half_m)
    without_splinters = widen(left, 0.5 * half_m)
    return shapely.difference(bounds, without_splinters)


def thicken(walls: Sequence[Floats], half_m: float) -> shapely.Geometry:
    """Walls as polygons. Lines that continue each other are joined first: their corners are then mitred."""
    lines = np.array([shapely.LineString(wall) for wall in walls], dtype=np.object_)
    lines = shapely.remove_repeated_points(lines[shapely.length(lines) > 0])
    joined = shapely.line_merge(shapely.node(shapely.union_all(lines)))
    rounded = shapely.buffer(shapely.get_parts(joined), half_m, cap_style="square", join_style="mitre", mitre_limit=2.0)
    return shapely.union_all(rounded)


def close_gaps(shape: shapely.Geometry, reach_m: float) -> BaseGeometry:
    """Return the shape with all gaps filled that a disc of radius ``reach_m`` cannot enter."""
    return shapely.union(shape, widen(widen(shape, reach_m), -reach_m))


def widen(shape: shapely.Geometry, distance_m: float) -> BaseGeometry:
    """The shape with its border moved outwards, and its corners kept.

    The parts are widened one by one, because the time for one call grows with the square of the shape's size.
    """
    parts = shapely.buffer(shapely.get_parts(shape), distance_m, join_style="mitre", mitre_limit=2.0)
    return shapely.union_all(parts)
