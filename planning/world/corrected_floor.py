"""A floor plan together with its corrections. All shapes are metres in the map frame."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import cached_property
from typing import Final

import numpy as np
import shapely
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.polygon_validation import InvalidEnvironment
from planning.mapping.raster import edges_of

SEAM_M: Final = 0.02
"""Tolerance to which pieces of added floor are joined and smoothed."""

WALL_M: Final = 0.06
"""A border of the floor that is this near to a wall or an obstacle is no frontier."""

LEAST_FRONTIER_M: Final = 0.4
"""Least length of a frontier. A shorter one is only a gap between two rays."""


@dataclass(frozen=True, eq=False)
class CorrectedFloor:
    """Applies corrections to a plan, and gives the shapes of the result.

    Each result is computed at its first use.
    """

    plan: Environment
    added: tuple[BaseGeometry, ...] = ()
    """Floor that the plan lacks."""
    solid: tuple[BaseGeometry, ...] = ()
    """The obstacles that block wheels and sight."""
    low: tuple[BaseGeometry, ...] = ()
    """The obstacles that block only wheels."""
    seen_walls: Floats = field(default_factory=lambda: np.empty((0, 2, 2)))
    """(w, 2, 2) float: the borders of the added floor at which walls were seen."""
    opened: tuple[BaseGeometry, ...] = ()
    """The added shapes that an operator has ordered. Scanners have found the other added shapes."""
    scanned: tuple[BaseGeometry, ...] = ()
    """The solid shapes that scans may remove again, except where an operator has closed the floor."""

    @cached_property
    def ground(self) -> BaseGeometry:
        """The plan's floor and the added floor, including the areas on which obstacles stand."""
        if not self.added:
            return self.plan.polygon
        return shapely.union(self.plan.polygon, self._gained)

    @cached_property
    def floor(self) -> BaseGeometry:
        """The floor that is free for sight, in any number of parts: a shut door does not erase the room behind it."""
        return shapely.difference(self.ground, shapely.union_all(self.solid)) if self.solid else self.ground

    @cached_property
    def permitted(self) -> BaseGeometry:
        """The area in which found floor may be driven on: everything outside the plan's walls, plus opened walls."""
        unwalled = (self.plan.unwalled or self.plan).polygon
        return shapely.union_all([unwalled, *self.opened]) if self.opened else unwalled

    @cached_property
    def seen_through(self) -> BaseGeometry:
        """The ground inside the plan's walls that only scanners have found. It may be behind glass, or be a drop."""
        if len(self.added) == len(self.opened):
            return shapely.Polygon()
        return shapely.difference(self.ground, self.permitted)

    @cached_property
    def drivable(self) -> BaseGeometry:
        """The floor that is free for wheels, in any number of parts. It is :attr:`floor` itself if they are equal."""
        floor = self.floor
        if not self.seen_through.is_empty:
            # Cutting the seen part out of the floor instead would leave hairline cracks along the plan's walls.
            ground: BaseGeometry = self.plan.polygon
            if self.opened or self.plan.unwalled is not None:
                gained = shapely.get_parts(shapely.intersection(self._gained, self.permitted))
                ground = shapely.union_all([ground, *gained[shapely.area(gained) > 0.0]])
            floor = shapely.difference(ground, shapely.union_all(self.solid)) if self.solid else ground
        return shapely.difference(floor, shapely.union_all(self.low)) if self.low else floor

    @cached_property
    def _gained(self) -> BaseGeometry:
        return shapely.simplify(shapely.union_all(self.added), SEAM_M)

    @cached_property
    def frontier(self) -> Floats:
        """The straight pieces (f, 2, 2) of the floor's border beyond which nothing is known."""
        if self.plan.unwalled is None and not self.added:
            return np.empty((0, 2, 2))
        walls = [
            (self.plan.unwalled or self.plan).polygon.boundary,
            *map(shapely.LineString, self.seen_walls),
            *self.solid,
        ]

        edges = edges_of(self.floor)
        inner = edges[:, :1] + np.array([0.2, 0.5, 0.8])[:, None] * (edges[:, 1:] - edges[:, :1])
        near, _ = shapely.STRtree(walls).query(shapely.points(inner.reshape(-1, 2)), "dwithin", WALL_M)
        is_open = np.bincount(np.unique(near) // 3, minlength=len(edges)) < 2

        lines = shapely.get_parts(shapely.line_merge(shapely.MultiLineString(list(edges[is_open]))))
        corners, line = shapely.get_coordinates(
            [one for one in lines if one.length >= LEAST_FRONTIER_M], return_index=True
        )
        return np.asarray(np.stack([corners[:-1], corners[1:]], axis=1)[line[:-1] == line[1:]])


def frontier_distances_m(frontier: Floats, positions: Floats) -> Floats:
    """How far positions (..., 2) are from the nearest of some pieces (f, 2, 2), straight through walls; f ≥ 1."""
    starts = frontier[:, 0]
    spans = frontier[:, 1] - frontier[:, 0]
    offsets = positions[..., None, :] - starts
    shares = np.clip((offsets * spans).sum(axis=-1) / (spans * spans).sum(axis=-1), 0.0, 1.0)
    return np.asarray(np.linalg.norm(offsets - shares[..., None] * spans, axis=-1).min(axis=-1))


def floor_like(
    plan: Environment, shape: BaseGeometry, position: tuple[float, float], unwalled: Environment | None = None
) -> Environment:
    """Make a map like ``plan`` from a shape: its part at a position, and in a building one part of each other layer.

    Raises:
        InvalidEnvironment: no part holds the position.
    """
    if not isinstance(plan, BuildingFloor):
        return part_at(shape, position, plan.name, unwalled)
    building = plan.building
    parts = shapely.get_parts(shape)
    parts = parts[shapely.area(parts) > 0.0]
    layers = building.layers_of(shapely.bounds(parts)[:, :2])

    def make(layer: Environment, anchor: tuple[float, float] | None) -> Environment | None:
        number = plan.number_of(layer)
        own = parts[layers == number]
        if anchor != position and (anchor is None or not shapely.contains_xy(own, *anchor).any()):
            if not len(own):
                return None
            x, y = shapely.get_coordinates(shapely.point_on_surface(own[shapely.area(own).argmax()]))[0].tolist()
            anchor = x, y

        assert anchor is not None
        around = unwalled.layer(number) if isinstance(unwalled, BuildingFloor) else None
        try:
            return part_at(shapely.multipolygons(own), anchor, layer.name, around)
        except InvalidEnvironment as error:  # its message has positions in the plane, not in the map frame
            x, y = building.in_frame(anchor)
            text = f"no valid floor is left around ({x:.1f}, {y:.1f}){plan.space.describe_level(anchor)}"
            raise InvalidEnvironment(text) from error

    return plan.remade(make, position)


def part_at(
    shape: BaseGeometry, position: tuple[float, float], name: str, unwalled: Environment | None = None
) -> Environment:
    """The part of a shape that holds a position. Where rings touch, they are parted by a millimetre or a centimetre.

    Raises:
        InvalidEnvironment: no part holds the position.
    """
    refusal = InvalidEnvironment(f"no floor is left at ({position[0]:.1f}, {position[1]:.1f})")
    for parted_m in (0.0, 0.001, 0.01):
        parts = shapely.get_parts(shapely.buffer(shape, -parted_m, join_style="mitre") if parted_m else shape)
        for part in parts[shapely.contains_xy(parts, *position)]:
            holes = [hole.coords for hole in part.interiors if shapely.Polygon(hole).area > SEAM_M**2]
            try:
                return Environment(part.exterior.coords, holes, name, unwalled=unwalled)
            except InvalidEnvironment as error:
                refusal = error
    raise refusal
