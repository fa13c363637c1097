"""Keeps track of a body's layer in a building. The body's driver knows only the frame that all storeys share."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby, pairwise, takewhile
from typing import cast

import shapely

from agents.core.frames import Place
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from protocol.messages import Point


class OwnLayer:
    """Translates between a driver's frame and the plane (:mod:`planning.plane`). On a single floor they are the same.

    Args:
        plan: the map of the mission; None if there is none.
        start: the body's first position, in the plane. If the peer has restarted, this is the last known position.
        climbs: whether the body can take stairs. Otherwise it changes layers only on ramps, whatever its pose says.
    """

    def __init__(self, plan: Environment | None, start: Point, *, climbs: bool) -> None:
        self._plan = plan
        self._climbs = climbs
        self._last = start
        self._building = None if plan is None else plan.building
        self._layer = 0 if self._building is None else self._building.layer_of(start)

    @property
    def names(self) -> tuple[str, str] | None:
        """The arguments of :meth:`agents.driver.Driver.set_storey`; None on a single floor."""
        if (building := self._building) is None:
            return None
        if (flight := building.flight_of(self._layer)) is None:
            return building.storeys[self._layer].name, ""
        return building.storeys[flight.foot].name, building.storeys[flight.head].name

    @property
    def plan(self) -> Environment | None:
        """The map of the body's storey, in the driver's frame; None on a flight, which has no map."""
        if self._building is None:
            return self._plan
        return None if self._building.flight_of(self._layer) else cast(BuildingFloor, self._plan).drawn[self._layer]

    @property
    def frame(self) -> Place:
        """The driver's frame in the plane."""
        return *self.into_plane((0.0, 0.0)), 0.0

    def into_plane(self, point: Point) -> Point:
        """Convert a position near the body from the driver's frame into the body's layer."""
        return point if self._building is None else self._building.place(point, self._layer)

    def out_of_plane(self, position: Point) -> Point:
        """Convert a position of any layer into the driver's frame."""
        return position if self._building is None else self._building.in_frame(position)

    def way_out_of_plane(self, way: Sequence[Point]) -> Sequence[Point]:
        """Convert a path into the driver's frame. The two ends of a jump between layers become one waypoint."""
        if self._building is None:
            return way
        points = map(self.out_of_plane, way)
        return [next(same) for _, same in groupby(points, lambda point: (round(point[0], 4), round(point[1], 4)))]

    def way_into_plane(self, way: Sequence[Point]) -> Sequence[Point]:
        """Convert a path that begins at the body into the plane.

        The result ends at the first stairs, because the driver's path names no storeys.
        """
        if (building := self._building) is None:
            return way
        flights = {gate.flight for gate in building.gates_of[self._layer]}

        def is_level(leg: tuple[Point, Point]) -> bool:
            lines = ((one, shapely.LineString([building.place(end, one) for end in leg])) for one in flights)
            return not any(shapely.intersects(building.steps_of(flight), line) for flight, line in lines)

        return [*map(self.into_plane, (way[0], *(end for _, end in takewhile(is_level, pairwise(way)))))]

    def reach(self, point: Point) -> Point:
        """Move the body to a point of the driver's frame, and return its position in the plane."""
        if (building := self._building) is not None:
            layer = building.layer_of(building.follow(self._last, self.into_plane(point)))
            self._layer = layer if self._climbs or not building.has_steps[layer] else self._layer
        self._last = self.into_plane(point)
        return self._last
