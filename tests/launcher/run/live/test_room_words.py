"""Orders take the name of a room for a position or an area."""

from __future__ import annotations

import pytest
import shapely

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.order_words import describe_order
from launcher.run.live.room_words import read_goal, read_room_order
from planning.environment import Environment
from tests.named_floor import EAST, WEST, named_floor
from tests.small_building import house_floor


def floor() -> Environment:
    return named_floor("Office 3", "Lab, east", "Corridor")


def test_a_room_stands_for_its_middle_or_its_outline() -> None:
    order, area, room = read_room_order("go", ["robot3", "office", "3"], floor)
    assert (order.robot, order.place, area) == ("robot3", (3.0, 5.1), None)
    assert describe_order(order, room) == "robot3 goes to Office 3 at 3.0, 5.1"
    order, area, room = read_room_order("close", ["Lab, east"], floor)
    assert shapely.Polygon(area).equals(EAST)
    assert describe_order(order, room) == "Lab, east is closed"
    assert read_goal("corridor", floor) == ((6.0, 1.0), "Corridor")


@pytest.mark.parametrize("name", [None, "anna"])
def test_a_person_is_located_in_a_room_with_or_without_their_name(name: str | None) -> None:
    order, _, room = read_room_order("locate", [*filter(None, [name]), "Office", "3"], floor, lambda: ["anna"])
    assert (order.robot, order.place, room) == (name, (3.0, 5.1), "Office 3")


def test_nobody_is_sent_onto_the_table_in_a_room() -> None:
    table = shapely.box(2, 4, 4, 6)
    furnished = Environment(floor().outer, [table.exterior.coords]).with_rooms(floor().rooms)
    goal = shapely.Point(read_goal("Office 3", lambda: furnished)[0])
    assert WEST.buffer(-0.8).contains(goal)
    assert table.distance(goal) > 0.8


def test_coordinates_need_no_map() -> None:
    order, _, room = read_room_order("meet", ["-1.5,2"], lambda: pytest.fail("the map was loaded"))
    assert (order.place, room) == ((-1.5, 2.0), "")


@pytest.mark.parametrize(
    ("names", "typed", "fault"),
    [
        (
            ("Office 3", "Office 4", "Hall"),
            "Ofice 3",
            "no room 'Ofice 3'; the nearest names are 'Office 3', 'Office 4'$",
        ),
        (("Office 3", "Hall"), "Garden\x1b", "no room 'Garden'; its rooms have names such as 'Office 3', 'Hall'$"),
        (("WC", "WC"), "wc", "2 rooms are named 'wc'; give coordinates instead, such as 3.0,5.1 or 9.1,5.1$"),
        ((), "Office", "meet takes one position"),
    ],
)
def test_an_unknown_or_ambiguous_name_is_refused(names: tuple[str, ...], typed: str, fault: str) -> None:
    with pytest.raises(ScenarioFault, match=fault):
        read_room_order("meet", [typed], lambda: named_floor(*names))


def test_a_position_or_a_room_may_name_its_storey() -> None:
    assert read_goal("2.5,3,First", house_floor) == ((1011.5, 3.0), "")
    assert read_goal("hall,first", house_floor) == ((1014.5, 4.0), "Hall")
    order, _, room = read_room_order("go", ["robot1", "Lab"], house_floor)
    assert describe_order(order, room, house_floor().building) == "robot1 goes to Lab at 2.0, 2.0 on storey first"
    _, area, _ = read_room_order("close", ["1,1", "2,3,first"], house_floor)
    assert area == ((1010.0, 1.0), (1011.0, 1.0), (1011.0, 3.0), (1010.0, 3.0))


@pytest.mark.parametrize(
    ("words", "where", "fault"),
    [
        (["1,1,attic", "2,2"], house_floor, "no storey 'attic'; choose one of ground, first"),
        (["1,1,ground", "2,2,first"], house_floor, "on ground and first; give one order for each storey"),
        (["Hall"], house_floor, "2 storeys have a room 'Hall'; add the storey, as in 'Hall,ground' or 'Hall,first'"),
        (["1,1,first", "2,2"], floor, "'1,1,first' is not a position"),
    ],
)
def test_a_storey_that_does_not_fit_is_refused(words, where, fault) -> None:
    with pytest.raises(ScenarioFault, match=fault):
        read_room_order("close", words, where)
