"""Two storeys of 10 m by 8 m. A flight leads from (8, 2) on ``ground`` to (8, 6) on ``first``, and is layer 2."""

from __future__ import annotations

from functools import cache

from planning.building import Building, Flight, Storey
from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor, BuildingRooms
from planning.environment.named_rooms import Room
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack

STOREYS = Storey("ground", 0.0), Storey("first", 3.5)
HOUSE = Building(STOREYS, (Flight(((8.0, 2.0), (8.0, 6.0)), 0, 1),), middle_x_m=5.0)
FAR = Building(STOREYS, (Flight(((5008.0, 2.0), (5008.0, 6.0)), 0, 1),), middle_x_m=5005.0)
"""The same, 5 km from the origin of its frame."""


def rooms_of(building: Building) -> BuildingRooms:
    """One room, the Lab, in the corner of the upper storey."""
    corners = [building.place((building.middle_x_m - 5.0 + x, y), 1) for x, y in ((0, 0), (4, 0), (4, 5), (0, 5))]
    rooms = BuildingRooms([Room("Lab", corners)])
    rooms.building = building
    return rooms


@cache
def house_floor() -> BuildingFloor:
    """The floor of the house. Both storeys have a Hall; the upper one has the Lab, too, and is 2 m longer along y."""
    hall = Room("Hall", ((4, 0), (7, 0), (7, 8), (4, 8)))
    lab = Room("Lab", ((0, 0), (4, 0), (4, 4), (0, 4)))
    ground = Environment([(0, 0), (10, 0), (10, 8), (0, 8)]).with_rooms([hall])
    first = Environment([(0, 0), (10, 0), (10, 10), (0, 10)]).with_rooms([hall, lab])
    storeys = DrawnStorey("ground", 0.0, ground), DrawnStorey("first", 3.5, first)
    return stack(DrawnBuilding("house", storeys, (DrawnStairs(ends=((8.0, 2.0, "ground"), (8.0, 6.0, "first"))),), ()))
