"""Finds the storeys that can be reached from the base station, and the position of arrival on each storey.

Positions are in the building's plane.
"""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Final

from planning.environment.building_floor import BuildingFloor

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario
    from planning.building import Building
    from planning.environment import Environment
    from protocol.messages import Point

ARRIVED_M: Final = 0.5
"""Distance in front of a flight of stairs at which a person counts as having arrived. Every building has floor at this
distance."""


def find_arrivals(building: Building, base: Point, *, by_lift: bool = True) -> dict[int, Point]:
    """Map each storey that can be reached from ``base`` to the position of arrival. Stairs are preferred to lifts.

    The storey of ``base`` comes first, and nearer storeys come before farther ones.
    """
    flights = [
        (one.storey, other.storey, other.at(other.storey, -ARRIVED_M))
        for foot, head in zip(building.gates[::2], building.gates[1::2], strict=True)
        for one, other in ((foot, head), (head, foot))
    ]
    rides = [
        (one, other, building.place(lift.middle, other))
        for lift in (building.lifts if by_lift else ())
        for one in lift.storeys
        for other in lift.storeys
    ]
    arrivals = {building.storey_of(base): base}
    while way := next((way for way in flights + rides if way[0] in arrivals and way[1] not in arrivals), None):
        arrivals[way[1]] = way[2]
    return arrivals


def on_wheels(scenario: Scenario) -> list[str]:
    """The robots that take no stairs."""
    return [name for name, one in scenario.by_robot.items() if not one.robots.climbs]


def storey_around(floor: Environment, position: Point | None) -> Environment:
    """Return the floor on which a team sets out. A single floor is returned as it is.

    In a building, the storey of ``position`` is returned, without its stairs and lifts. If ``position`` is None, the
    storey nearest to the elevation 0 is taken.
    """
    if not isinstance(floor, BuildingFloor):
        return floor
    storeys = floor.building.storeys
    if position is None:
        return level_floor(floor, min(range(len(storeys)), key=lambda number: abs(storeys[number].elevation_m)))
    return level_floor(floor, floor.building.storey_of(position))


@lru_cache(maxsize=16)
def level_floor(floor: BuildingFloor, storey: int) -> Environment:
    """The part of a storey's floor on which wheeled robots may drive."""
    own = floor.layers[storey]
    return BuildingFloor([own], floor.building).without_lifts().without_flights().layer(storey) or own
