"""Stops a simulated body that drives or turns when its footprint meets a wall or a thing."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from agents.simulated.bodies.differential import Stance
from agents.simulated.bodies.hull import Hull
from agents.simulated.changing_floor import ChangingFloor
from planning.arrays import Floats
from planning.footprint import outline_at

HALVINGS: Final = 12
"""Number of bisections of a blocked step. A step of 0.1 m then ends within 0.03 mm of the obstacle."""


class HullBumper:
    """Shortens the steps of a body at obstacles. An obstacle that already overlaps the body does not stop it.

    The clearance is measured again only when a corner of the body may have moved as far as the last clearance.

    Args:
        hull: the body's shape. It must have a footprint.
        walls: (w, 2, 2) metres, map frame.
        floor: the true floor with its things.
    """

    def __init__(self, hull: Hull, walls: Floats, floor: ChangingFloor) -> None:
        self._hull = hull
        self._walls = np.asarray(shapely.linestrings(walls))
        self._floor = floor
        self._period = -1
        self._obstacles = shapely.STRtree([])
        self._measured: Stance = (0.0, 0.0, 0.0)
        self._clear_m = 0.0

    def __call__(self, start: Stance, end: Stance, time_s: float) -> Stance:
        """Return the pose at which a step ends, at a mission time. The step must be shorter than the body."""
        if (period := self._floor.period(time_s)) != self._period:
            things = self._floor.shapes[sorted(self._floor.present(time_s))]
            self._period = period
            self._obstacles = shapely.STRtree([*self._walls, *things])
            self._clear_m = 0.0

        x, y, heading_rad = self._measured
        if math.dist((x, y), end[:2]) + self._hull.radius_m * abs(end[2] - heading_rad) < self._clear_m:
            return end

        _, gaps_m = self._obstacles.query_nearest(self._outline(end), return_distance=True)
        self._measured = end
        self._clear_m = float(gaps_m[0])
        if self._clear_m > 0.0 or self._touched(end) <= (overlapping := self._touched(start)):
            return end

        for _ in range(HALVINGS):
            middle = 0.5 * (start[0] + end[0]), 0.5 * (start[1] + end[1]), 0.5 * (start[2] + end[2])
            start, end = (middle, end) if self._touched(middle) <= overlapping else (start, middle)
        return start

    def _outline(self, stance: Stance) -> shapely.Polygon:
        outline: shapely.Polygon = shapely.polygons(outline_at(self._hull.footprint, stance[:2], stance[2]))
        return outline

    def _touched(self, stance: Stance) -> set[int]:
        return set(self._obstacles.query(self._outline(stance), "intersects").tolist())
