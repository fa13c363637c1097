"""The floor of a whole building: one map for each layer, side by side in the plane (:mod:`planning.plane`)."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cached_property
from itertools import combinations
from typing import Final, cast

import numpy as np
import shapely
from numpy.typing import ArrayLike
from shapely.geometry.base import BaseGeometry

from planning.arrays import Floats
from planning.building import OVERLAP_M, Building, Position
from planning.environment.environment import Environment
from planning.environment.inflation import NothingLeft
from planning.environment.named_rooms import Room
from planning.environment.sight_across import tabulate
from planning.environment.space_parts import NoSpace, find_part

RIDE_M: Final = 20.0
"""A path counts a ride in a lift like a walk of this length."""

LANDING_M: Final = 0.6
"""Distance from a layer's first gate to a test point. The connected part at that point becomes the layer's floor."""


HELD_BACK_M: Final = 0.3
"""Distance that wheeled robots keep from a flight, in addition to their margin."""


class BuildingRooms(tuple[Room, ...]):
    """The named rooms of all storeys. They refer to their building, so that a position's name can include a storey."""

    building: Building


class BuildingFloor(Environment):
    """Free space in several parts, one for each layer. Paths pass from one to another through :attr:`portals`.

    :meth:`line_of_sight` is true only within one layer, so a body can also move along such a line. :meth:`sees` also
    includes lines of sight along a flight. ``outer`` is the outer ring of the first layer, and ``holes`` has all other
    rings. ``polygon`` is a MultiPolygon.

    Args:
        layers: the map of each layer that has any free space, in the plane.
        building: says which storey or flight each layer is.
        name: the name of the building.
        drawn: the map of each storey as in its file, in the building's frame. Empty for a floor derived from another.
        assumptions: as in :class:`Environment`.
    """

    building: Building
    margin_m: float = 0.0
    """Distance by which the walls have grown, if this is an inflated floor."""

    def __init__(
        self,
        layers: Sequence[Environment],
        building: Building,
        name: str = "",
        *,
        drawn: Sequence[Environment] = (),
        assumptions: Sequence[str] = (),
    ) -> None:
        unwalled = walkable = None
        if any(layer.unwalled is not None for layer in layers):
            unwalled = BuildingFloor([layer.unwalled or layer for layer in layers], building, name)
        if any(layer.walkable is not None for layer in layers):
            walkable = BuildingFloor([layer.walkable or layer for layer in layers], building, name)

        rooms = BuildingRooms(room for layer in layers for room in layer.rooms)
        rooms.building = building
        outer, *others = (ring for layer in layers for ring in layer.rings)

        self.__dict__.update(
            outer=outer,
            holes=tuple(others),
            name=name,
            source="; ".join(dict.fromkeys(layer.source for layer in layers if layer.source)),
            assumptions=tuple(assumptions),
            unwalled=unwalled,
            cut_off=(),
            tolerance_m=max(layer.tolerance_m for layer in layers),
            rooms=rooms,
            plan=None,
            doubts=(),
            see_through=tuple(area for layer in layers for area in layer.see_through),
            walkable=walkable,
            building=building,
            drawn=tuple(drawn),
            _layers=tuple(layers),
        )

    @property
    def layers(self) -> tuple[Environment, ...]:
        """The map of each layer that has any free space."""
        return cast("tuple[Environment, ...]", self.__dict__["_layers"])

    def number_of(self, layer: Environment) -> int:
        """Return the number, in the building, of one of :attr:`layers`."""
        return self.building.layer_of((float(layer.outer[0, 0]), 0.0))

    def layer(self, number: int) -> Environment | None:
        """The map of a layer of the building; None if it has no free space."""
        return next((layer for layer in self.layers if self.number_of(layer) == number), None)

    def remade(
        self, make: Callable[[Environment, Position | None], Environment | None], containing: ArrayLike | None = None
    ) -> BuildingFloor:
        """Return another floor of the same building, with a function applied to each layer.

        Args:
            make: takes the map of a layer, and a position that selects the connected part to keep. If the position is
                None, the largest part is kept. The function returns the new map, or None if nothing is left.
            containing: (2,) metres: the position that is passed for the layer that contains it. Every other layer
                gets a position at its first gate.
        """
        building = self.building
        made = []
        anchor = None if containing is None else cast("Position", tuple(np.asarray(containing, dtype=float).tolist()))
        for layer in self.layers:
            number = self.number_of(layer)
            at_gates = (
                gate.at(number, -LANDING_M if number == gate.storey else LANDING_M)
                for gate in building.gates_of[number]
            )
            is_own = anchor is not None and building.layer_of(anchor) == number
            if (new := make(layer, anchor if is_own else next(at_gates, None))) is not None:
                made.append(new)
        return BuildingFloor(made, building, self.name)

    def inflate_layers(
        self, containing: Floats | None, shrink: Callable[[Environment, Floats | None], Environment]
    ) -> BuildingFloor:
        """Return the same building with each layer inflated by ``shrink``, which takes a map and a point (2,) in it.

        A layer without free space at its stairs keeps its largest part. A layer without any free space is left out.

        Raises:
            NothingLeft: no free space is left at ``containing`` (2,), metres. If ``containing`` is None, this applies
                to the first storey.
        """
        own = 0 if containing is None else self.building.layer_of((float(containing[0]), 0.0))

        def make(layer: Environment, anchor: Position | None) -> Environment | None:
            for at in (None,) if anchor is None else (np.array(anchor), None):
                try:
                    return shrink(layer, at)
                except NothingLeft:
                    if self.number_of(layer) == own and (containing is not None or at is None):
                        raise
            return None

        return self.remade(make, containing)

    def _inflate(
        self, radius_m: float, containing: Floats | None, pieces: int, lanes: BaseGeometry | None
    ) -> Environment:
        floor = self.inflate_layers(containing, lambda layer, at: layer._inflate(radius_m, at, pieces, lanes))
        return floor._with(margin_m=self.margin_m + radius_m)

    def without(self, areas: Sequence[shapely.Geometry], containing: ArrayLike | None = None) -> BuildingFloor:
        """Return the building without some areas of the plane. If a layer splits, :meth:`remade` selects one part."""
        cut = shapely.union_all(areas)

        def make(layer: Environment, anchor: Position | None) -> Environment | None:
            if not shapely.intersects(layer.polygon, cut):
                return layer
            try:
                part = find_part(shapely.difference(layer.polygon, cut), anchor)
            except NoSpace:
                return None
            return Environment(part.outer, part.holes, layer.name)

        return self.remade(make, containing)

    def without_lifts(self) -> BuildingFloor:
        """Return the floor for robots that climb stairs: the whole floor except the lift cabins."""
        cabins = [cabin for lift in self.building.lifts for cabin in self.building.cabins(lift)]
        return self.without(cabins) if cabins else self

    def without_flights(self, radius_m: float = 0.0) -> BuildingFloor:
        """Return the floor for wheeled robots: the storeys and the ramps.

        The floor ends ``radius_m`` + :data:`HELD_BACK_M` before any steps.
        """
        storeys = [layer for layer in self.layers if not self.building.has_steps[self.number_of(layer)]]
        steps = [
            gate.strip(gate.storey, -HELD_BACK_M - radius_m, OVERLAP_M + 0.01, 0.01 + radius_m)
            for gate in self.building.gates
            if self.building.has_steps[gate.flight]
        ]
        return BuildingFloor(storeys, self.building, self.name).without(steps)

    @cached_property
    def _widened(self) -> Environment:
        sight = BuildingFloor([layer.in_sight for layer in self.layers], self.building, self.name, drawn=self.drawn)
        return sight._with(walkable=self)

    def _make_polygon(self) -> shapely.Polygon:
        return cast("shapely.Polygon", shapely.MultiPolygon([(one.outer, one.holes) for one in self.layers]))

    @cached_property
    def bounds(self) -> tuple[float, float, float, float]:
        """(x_min, y_min, x_max, y_max) of all layers in the plane, metres."""
        x_min, y_min = self.vertices.min(axis=0).tolist()
        x_max, y_max = self.vertices.max(axis=0).tolist()
        return x_min, y_min, x_max, y_max

    @cached_property
    def sides_m(self) -> tuple[float, float]:
        """The size of the largest layer."""
        return max(self.layers, key=lambda layer: layer.area).sides_m

    @cached_property
    def portals(self) -> Floats:
        """(p, 5) float, metres: both ends of each jump that is in free space, and the length that it adds to a path."""
        building = self.building
        rows = [(*gate.at(gate.storey), *gate.at(gate.flight), 0.0) for gate in building.gates]
        for lift in building.lifts:
            stops = [building.place(lift.middle, storey) for storey in lift.storeys]
            rows += [(*one, *other, RIDE_M) for one, other in combinations(stops, 2)]
        portals = np.array(rows, dtype=np.float64).reshape(-1, 5)
        return np.asarray(portals[self.contains(portals[:, :2]) & self.contains(portals[:, 2:4])])

    @cached_property
    def layer_table(self) -> Floats:
        """The building as kernels take it (:mod:`planning.environment.sight_across`)."""
        return tabulate(self.building, self.margin_m)
