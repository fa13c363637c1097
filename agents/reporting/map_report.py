"""Turns the map into a message for pictures: as exact as can be drawn, and short enough to be sent."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

import numpy as np
import shapely

from planning.arrays import Floats
from planning.building import Building, Flight, Lift, Position, Storey
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.named_rooms import MOST_ROOMS, Room
from planning.plane import beside
from protocol.messages import MapBuilding, MapFlight, MapLayer, MapLift, MapReport, MapRoom, MapStorey, Outline, Point

SIMPLER_M: Final = 0.02
"""Outlines are simplified with this tolerance."""

MOST_CORNERS: Final = 30_000
"""The tolerance is doubled until the outlines have at most this number of corners."""


def describe_map(environment: Environment) -> MapReport:
    """The message of a map. The layers of a building (its storeys and flights) share the limit on corners.

    Complexity: O(n log n) for n corners, and again each time that the outlines have to be simpler.
    """
    building = environment.building
    floors = environment.layers if isinstance(environment, BuildingFloor) else (environment,)
    numbers = [0 if building is None else int(building.layers_of(floor.outer[0])) for floor in floors]
    rings = [_find_rings(floor) for floor in floors]

    tolerance_m = SIMPLER_M
    while True:
        simpler = [[_simplify(kind, tolerance_m) for kind in own] for own in rings]
        if sum(len(ring) for own in simpler for kind in own for ring in kind) <= MOST_CORNERS:
            break
        tolerance_m *= 2.0

    first, *others = (
        MapLayer(layer=number, outer=outer[0], holes=holes, unexplored=spaces, unexplored_holes=islands)
        for number, (outer, holes, spaces, islands) in zip(numbers, simpler, strict=True)
        if outer
    )
    return MapReport(
        name=environment.name[:500],
        outer=first.outer,
        holes=first.holes,
        unexplored=first.unexplored,
        unexplored_holes=first.unexplored_holes,
        rooms=_describe_rooms(environment.rooms),
        building=None if building is None else describe_building(building),
        layers=tuple(others),
    )


def describe_building(building: Building) -> MapBuilding:
    """A building's storeys, flights and lifts. Their corners are positions of the plane, as in all messages."""

    def placed(corners: Iterable[Position], layer: int) -> tuple[Point, ...]:
        return tuple((round(x, 3), round(y, 3)) for x, y in (building.place(corner, layer) for corner in corners))

    return MapBuilding(
        storeys=tuple(MapStorey(name=one.name[:500], elevation_m=one.elevation_m) for one in building.storeys),
        flights=tuple(
            MapFlight(
                path=placed(flight.path, layer),
                foot=flight.foot,
                head=flight.head,
                width_m=flight.width_m,
                landings_m=flight.landings_m,
                is_ramp=flight.is_ramp,
            )
            for layer, flight in enumerate(building.flights, len(building.storeys))
        ),
        lifts=tuple(
            MapLift(outline=placed(lift.outline, lift.storeys[0]), storeys=lift.storeys, kind=lift.kind)
            for lift in building.lifts
        ),
        middle_x_m=building.middle_x_m,
    )


def rebuild(said: MapBuilding) -> Building:
    """The building that a message describes: the inverse of :func:`describe_building`."""
    storeys = tuple(Storey(one.name, one.elevation_m) for one in said.storeys)

    def in_frame(corners: Iterable[Point]) -> tuple[Position, ...]:
        return tuple((round(x, 3), y) for x, y in (beside(corner, (said.middle_x_m, 0.0)) for corner in corners))

    flights = tuple(
        Flight(in_frame(flight.path), flight.foot, flight.head, flight.width_m, flight.landings_m, flight.is_ramp)
        for flight in said.flights
    )
    lifts = tuple(Lift(in_frame(one.outline), one.storeys, one.kind) for one in said.lifts)
    return Building(storeys, flights, lifts, said.middle_x_m)


def _find_rings(floor: Environment) -> list[Sequence[Floats]]:
    """The outer wall of one layer, its holes, its unexplored spaces, and the holes in those spaces."""
    hidden = None if floor.unwalled is None else floor.unwalled.polygon.difference(floor.polygon)
    parts = [part for part in shapely.get_parts(hidden) if isinstance(part, shapely.Polygon)] if hidden else []
    unexplored = [shapely.get_coordinates(part.exterior)[:-1] for part in parts]
    known = [shapely.get_coordinates(ring)[:-1] for part in parts for ring in part.interiors]
    return [[floor.outer], floor.holes, unexplored, known]


def _describe_rooms(rooms: Sequence[Room]) -> tuple[MapRoom, ...]:
    """The rooms, with their own limit on corners, so that many rooms do not make the walls coarser."""
    tolerance_m = SIMPLER_M
    while True:
        simpler = [(room, ring) for room in rooms[:MOST_ROOMS] for ring in _simplify([room.outline], tolerance_m)]
        if sum(len(ring) for _, ring in simpler) <= MOST_CORNERS // 2:
            return tuple(MapRoom(name=room.name, outline=ring) for room, ring in simpler)
        tolerance_m *= 2.0


def _simplify(rings: Iterable[Floats], tolerance_m: float) -> tuple[Outline, ...]:
    """The rings with fewer corners, and not closed. A ring that is no larger than the tolerance is left out."""
    simpler = []
    for ring in rings:
        polygon = shapely.simplify(shapely.Polygon(ring), tolerance_m)
        corners = np.round(shapely.get_coordinates(polygon)[:-1], 3)
        if len(corners) > 2 and np.ptp(corners, axis=0).max() > tolerance_m:
            simpler.append(tuple((float(x), float(y)) for x, y in corners))
    return tuple(simpler)
