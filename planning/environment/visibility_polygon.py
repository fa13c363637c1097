"""The visibility polygon of a point, with checked arguments, for users' programs."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely
from numpy.typing import ArrayLike

from planning.environment.environment import Environment
from planning.environment.visible_region import visible_region

_CHORDS_PER_QUARTER: Final = 64
"""Number of chords that stand for a quarter of the circle of the range. They lie within 0.01 % of its radius."""


def visibility_polygon(environment: Environment, point: ArrayLike, range_m: float = math.inf) -> shapely.Polygon:
    """The part of the floor to which a point has a line of sight, as a shapely polygon in metres, in the map frame.

    The polygon agrees with ``environment.line_of_sight``, but leaves out lines of sight that have no area beside them.
    To look through glass and across voids, pass ``environment.in_sight``.

    In a building, the polygon stays on the storey or the flight of stairs that the point is on. The point and the
    polygon are then positions, as ``environment.space.position`` makes them.

    Args:
        environment: the map.
        point: (2,) float, metres, map frame. It may lie on a wall or at a corner.
        range_m: the greatest distance that is seen. The circle of this radius is approximated by chords, which lie
            inside the circle by at most 0.01 % of the range.

    Raises:
        ValueError: the point is not two finite numbers or lies outside the floor, or the range is not above 0.
    """
    coordinates = np.asarray(point, dtype=np.float64)
    if coordinates.shape != (2,) or not np.isfinite(coordinates).all():
        raise ValueError(f"the point is {coordinates.tolist()}: give two finite numbers, x and y in metres")
    if not range_m > 0.0:
        raise ValueError(f"the range is {range_m} m: give a length above 0")

    x, y = coordinates.tolist()
    if not environment.contains(coordinates)[0]:
        x_m, y_m = environment.space.in_frame((x, y))
        level = environment.space.describe_level((x, y))
        raise ValueError(
            f"({x_m:g}, {y_m:g}){level} is outside the floor or in an obstacle: give a point in free space"
        )

    seen: shapely.Geometry = visible_region(environment, (x, y))
    left, low, right, high = environment.bounds
    if range_m < 2.0 * math.hypot(right - left, high - low):
        disc = shapely.buffer(shapely.Point(x, y), range_m, quad_segs=_CHORDS_PER_QUARTER)
        seen = shapely.intersection(seen, disc)

    # The region is star-shaped, so any further parts are slivers that rounding has cut off.
    parts = [part for part in shapely.get_parts(seen) if isinstance(part, shapely.Polygon)]
    return max(parts, key=lambda part: part.area, default=shapely.Polygon())
