"""When a robot leaves a narrow flight to a person, by which end, and where it waits."""

from functools import cache
from types import SimpleNamespace

import numpy as np
import pytest

from agents.robot.steering.bays import choose_bay
from agents.robot.steering.flight_clearing import FlightClearing, list_bays
from agents.robot.steering.meetings import Meetings
from agents.robot.steering.snapshot import PersonForecast, Teammate, standing_at
from agents.robot.steering.stairs import in_mouth_m
from planning.environment import Environment
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack
from planning.paths.geodesic import GeodesicMap
from planning.steering.narrows import Narrows
from planning.steering.rollouts import MOMENT_S, MOMENTS, STEP_S, STEPS
from planning.unfolding import Unfolding
from protocol.messages import FlightCleared
from tests.small_building import HOUSE, house_floor

BODY = SimpleNamespace(clear_m=0.3, ground_m=0.3)
FOOT, HEAD = HOUSE.gates
DOWN = FlightCleared(direction="down", person="agent")


def at(y, x=8.0):
    """The position in line with the flight, which rises from y = 2 to y = 6."""
    return HOUSE.place((x, y), 0 if y < 2.0 else 1 if y > 6.0 else 2)


def walking(place_at, velocity):
    """The forecast of a person whose position is a function of time."""
    likely = [(*place_at(STEP_S * step), *velocity, 0.0, 0.0, 1.3, 0.0) for step in range(STEPS)]
    path = [place_at(MOMENT_S * moment) for moment in range(MOMENTS)]
    return {"agent": PersonForecast(np.array([path]), np.array(likely), 0.25)}


def person(y, speed_m_s=0.0):
    return walking(lambda time_s: at(y + speed_m_s * time_s), (0.0, speed_m_s))


def mate(position, clears=None):
    return Teammate("mate", standing_at(position), 0.3, True, None, False, clears)


@cache
def routes():
    return GeodesicMap(house_floor().inflated(0.3))


def narrows_of(floor, person_m=0.25):
    walls = floor.walls.reshape(-1, 4)
    return Narrows(np.column_stack([walls, np.zeros(len(walls))]), 0.25, 0.3, person_m)


class Robot:
    """The two components that decide whether a robot clears a flight."""

    def __init__(self, person_m=0.25):
        self.narrows = narrows_of(house_floor(), person_m)
        self.meetings = Meetings()
        self.clearing = FlightClearing()


def decide(robot, position, forecasts, now_s=0.0, mates=()):
    destinations = SimpleNamespace(geodesics=routes())
    meetings = robot.meetings.update(position, forecasts, mates, robot.narrows, destinations, now_s)
    coming = {one.who: forecasts[one.who] for one in meetings}
    return robot.clearing.update(Unfolding(HOUSE, position), BODY, routes(), robot.narrows, coming, mates, now_s)


@pytest.mark.parametrize(
    ("robot_y", "forecasts", "gate"),
    [
        pytest.param(5.0, person(8.0, -1.3), FOOT, id="coming to the head"),
        pytest.param(3.0, person(5.0, -0.6), FOOT, id="coming down"),
        pytest.param(5.0, person(3.0, 0.6), HEAD, id="coming up"),
        pytest.param(1.0, person(4.0, -0.6), FOOT, id="the robot is in the mouth"),
        pytest.param(3.0, person(5.0, 0.6), None, id="leaving"),
        pytest.param(3.0, person(7.0), None, id="waiting at the top"),
        pytest.param(3.0, person(9.8, -0.4), None, id="far away"),
    ],
)
def test_a_robot_leaves_by_the_end_that_is_away_from_a_person_who_comes(robot_y, forecasts, gate):
    found = decide(Robot(), at(robot_y), forecasts)
    assert (found and found.gate) == gate
    assert found is None or (found.said.direction, HOUSE.layer_of(found.bay)) == (
        ("down", 0) if gate == FOOT else ("up", 1)
    )


def test_a_robot_stays_for_a_person_who_can_pass_it():
    assert decide(Robot(person_m=0.05), at(3.0), person(5.0, -0.6)) is None


def test_a_robot_stays_for_a_person_who_walks_past_the_flight():
    forecasts = walking(lambda time_s: at(7.2, 6.0 + 1.3 * time_s), (1.3, 0.0))
    assert decide(Robot(), at(4.0), forecasts) is None


def test_a_robot_goes_on_for_a_person_who_is_held_up_and_takes_the_flight_again_if_they_stay():
    robot = Robot()
    decide(robot, at(5.5), person(7.0, -1.3))
    assert all(decide(robot, at(5.5), person(6.2), now_s) for now_s in np.arange(0.5, 30.0, 0.5))
    waits = [bool(decide(robot, (6.5, 1.0), person(6.2), now_s)) for now_s in np.arange(30.0, 40.0, 0.5)]
    assert waits == sorted(waits, reverse=True) and 4.0 <= 0.5 * sum(waits) <= 7.0


def test_a_robot_turns_round_for_a_person_who_has_passed_it_and_comes_back():
    robot = Robot()
    decide(robot, at(4.5), person(5.5, -0.6))
    found = [decide(robot, at(4.5), person(3.0, 0.6), now_s) for now_s in np.arange(0.5, 8.0, 0.5)]
    assert found[-1].gate == HEAD


def test_only_the_robots_in_the_way_of_a_teammate_follow_it_and_none_repeats_what_it_has_heard():
    leaving = [mate(at(4.0), DOWN)]
    below = decide(Robot(), at(3.0), {}, mates=leaving)
    robot = Robot()
    assert (below.gate, below.who, below.said) == (FOOT, "agent", None)
    assert decide(Robot(), at(5.0), {}, mates=leaving) is None
    assert decide(robot, at(1.5), {}, mates=leaving) and decide(robot, at(1.5), {}, 1.5) is None


def test_a_robot_drives_straight_off_the_flight_and_then_aside_to_where_no_teammate_is():
    coming = person(4.0, -0.6)
    assert decide(Robot(), at(1.8), coming).bay == pytest.approx((8.0, 0.7))
    first = decide(Robot(), at(0.8), coming).bay
    second = decide(Robot(), at(0.8), coming, mates=[mate(first)]).bay
    assert not in_mouth_m(FOOT, np.array([first, second]), BODY.clear_m).any()
    assert np.hypot(*np.subtract(first, second)) > 2.0 * BODY.ground_m


def house_with(ground, *stairs):
    hall = Environment([(0, -7), (14, -7), (14, 12), (0, 12)])
    storeys = DrawnStorey("a", 0.0, Environment(ground)), DrawnStorey("b", 3.0, hall)
    floor = stack(DrawnBuilding("", storeys, tuple(DrawnStairs(ends=ends, width_m=0.9) for ends in stairs)))
    return floor.building, GeodesicMap(floor.inflated(0.35)), narrows_of(floor)


def test_a_robot_waits_beyond_a_corridor_that_is_as_narrow_as_the_flight():
    ground = [(0, -7), (14, -7), (14, -2), (8.45, -2), (8.45, 9), (7.55, 9), (7.55, -2), (0, -2)]
    building, paths, narrows = house_with(ground, ((8.0, 4.0, "a"), (8.0, 8.5, "b")))
    bays = list_bays(paths, narrows, building, building.gates[0], 0.35)
    assert bays.places[:, 1].max() <= 4.0, "none is on the flight"
    assert choose_bay(paths, bays, (8.0, 2.0), 0.3, [])[1] < -2.0


def test_no_robot_waits_in_the_mouth_of_the_next_flight():
    flights = (((x, 4.0, "a"), (x, 8.5, "b")) for x in (8.0, 9.5))
    building, paths, narrows = house_with([(0, -7), (14, -7), (14, 12), (0, 12)], *flights)
    bay = choose_bay(paths, list_bays(paths, narrows, building, building.gates[0], 0.35), (9.3, 3.0), 0.3, [])
    assert not any(in_mouth_m(gate, np.array([bay]), 0.35).any() for gate in building.gates_of[0])
