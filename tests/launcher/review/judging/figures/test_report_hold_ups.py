"""The longest hold-ups of the person, from records made by hand."""

from agents.core.records import Hindered
from launcher.review.judging.figures.report_hold_ups import PersonHoldUp
from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.trace.mission_trace import MissionTrace
from tests.launcher.review.judging.two_storeys import FIRST, at, house, walks
from tests.launcher.simulate.virtual_team.floors import ROOMS
from tests.missions import make_mission

IN_DOOR = (5.0, 2.1)
BEFORE_DOOR = (5.0, 2.9)
IN_ROOM = (7.5, 5.0)


def measured(robot, *waits, floor=ROOMS):
    records = walks(base=(0.5, 1.0), robot1=robot)
    for from_s, until_s, position in waits:
        records += [(at_s, "agent", Hindered(waits=at_s == from_s, position=position)) for at_s in (from_s, until_s)]
    return measure(MissionTrace.of(records, make_mission((0.5, 1.0), IN_ROOM, [robot])), floor)


def test_the_longest_hold_up_hides_no_shorter_one_in_a_door():
    metrics = measured(IN_DOOR, (1.0, 3.5, BEFORE_DOOR), (5.0, 9.0, IN_ROOM))
    assert metrics.longest_hold_up == PersonHoldUp(
        agent="agent", at_s=5.0, lasted_s=4.0, position=IN_ROOM, in_door=False
    )
    rows = dict(tell_figures(metrics))
    assert rows["longest hold-up"] == "the person waited 4.0 s from 5.0 s on, at (7.5, 5.0) m"
    assert rows["longest hold-up in a door"] == "the person waited 2.5 s from 1.0 s on, in a door at (5.0, 2.9) m"


def test_the_person_or_the_robot_in_the_way_has_to_be_in_the_door():
    assert measured(BEFORE_DOOR, (1.0, 2.0, IN_DOOR)).longest_hold_up.in_door
    assert measured((5.0, 3.6), (1.0, 2.0, BEFORE_DOOR)).longest_hold_up_in_door is None


def test_in_a_building_the_place_names_room_and_storey():
    rows = dict(tell_figures(measured(at(10.0, 5.5, FIRST), (1.0, 2.0, at(10.0, 5.0, FIRST)), floor=house())))
    assert rows["longest hold-up"].endswith("in Attic at (10.0, 5.0) m on storey first")


def test_without_a_hold_up_nothing_is_said():
    metrics = measured(IN_DOOR)
    assert metrics.longest_hold_up is None and "longest hold-up" not in dict(tell_figures(metrics))
