"""The shapes of a mission's zones, and what they mean for one floor. All shapes are metres in the map frame."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import TYPE_CHECKING, Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.space import Space
from planning.world.zone import Zone

if TYPE_CHECKING:  # a router's recorder imports this module, and must not load numba
    from planning.building import Building
    from planning.environment import Environment

WALL_STRIP_M: Final = 0.05
"""Within this distance of a wall, the border of a zone is no barrier, because no robot gets there. So a room's outline
bars only the room's doors, and does not narrow the corridor behind its walls."""


@lru_cache(maxsize=4096)
def shape_of(zone: Zone) -> shapely.Polygon:
    """The polygon of a zone. All threads share it, so do not prepare it."""
    return shapely.Polygon(zone.outline, zone.holes)


def zone_at(zones: Iterable[Zone], position: tuple[float, float], within_m: float = 0.0) -> Zone | None:
    """The first keep-out zone that holds a position, or lies within a distance of it; None if there is none."""
    point = shapely.Point(position)
    return next((zone for zone in zones if zone.keeps_out and shape_of(zone).dwithin(point, within_m)), None)


@dataclass(frozen=True, eq=False)
class Zones:
    """The zones of a mission, as one team has to respect them."""

    polygons: tuple[Zone, ...] = ()
    unsure_m: float = 0.0
    """The distance that robots keep from a zone besides their margin. A scanner corrects a pose towards walls, which
    makes the margin small, but it cannot see a zone."""
    building: Building | None = None

    @cached_property
    def keep_out(self) -> BaseGeometry:
        """The union of the keep-out zones; empty if there are none."""
        return self._unite(None)

    @cached_property
    def slow(self) -> dict[float, BaseGeometry]:
        """Each speed limit, m/s, from the lowest up → the union of the zones with that limit."""
        limits_m_s = sorted({zone.speed_m_s for zone in self.polygons if zone.speed_m_s is not None})
        return {limit_m_s: self._unite(limit_m_s) for limit_m_s in limits_m_s}

    def find_barriers(self, floor: Environment) -> Floats:
        """The *barriers* (b, 2, 2): the segments on which a robot on a floor could cross into a keep-out zone."""
        if self.keep_out.is_empty:
            return np.empty((0, 2, 2))

        nearby = shapely.intersection(floor.polygon, shapely.buffer(self.keep_out, 4.0 * WALL_STRIP_M, quad_segs=1))
        open_floor = shapely.buffer(nearby, -WALL_STRIP_M, join_style="mitre")
        lines = shapely.get_parts(shapely.intersection(self.keep_out.boundary, open_floor))
        corners, line = shapely.get_coordinates(lines, return_index=True)
        return np.asarray(np.stack([corners[:-1], corners[1:]], axis=1)[line[:-1] == line[1:]])

    def measure_delay_s(self, path: Floats, top_m_s: float) -> float:
        """How much longer the speed zones make a drive along a path (m, 2) of a robot with a top speed."""
        levels = Space.of(self.building).split(path)
        left: BaseGeometry = shapely.MultiLineString([piece for piece in levels if len(piece) > 1])
        delay_s = 0.0
        for limit_m_s, shape in self.slow.items():
            delay_s += shapely.intersection(left, shape).length * max(1.0 / limit_m_s - 1.0 / top_m_s, 0.0)
            left = shapely.difference(left, shape)  # where zones overlap, the lowest limit holds
        return delay_s

    def _unite(self, speed_m_s: float | None) -> BaseGeometry:
        shapes = [shape_of(zone) for zone in self.polygons if zone.speed_m_s == speed_m_s]
        on_stairs = [] if self.building is None else self.building.across_gates(shapes)
        return shapely.union_all([shapely.Polygon(), *shapes, *on_stairs])


NO_ZONES: Final = Zones()
