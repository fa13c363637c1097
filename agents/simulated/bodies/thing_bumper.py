"""Stops a simulated body at the things of a changing floor."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
import shapely

from agents.simulated.changing_floor import ChangingFloor
from protocol.messages import Point

LOOKUP_DISTANCE_M: Final = 0.5
"""Distance that a body moves before the things near it are looked up again."""

INSIDE_M: Final = 1e-6
"""A body that is deeper than this inside a thing has not run into it: the thing has appeared on top of the body."""


class ThingBumper:
    """Says which steps of a disc are free of things. A disc may leave a thing that has appeared on top of it.

    Args:
        floor: the true floor with its things.
        radius_m: the disc's radius.
    """

    def __init__(self, floor: ChangingFloor, radius_m: float) -> None:
        self._floor = floor
        self._radius_m = radius_m
        self._centre: Point = (math.inf, math.inf)
        self._period = -1
        self._near = floor.shapes[:0]

    def __call__(self, start: Point, end: Point, time_s: float) -> bool:
        """Whether the disc's centre gets from ``start`` to ``end`` (metres, map frame) at a mission time."""
        floor = self._floor
        period = self._floor.period(time_s)
        if (
            period != self._period
            or max(math.dist(start, self._centre), math.dist(end, self._centre)) > LOOKUP_DISTANCE_M
        ):
            shapes = floor.shapes[sorted(floor.present(time_s))]
            within_m = self._radius_m + max(LOOKUP_DISTANCE_M, math.dist(start, end))
            self._near = shapes[shapely.dwithin(shapes, shapely.Point(start), within_m)]
            self._centre = start
            self._period = period

        if not len(self._near):
            return True
        touched = self._near[shapely.distance(self._near, shapely.linestrings([start, end])) < self._radius_m]
        return not len(touched) or bool(
            np.all(shapely.distance(touched, shapely.Point(start)) < self._radius_m - INSIDE_M)
        )
