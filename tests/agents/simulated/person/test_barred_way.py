"""A hold-up lasts until the person has got past, or the robot has cleared the way."""

import numpy as np
import pytest

from agents.simulated.person.barred_way import BarredWay
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap

APART_M = 0.55
FREE = Environment([(0, 0), (20, 0), (20, 1.2), (0, 1.2)]).inflated(0.2)


def stopped():
    """A person who wants to go west, and waits at x = 10 m."""
    way = BarredWay(FREE, GeodesicMap(FREE))
    way.wait([(10.0, 0.6), (1.0, 0.6)])
    return way


@pytest.mark.parametrize(
    ("person", "robots", "holds_up"),
    [
        pytest.param((10.0, 0.6), [(9.4, 0.6)], True, id="the person gives up and stands"),
        pytest.param((11.5, 0.6), [(9.4, 0.6)], True, id="the person steps back"),
        pytest.param((11.5, 0.6), [(10.9, 0.6)], True, id="the robot closes up"),
        pytest.param((18.0, 0.6), [(16.0, 0.6)], True, id="the robot follows them away"),
        pytest.param((11.5, 0.6), [(9.4, 0.3), (8.6, 0.6)], True, id="the second robot bars the way"),
        pytest.param((11.5, 0.6), [(9.4, 0.44)], True, id="the robot leaves a centimetre"),
        pytest.param((11.5, 0.6), [(9.4, 0.3)], False, id="the robot keeps to the wall"),
        pytest.param((11.5, 0.6), [(5.0, 0.6)], False, id="the robot has left"),
        pytest.param((9.8, 0.6), [(9.0, 0.6)], True, id="the person shuffles along behind the robot"),
        pytest.param((8.5, 0.9), [(9.4, 0.6)], False, id="the person has got past"),
    ],
)
def test_a_hold_up_ends_only_when_the_person_can_get_on(person, robots, holds_up):
    way = stopped()
    way.look(person, robots, APART_M, 1.0)
    assert way.holds_up == holds_up


def test_a_person_who_returns_to_where_they_waited_has_not_got_on():
    way = stopped()
    way.wait([(11.5, 0.6), (1.0, 0.6)])
    way.look((10.5, 0.6), [(9.4, 0.6)], APART_M, 1.0)
    assert way.holds_up


def test_a_person_behind_a_slow_robot_is_held_up_all_along_the_corridor():
    way = stopped()
    for second, x in enumerate(np.arange(9.7, 4.0, -0.3)):
        way.look((x, 0.6), [(x - 0.6, 0.6)], APART_M, second)
        assert way.holds_up
        way.wait([(x, 0.6), (1.0, 0.6)])


def test_a_person_who_reaches_a_goal_beside_the_robot_has_passed():
    way = BarredWay(FREE, GeodesicMap(FREE))
    way.wait([(10.0, 0.9), (9.7, 0.9)])
    robots = [(9.7, 0.34)]
    way.look((9.9, 0.9), robots, APART_M, 1.0)
    assert way.holds_up

    for now_s, x in ((1.1, 9.76), (1.2, 9.63), (1.3, 9.5)):
        way.look((x, 0.9), robots, APART_M, now_s)
    assert not way.holds_up


def test_a_change_of_the_floor_ends_no_hold_up():
    way = stopped()
    way.use_floor(FREE, GeodesicMap(FREE))
    way.look((10.0, 0.6), [(9.4, 0.6)], APART_M, 1.0)
    assert way.holds_up
