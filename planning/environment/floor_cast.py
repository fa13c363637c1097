"""Finds where the rays of a simulated scanner hit the steps of a flight, or the floor at the foot of the flight."""

from __future__ import annotations

import math
from typing import Final

import numpy as np

from planning.arrays import Floats
from planning.building import Building, Position

SCANNER_M: Final = 0.3
"""The height of a simulated scanner above the floor."""


def cast_on_floor(building: Building, origin: Position, angles_rad: Floats) -> Floats:
    """Return the distance at which each of n rays meets steps or floor: (n,), infinite if never. Walls are ignored.

    The scanner is :data:`SCANNER_M` above a position of the plane, and tilts with the flight under it.
    """
    layer = building.layer_of(origin)
    rays = np.column_stack([np.cos(angles_rad), np.sin(angles_rad)])
    ranges_m = np.full(len(rays), math.inf)

    # A scanner on a slope is tilted, so its downhill rays meet the level floor below.
    if (flight := building.flight_of(layer)) is not None:
        along_m = float(building.along_m(layer, np.array([origin]))[0])
        if not any(start_m <= along_m <= end_m for start_m, end_m in flight.landings_m):
            foot_m = max((end_m for _, end_m in flight.landings_m if end_m < along_m), default=0.0)
            downhill = -rays @ flight.course_at(along_m)[1]
            behind_m = along_m - foot_m + SCANNER_M / building.slope_of(layer)
            return np.asarray(np.divide(behind_m, downhill, out=ranges_m, where=downhill > 1e-9))

    # A level scanner meets the steps where they reach its height.
    height_m = float(building.elevations_m([origin])[0]) + SCANNER_M
    for number in {gate.flight for gate in building.gates_of[layer]}:
        flight = building.flight_of(number)
        low_m, high_m = building.heights_m(number)
        if flight is not None and low_m < height_m < high_m:
            middle, (u, v) = flight.course_at(flight.reaches_m((height_m - low_m) / (high_m - low_m)))
            arm = np.subtract(middle, building.in_frame(origin))
            uphill = rays @ (u, v)
            after_m = (arm @ (u, v)) / np.maximum(uphill, 1e-9)
            is_met = np.abs(after_m * (rays @ (-v, u)) - arm @ (-v, u)) <= 0.5 * flight.width_m
            ranges_m = np.where(is_met & (uphill > 1e-9) & (after_m > 0.0), np.minimum(ranges_m, after_m), ranges_m)
    return ranges_m
