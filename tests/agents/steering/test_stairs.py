"""What a robot does at a gate: its limit, its ground, and the part of its path that it follows."""

from dataclasses import replace
from functools import partial

import numpy as np
import pytest
import shapely

from agents.situation.advice.stairs_advice import advise_at_stairs
from agents.steering.flight_watch import may_be_ranged_on, may_have_walked_onto
from agents.steering.ground_book import GroundBook, GroundNeed
from agents.steering.stairs import Stairs, localise, nearest_goal, permit
from planning.building import Flight
from planning.paths.geodesic import GeodesicMap
from planning.steering.stopping import list_speeds, stop_along
from protocol.election.roster import Roster
from protocol.messages import Authority, GroundReport
from tests.small_building import HOUSE, house_floor

FLIGHT = 2


def fastest_m_s(y, barred, *, onward=1.0):
    """The greatest speed that the stairs permit a robot at (8, y) that drives along y."""
    speeds = list_speeds(1.0, np.array([1.5]), np.inf)
    stops = stop_along(np.array([[(8.0, y), (8.0, y + 3.0 * onward)]]), (0.0, 0.0), 2.0, speeds, 0.0, 0.2)
    permits = [one for one, _ in permit(Stairs(HOUSE, 0, 0.5, barred), stops, 0.2)]
    return speeds[np.all([speeds >= 0.0, *permits], axis=0)].max(initial=0.0)


def test_a_robot_slows_down_for_the_first_step_and_stops_for_a_person_on_the_flight():
    assert fastest_m_s(0.0, {}) == fastest_m_s(0.0, {FLIGHT: "agent"}) == 1.5
    assert 0.0 < fastest_m_s(1.95, {}) <= 0.5
    assert fastest_m_s(1.75, {FLIGHT: "agent"}) == 0.0
    assert fastest_m_s(1.95, {FLIGHT: "agent"}, onward=-1.0) == 1.5, "it may always drive away"


def test_a_robot_heads_beyond_the_gate_or_waits_in_front_of_it():
    routes = GeodesicMap(house_floor().inflated(0.25))
    path = routes.path((2.0, 1.0), HOUSE.place((8.0, 7.0), 1))
    free, barred = (localise(path, routes, Stairs(HOUSE, 0, 0.5, one)) for one in ({}, {FLIGHT: "agent"}))
    assert (*free.points[-1], free.rest_m, free.waits_for) == (8.0, pytest.approx(2.7), pytest.approx(4.3), None)
    assert (*barred.points[-1], barred.waits_for) == (8.0, pytest.approx(0.7), "agent")
    on_wheels = Stairs(HOUSE, 0, None, {})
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


def test_a_person_ahead_of_the_robots_is_told_to_wait_at_the_far_end_of_the_flight():
    person, below, above = HOUSE.place((8.0, 4.0), FLIGHT), (8.0, 0.7), HOUSE.place((8.0, 7.3), 1)
    up = advise_at_stairs(HOUSE, person, (0.0, 0.6), [below], 0.5)
    assert (up.text, up.place) == ("Wait at the top, about 10 s.", HOUSE.place((8.0, 7.5), 1))
    assert advise_at_stairs(HOUSE, person, (0.0, -0.6), [above], 0.5).text == "Wait at the bottom, about 10 s."
    assert advise_at_stairs(HOUSE, up.place, (0.0, 0.0), [below, person], 0.5).text == "Wait at the top, about 4 s."
    assert advise_at_stairs(HOUSE, person, (0.0, -0.6), [below], 0.5) is None, "the person comes back to the robots"
    assert advise_at_stairs(HOUSE, person, (0.0, 0.6), [below, above], 0.5) is None, "a robot is there already"


ANY_HEIGHT, ON_STEPS = (-np.inf, np.inf), shapely.Point(HOUSE.place((8.0, 3.5), FLIGHT)).buffer(0.3)


@pytest.mark.parametrize(
    ("region", "heights_m", "position", "own_m", "is_barred"),
    [
        pytest.param(shapely.box(0, 0, 1, 1), ANY_HEIGHT, (8.0, 0.7), [1.0], False, id="the set is elsewhere"),
        pytest.param(ON_STEPS, ANY_HEIGHT, (8.0, 0.7), [9.0, 3.0], True, id="one range is short"),
        pytest.param(ON_STEPS, ANY_HEIGHT, (8.0, 0.7), [9.0], False, id="the range is longer than the flight"),
        pytest.param(ON_STEPS, ANY_HEIGHT, (6.8, 1.5), [9.0], True, id="a wall may have made it long"),
        pytest.param(ON_STEPS, ANY_HEIGHT, (8.0, 0.7), [], False, id="a working radio gets no answer"),
        pytest.param(None, ANY_HEIGHT, (8.0, 0.7), None, True, id="no set, and no radio"),
        pytest.param(ON_STEPS, (2.3, 4.7), (6.8, 1.5), None, False, id="the barometers say upstairs"),
        pytest.param(ON_STEPS, (2.3, 4.7), (8.0, 0.7), [3.0], True, id="a short range overrules them"),
    ],
)
def test_when_a_ranged_person_bars_a_straight_flight(region, heights_m, position, own_m, is_barred):
    assert may_be_ranged_on(HOUSE, HOUSE.gates[0], region, heights_m, position, own_m, needs_sight=False) == is_barred


def test_silence_frees_a_flight_that_turns_only_for_radios_that_pass_walls():
    turning = replace(HOUSE, flights=(Flight(((8.0, 2.0), (8.0, 6.0), (4.0, 6.0)), 0, 1),))
    ask = partial(may_be_ranged_on, turning, turning.gates[0], None, ANY_HEIGHT, (8.0, 0.7), [])
    assert (ask(needs_sight=True), ask(needs_sight=False)) == (True, False)


def test_a_person_who_falls_silent_at_the_stairs_bars_them_until_a_slow_walker_has_passed():
    said = HOUSE.place((8.0, 7.3), 1)
    barred = [may_have_walked_onto(HOUSE, HOUSE.gates[0], said, age_s, 1.3) for age_s in (0.1, 1.1, 14.0, 15.0)]
    assert barred == [False, True, True, False]
