"""Two storeys of 10 m by 8 m. A flight leads from (8, 2) on ``ground`` to (8, 6) on ``first``, and is layer 2."""

from __future__ import annotations

from planning.building import Building, Flight, Storey
from planning.environment.building_floor import BuildingRooms
from planning.environment.named_rooms import Room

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
