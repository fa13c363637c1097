"""Which stated positions count as the person's room, on floors whose rooms are known."""

from __future__ import annotations

import pytest
import shapely

from launcher.review.judging.locating.floor_rooms import FloorRooms
from planning.environment import Environment
from planning.environment.named_rooms import Room


def floor(shape: shapely.Polygon, *rooms: tuple[str, float, float]) -> Environment:
    """A floor 8 m deep. Each room has a name, and reaches from one x to another."""
    bare = Environment(shape.exterior.coords[:-1], [hole.coords[:-1] for hole in shape.interiors])
    return bare.with_rooms([Room(name, shapely.box(west, 0, east, 8).exterior.coords) for name, west, east in rooms])


HALL = shapely.box(0, 0, 24, 8)
PARTED = HALL - shapely.box(11.95, 0, 12.05, 6) - shapely.box(11.95, 6.9, 12.05, 8)
"""The hall with a thin wall across its middle, which has a door."""

HALVES = (("West", 0, 12), ("East", 12, 24))


@pytest.mark.parametrize(
    ("shape", "rooms", "stated", "truth", "share"),
    [
        pytest.param(HALL, HALVES, (2, 4), (22, 4), 0.0, id="another name without a door"),
        pytest.param(HALL, HALVES, (13, 1), (22, 4), 1.0, id="the same name"),
        pytest.param(HALL, HALVES, (11.9, 4), (12.1, 4), 1.0, id="close by, across the boundary"),
        pytest.param(HALL, HALVES, (11.6, 4), (12.1, 4), 0.0, id="beyond the tolerance"),
        pytest.param(HALL, HALVES, (11.9, 4), (22, 4), 0.0, id="only the answer is at the boundary"),
        pytest.param(HALL, HALVES, (2, 4), (12.1, 4), 0.0, id="only the person is at the boundary"),
        pytest.param(PARTED, HALVES, (11.9, 2), (12.15, 2), 0.0, id="close by, behind a wall"),
        pytest.param(HALL, HALVES, (24.2, 4), (22, 4), 1.0, id="in the wall of the room"),
        pytest.param(HALL, HALVES, (24.4, 4), (22, 4), 0.0, id="off the floor"),
        pytest.param(PARTED, (), (-50, -50), (2, 4), 0.0, id="off a floor without names"),
        pytest.param(PARTED, (), (10, 4), (14, 4), 0.0, id="a door parts unnamed floor"),
        pytest.param(PARTED, (), (10, 4), (2, 4), 1.0, id="one unnamed room"),
        pytest.param(HALL, HALVES[:1], (2, 4), (22, 4), 0.0, id="a named room and the unnamed rest"),
        pytest.param(PARTED, (("Lab", 0, 20),), (2, 4), (18, 4), 1.0, id="a door within a named room"),
        pytest.param(PARTED, (("Office", 0, 12), ("Office", 12, 24)), (2, 4), (22, 4), 0.0, id="two of one name"),
        pytest.param(HALL, (("Hall", 0, 24), ("Stage", 10, 14)), (12, 4), (2, 4), 0.0, id="a room within a room"),
        pytest.param(HALL, (), (2, 4), (22, 4), None, id="one room without a name"),
        pytest.param(PARTED, (("Flat", 0, 24),), (2, 4), (22, 4), None, id="one room with a name"),
        pytest.param(HALL, (("Hall", 0, 12), ("Hall", 12, 24)), (2, 4), (22, 4), None, id="one room in two pieces"),
    ],
)
def test_a_position_is_right_if_an_operator_would_be_sent_to_the_persons_room(shape, rooms, stated, truth, share):
    assert FloorRooms(floor(shape, *rooms)).share_right([(stated, truth)]) == share


def test_names_are_the_plans_and_furniture_that_it_lacks_is_floor():
    furnished = floor(HALL - shapely.box(16, 3, 18, 5))
    on_table = [((17, 4), (22, 4)), ((17, 4), (2, 4))]
    assert FloorRooms(floor(HALL, *HALVES), furnished).share_right(on_table) == 0.5


def test_a_plan_without_names_takes_those_of_the_true_floor():
    assert FloorRooms(floor(HALL), floor(HALL, *HALVES)).share_right([((2, 4), (22, 4))]) == 0.0
