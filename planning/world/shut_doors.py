"""The scanned obstacles that bar a passage, and the floor as it would be if one of them were gone.

A scanner cannot tell a shut door from a cart that fills a corridor, so both count. Shapes are metres in the map frame.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Bools, Floats
from planning.world.corrected_world import corrected_world
from planning.world.doorways import PASSES_M
from planning.world.world import World

AROUND_M: Final = 1.5
"""An obstacle bars a passage if no path round it lies within this distance plus the robot's width."""

VIEW_M: Final = 4.0
"""A scanner checks a door from at most this distance."""

BEYOND_M: Final = 0.4
"""Distance beyond the door that the scanner's rays have to reach."""

VIEWED_SHARE: Final = 0.6
"""Share of the door's width that the rays have to pass. The jambs hide the rest from a robot that stands to one
side."""

_VIEWPOINTS: Final = np.outer((1.2, 1.6, 2.0, 3.0), np.exp(1.0j * np.radians(np.arange(0, 360, 15)))).ravel()


@dataclass(frozen=True, eq=False)
class ShutDoor:
    """An obstacle of a revised world that bars a passage."""

    world: World
    shape: BaseGeometry
    """The part of the obstacle that stands on the floor."""

    @cached_property
    def middle(self) -> tuple[float, float]:
        """The centroid of the shape."""
        return self.shape.centroid.x, self.shape.centroid.y

    @cached_property
    def opened(self) -> World:
        """The world in which this door alone has opened. Raises InvalidEnvironment if that is no valid floor."""
        world = self.world
        floor = self.world.corrected
        assert floor is not None
        gone = [one for one in floor.scanned if one.intersects(self.shape)]
        solid = tuple(one for one in floor.solid if one not in gone)
        return corrected_world(replace(floor, solid=solid), world.anchor, world.revision, world.possible)

    def is_seen_from(self, positions: Floats) -> Bools:
        """From which of some positions (n, 2) a scanner would see through the door if it were open: (n,)."""
        corners = shapely.get_coordinates(shapely.oriented_envelope(self.shape))
        rays = self.middle + VIEWED_SHARE * (corners - self.middle) - positions[:, None]
        lengths_m = np.linalg.norm(rays, axis=2, keepdims=True)
        ends = positions[:, None] + rays * (1.0 + BEYOND_M / lengths_m.clip(BEYOND_M))
        starts = np.broadcast_to(positions[:, None], ends.shape)
        is_clear = self.opened.free.line_of_sight(starts.reshape(-1, 2), ends.reshape(-1, 2))
        return np.asarray((np.reshape(is_clear, ends.shape[:2]) & (lengths_m[..., 0] <= VIEW_M)).all(axis=1))

    def list_viewpoints(self, radius_m: float) -> Floats:
        """Positions (n, 2) that see the door, and at which a robot of this radius leaves a person room to use it."""
        spots = self.middle + np.column_stack([_VIEWPOINTS.real, _VIEWPOINTS.imag])
        is_aside = shapely.distance(self.shape, shapely.points(spots)) > radius_m + PASSES_M
        return np.asarray(spots[is_aside & self.is_seen_from(spots)])


def find_shut_doors(world: World, radius_m: float) -> list[ShutDoor]:
    """The scanned obstacles that bar a passage to a robot of this radius. About a millisecond for each obstacle."""
    if (floor := world.corrected) is None or not floor.scanned:
        return []
    doors = []
    for obstacle in shapely.get_parts(shapely.union_all(floor.scanned)):
        around = shapely.intersection(floor.ground, obstacle.buffer(AROUND_M + 2.0 * radius_m, quad_segs=2))
        barred = obstacle.buffer(radius_m, quad_segs=2)
        passages = shapely.get_parts(around.buffer(-radius_m, quad_segs=2))
        if (shapely.get_num_geometries(shapely.difference(passages, barred)) > 1).any():
            doors.append(ShutDoor(world, shapely.intersection(obstacle, around)))
    return doors
