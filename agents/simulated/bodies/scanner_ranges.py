"""The true ranges of a simulated scanner. In a building, rays end at steps, and may pass the gates of stairs."""

from __future__ import annotations

import math
from typing import Final

import numpy as np
from numpy.typing import ArrayLike

from agents.simulated.bodies.scanner import RAYS, REACH_M
from planning.arrays import Floats
from planning.building import Building
from planning.environment.floor_cast import cast_on_floor
from planning.environment.ray_cast import cast_rays
from protocol.messages import Point

LEVEL_M: Final = 1.8
"""A scanner does not see a body in another layer, and does not see through a gate, if that body or gate is this far
above or below the robot."""


def find_ranges(
    origin: Point,
    first_rad: float,
    walls: Floats,
    discs: ArrayLike,
    building: Building | None,
    reach_m: float = REACH_M,
) -> Floats:
    """The distance (RAYS,) along each ray to the first wall, step or body, metres; infinite beyond the scanner's reach.

    Args:
        origin: the origin of the rays; metres in the plane, like all positions.
        first_rad: the direction of the first ray, counter-clockwise from the x axis.
        walls: (w, 2, 2), with free space on their left.
        discs: (d, 3): x, y and the radius of each body.
        building: the building; None for a single floor.
        reach_m: the scanner's greatest range.
    """
    if building is None:
        return cast_rays(origin, first_rad, RAYS, reach_m, walls, discs)

    bodies = np.array(discs, dtype=np.float64).reshape(-1, 3)
    own = building.layer_of(origin)
    height_m, *heights_m = building.elevations_m(np.vstack([origin, bodies[:, :2]])).tolist()
    bodies = bodies[(building.layers_of(bodies[:, :2]) == own) | (np.abs(np.subtract(heights_m, height_m)) < LEVEL_M)]
    angles_rad: Floats = first_rad + math.tau / RAYS * np.arange(RAYS, dtype=np.float64)

    def cast(layer: int, after_m: Floats) -> Floats:
        """The ranges of the rays that enter a layer after these distances (RAYS,)."""
        start = building.place(building.in_frame(origin), layer)
        met = np.column_stack([building.mirror(bodies[:, :2], layer), bodies[:, 2]])
        ranges_m = cast_rays(start, first_rad, RAYS, reach_m, walls, met, after_m)
        for gate in building.gates_of[layer]:
            if abs(building.storeys[gate.storey].elevation_m - height_m) < LEVEL_M:
                gate_m = gate.leaving_m(layer, np.array(start), angles_rad)
                if (leaves := (after_m < gate_m) & (gate_m < np.minimum(ranges_m, reach_m))).any():
                    ranges_m[leaves] = cast(gate.other(layer), np.where(leaves, gate_m, math.inf))[leaves]
        return ranges_m

    floor_m = cast_on_floor(building, origin, angles_rad)
    return np.minimum(cast(own, np.full(RAYS, -math.inf)), np.where(floor_m <= reach_m, floor_m, math.inf))
