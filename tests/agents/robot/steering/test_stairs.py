"""What a robot does at a gate: its limit, its ground, and the part of its path that it follows."""

from dataclasses import replace
from functools import partial

import numpy as np
import pytest
import shapely

from agents.leader.advice.stairs_advice import advise_at_stairs, warn_of_robot
from agents.leader.reservations.accounts import GroundNeed
from agents.leader.reservations.reserved_areas import GroundBook
from agents.robot.perception.flight_monitor import may_be_ranged_on, may_have_walked_onto
from agents.robot.steering.stairs import Stairs, is_in_the_way, localise, nearest_goal
from planning.building import Building, Flight, Storey
from planning.environment import Environment
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack
from planning.paths.geodesic import GeodesicMap
from planning.plane import into_layer_of
from planning.world.doorways import find_doors
from protocol.election.roster import Roster
from protocol.messages import Authority, GroundReport
from tests.agents.leader.reservations.ground_model import overlap_m
from tests.planning.buildings.straight_flight import STOREYS, STRAIGHT
from tests.small_building import HOUSE, house_floor
from tests.tower import LOWER_FLIGHT, at, tower

FLIGHT = 2


def test_a_robot_heads_beyond_the_gate_or_waits_in_front_of_it():
    routes = GeodesicMap(house_floor().inflated(0.25))
    path = routes.path((2.0, 1.0), HOUSE.place((8.0, 7.0), 1))
    free, barred = (localise(path, routes, Stairs(HOUSE, 0, one)) for one in ({}, {FLIGHT: "agent"}))
    assert (*free.points[-1], free.rest_m, free.waits_for) == (8.0, pytest.approx(2.7), pytest.approx(4.3), None)
    assert (*barred.points[-1], barred.waits_for) == (8.0, pytest.approx(0.7), "agent")
    on_wheels = Stairs(HOUSE, 0, {})
    routes = GeodesicMap(house_floor().inflated(0.25).without_flights())
    assert nearest_goal(routes, on_wheels, (2.0, 1.0), HOUSE.place((8.0, 4.0), FLIGHT)) == pytest.approx((8.0, 0.7))
    assert nearest_goal(routes, on_wheels, (2.0, 1.0), HOUSE.place((3.0, 4.0), 1)) == (3.0, 4.0)


@pytest.mark.parametrize(("building", "reaches_m"), [(HOUSE, 1.8), (None, 2.3)])
def test_no_ground_is_granted_that_a_robot_holds_on_the_other_side_of_the_gate(building, reaches_m):
    starts = {"below": (8.0, 1.6), "above": HOUSE.place((8.0, 2.3), FLIGHT)}
    needs = {name: GroundNeed(start, 0.25, 1.0, 0.1) for name, start in starts.items()}
    book = GroundBook(Authority(epoch=1, leader="below", sequence=0), needs, Roster(voters=(*starts,)), 0.0, building)
    for number in range(4):
        grants = book.grant(["below"], 0.1 * number)
        for name, start in starts.items():
            claim = tuple((8.0, 1.6 + 0.1 * step) for step in range(8)) if name == "below" else ()
            book.hear(
                name,
                0,
                GroundReport(heard=grants.authority, holds=((*start, *start, 0.25),), claim=claim),
                0.1 * number,
            )
    granted = next(one.granted for one in grants.holdings if one.robot == "below")
    assert max(capsule[3] for capsule in granted) == pytest.approx(reaches_m, abs=0.11)


def test_two_robots_from_two_flights_are_not_granted_the_same_landing():
    tower = stack(DrawnBuilding("tower", STOREYS, STRAIGHT, ())).building
    starts = {"up": tower.place((5, 5.9), 3), "down": tower.place((5, 7.3), 4)}
    reached = {}
    needs = {name: GroundNeed(start, 0.31, 1.5, 0.1) for name, start in starts.items()}
    book = GroundBook(Authority(epoch=1, leader="up", sequence=0), needs, Roster(voters=(*starts,)), 0.0, tower)
    for number in range(4):
        grants = book.grant([*starts], 0.1 * number)
        for name, (x, y) in starts.items():
            claim = tuple((x, y + (0.25 if name == "up" else -0.25) * step) for step in range(4))
            report = GroundReport(heard=grants.authority, holds=((x, y, x, y, 0.31),), claim=claim)
            book.hear(name, 0, report, 0.1 * number)
    for one in grants.holdings:
        x, y = starts[one.robot]
        reached[one.robot] = into_layer_of(np.array([(x, y, x, y, 0.31), *one.granted]), 5.0)
    assert len(reached["up"]) > 1 and overlap_m(reached["up"], reached["down"]) <= 0.0


def test_a_silent_person_on_the_next_flight_bars_this_one_as_soon_as_one_on_the_landing():
    flights = Flight(((19, 3), (19, 8)), 0, 1), Flight(((16.5, 8), (16.5, 3)), 1, 2)
    three = Building((Storey("g", 0), Storey("f", 3.5), Storey("s", 7)), flights, middle_x_m=10)
    for said in (three.place((16.5, 8.1), 1), three.place((16.5, 7.9), 4)):
        assert [may_have_walked_onto(three, three.gates[0], said, age_s, 1.3) for age_s in (0.5, 4.0)] == [False, True]


def test_a_person_ahead_of_the_robots_is_told_to_wait_at_the_far_end_of_the_flight():
    person = HOUSE.place((8.0, 4.0), FLIGHT)
    below = (8.0, 0.7)
    above = HOUSE.place((8.0, 7.3), 1)
    advise = partial(advise_at_stairs, HOUSE, are_linked=house_floor().sees)
    up = advise(person, (0.0, 0.6), [below], 0.5)
    assert (up.text, up.place) == ("Wait at the top, about 10 s.", HOUSE.place((8.0, 7.5), 1))
    assert advise(person, (0.0, -0.6), [above], 0.5).text == "Wait at the bottom, about 10 s."
    assert advise(up.place, (0.0, 0.0), [below, person], 0.5).text == "Wait at the top, about 4 s."
    assert advise(person, (0.0, -0.6), [below], 0.5) is None, "the person comes back to the robots"
    assert advise(person, (0.0, 0.6), [below, above], 0.5) is None, "a robot is there already"
    assert advise(person, (0.0, 0.6), [below], None) == ("Wait at the top.", None, up.place), "no robot drives"


def test_the_median_of_a_track_on_three_levels_is_on_the_likeliest():
    places = np.array([(8.0, 1.0), (8.0, 1.2), at(2.0, 7.0, 1), *(at(8.0, y, FLIGHT) for y in (2.5, 3.0, 4.0))])
    assert tuple(house_floor().space.median(places)) == at(8.0, 3.0, FLIGHT)


def test_nobody_is_sent_round_the_turn_of_a_flight_and_out_of_contact():
    advise = partial(advise_at_stairs, tower().building, at(8.2, 6.0, LOWER_FLIGHT), (0.6, 0.0), [(7.5, 1.7)], 0.5)
    assert advise(tower().sees) is None
    assert advise(lambda *_: True).text.startswith("Wait at the top")


ANY_HEIGHT = (-np.inf, np.inf)
ON_STEPS = shapely.Point(HOUSE.place((8.0, 3.5), FLIGHT)).buffer(0.3)


@pytest.mark.parametrize(
    ("region", "heights_m", "position", "own_m", "is_barred"),
    [
        pytest.param(shapely.box(0, 0, 1, 1), ANY_HEIGHT, (8.0, 0.7), [1.0], False, id="the set is elsewhere"),
        pytest.param(ON_STEPS, ANY_HEIGHT, (8.0, 0.7), [9.0, 3.0], True, id="one range is short"),
        pytest.param(ON_STEPS, ANY_HEIGHT, (8.0, 0.7), [9.0], False, id="the range is longer than the flight"),
        pytest.param(None, ANY_HEIGHT, (8.0, 0.7), [4.0], False, id="the person is beyond the first steps"),
        pytest.param(ON_STEPS, ANY_HEIGHT, (6.8, 1.5), [9.0], True, id="a wall may have made it long"),
        pytest.param(ON_STEPS, ANY_HEIGHT, (8.0, 0.7), [], False, id="a working radio gets no answer"),
        pytest.param(None, ANY_HEIGHT, (8.0, 0.7), None, True, id="no set, and no radio"),
        pytest.param(ON_STEPS, (2.3, 4.7), (6.8, 1.5), None, False, id="the barometers say upstairs"),
        pytest.param(ON_STEPS, (2.3, 4.7), (8.0, 0.7), [2.0], True, id="a short range overrules them"),
    ],
)
def test_when_a_ranged_person_bars_a_straight_flight(region, heights_m, position, own_m, is_barred):
    assert may_be_ranged_on(HOUSE, HOUSE.gates[0], region, heights_m, position, own_m) == is_barred


DOG_LEG = replace(HOUSE, flights=(Flight(((8, 2), (8, 5.3), (6.6, 5.3), (6.6, 2)), 0, 1, 1.2, ((2.7, 5.3),)),))


def test_the_bend_of_a_dog_leg_is_no_door():
    hall = Environment([(0, 0), (10, 0), (10, 8), (0, 8)])
    stairs = DrawnStairs(ends=((8.0, 2.0, "ground"), (6.9, 2.0, "first")), turns=((8.0, 4.5), (6.9, 4.5)), width_m=0.9)
    storeys = DrawnStorey("ground", 0.0, hall), DrawnStorey("first", 3.5, hall)
    floor = stack(DrawnBuilding("house", storeys, (stairs,), ()))
    assert not floor.space.are_on_steps(find_doors(floor).middles).any()


def test_silence_frees_the_first_steps_of_a_flight_that_turns_since_they_are_in_sight():
    ask = partial(may_be_ranged_on, DOG_LEG, DOG_LEG.gates[0], None, ANY_HEIGHT)
    assert [ask((8.0, 0.7), []), ask((8.0, 0.7), None), ask((9.0, 1.5), [])] == [False, True, True]


@pytest.mark.parametrize(
    ("gate", "now", "later", "waits"),
    [
        pytest.param(0, (8, 3), (8, 4.4), True, id="on the first steps"),
        pytest.param(0, (8, 4.2), (7.5, 5.3), False, id="farther up"),
        pytest.param(0, (6.6, 3), (6.6, 3), False, id="standing on the run beside"),
        pytest.param(0, (6.6, 3), (6.6, 4.4), True, id="coming down"),
        pytest.param(1, (6.6, 4.2), (7.1, 5.3), True, id="on the run below"),
        pytest.param(1, (7.7, 5.3), (8, 4.2), False, id="beyond the half landing"),
    ],
)
def test_when_a_robot_waits_for_a_person_on_a_dog_leg(gate, now, later, waits):
    paths = np.array([[DOG_LEG.place(now, FLIGHT), DOG_LEG.place(later, FLIGHT)]])
    assert is_in_the_way(DOG_LEG, DOG_LEG.gates[gate], paths) == waits


def test_a_person_is_warned_of_a_robot_on_the_flight_ahead_and_of_no_other():
    def warned(person, layer, velocity, robot=(6.6, 3.0), robot_layer=FLIGHT):
        return warn_of_robot(DOG_LEG, DOG_LEG.place(person, layer), velocity, [DOG_LEG.place(robot, robot_layer)])

    assert warned((8, 0.5), 0, (0, 1)) == warned((8, 4), FLIGHT, (0, 0.6)) == "Robot on the stairs ahead."
    assert warned((6.6, 0.5), 1, (0, 1)) and warned((6.6, 2.3), FLIGHT, (0, 0.6))
    assert not warned((8, 0.5), 0, (0, -1)), "the person walks away"
    assert not warned((6.6, 3), FLIGHT, (0, -0.6), robot=(8, 3)), "the robot follows"
    assert not warned((8, 0.5), 0, (0, 1), robot=(6.6, 1), robot_layer=1), "the robot is upstairs"


def test_a_person_who_falls_silent_at_the_stairs_bars_them_until_a_slow_walker_has_passed():
    said = (8.0, 0.7)
    barred = [may_have_walked_onto(HOUSE, HOUSE.gates[0], said, age_s, 1.3) for age_s in (0.1, 1.1, 14.0, 15.0)]
    assert barred == [False, True, True, False]
