"""Leads a robot out of a keep-out zone into which it has been pushed or carried. Positions are metres, map frame."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from agents.robot.perception.body import SteeredBody
from agents.robot.steering.snapshot import SteeredFloor
from planning.arrays import Floats
from planning.environment.inflation import NothingLeft
from planning.environment.polygon_validation import InvalidEnvironment
from planning.paths.geodesic import GeodesicMap
from planning.world.corrected_floor import part_at
from protocol.messages import Point

SOUGHT_M: Final = 30.0
"""A robot looks for an exit up to this distance along each axis."""

EXIT_SPACING_M: Final = 0.1
"""Spacing of the exits that are tried, along the border of the space in which the robot may drive."""

ARRIVED_M: Final = 0.15
"""A robot has left the zone when it is this near to that space."""


class ZoneExit:
    """Notices that one robot is in a keep-out zone, and finds its shortest path out."""

    def __init__(self) -> None:
        self._is_leaving = False
        self._plan: tuple[SteeredFloor, GeodesicMap | None, Point] | None = None
        """The floor on which the exit was chosen, the paths through the zone, and the exit."""

    def lead(self, floor: SteeredFloor, body: SteeredBody, position: Point) -> Floats | None:
        """The path (m, 2) out of the zone; None if the robot is in none. It has no length if there is no way out."""
        if floor.keep_out is None:
            return None

        # A pose that is merely near the zone may be in error. It must not lift the guard's barriers.
        overlaps_within_m = max(body.box.side_m - body.pose_error_m, 0.0)
        self._is_leaving |= floor.keep_out.dwithin(shapely.Point(position), overlaps_within_m)
        if self._is_leaving and math.dist(position, floor.routes.nearest_point(position)) < ARRIVED_M:
            self._is_leaving = False
        if not self._is_leaving:
            self._plan = None
            return None

        if self._plan is None or self._plan[0] is not floor or not _serves(*self._plan[1:], position, body.clear_m):
            self._plan = floor, *_choose_exit(floor, body, position)
        _, paths, goal = self._plan
        return np.array([position, position]) if paths is None else paths.path(paths.nearest_point(position), goal)


def _serves(paths: GeodesicMap | None, goal: Point, position: Point, within_m: float) -> bool:
    """Whether the result of :func:`_choose_exit` still holds for a robot, which may have been carried on."""
    return math.dist(position, goal if paths is None else paths.nearest_point(position)) < within_m


def _choose_exit(floor: SteeredFloor, body: SteeredBody, position: Point) -> tuple[GeodesicMap | None, Point]:
    """The paths around a position as if there were no zones, and the nearest exit; or None and the position."""
    x, y = position
    window = shapely.box(x - SOUGHT_M, y - SOUGHT_M, x + SOUGHT_M, y + SOUGHT_M)
    try:
        nearby = part_at(shapely.intersection(floor.passable.layer_at(position).polygon, window), position, "nearby")
        paths = GeodesicMap(nearby.inflated(body.door_m - body.radius_m + body.box.side_m, position))
    except (InvalidEnvironment, NothingLeft):
        return None, position

    border = shapely.intersection(floor.routes.environment.polygon.boundary, window)
    exits = shapely.get_coordinates(shapely.segmentize(border, EXIT_SPACING_M))
    exits = exits[paths.environment.contains(exits)]
    if not len(exits):
        return None, position

    x, y = exits[paths.lengths(paths.nearest_point(position), exits).argmin()].tolist()
    return paths, (x, y)
