"""No step of a robot that drives in stages touches the person; checked by brute force and with a simulated body."""

import math

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st
from msgspec import structs

from agents.belief.locating.announced_place import AnnouncedPlace
from agents.core import wheel_limits as limits
from agents.hardware.path_follower import STANDING, Leg, straight_to
from agents.mission import brief
from agents.thesis.stages.right_of_way import RightOfWay
from planning.environment import Environment
from planning.guard.tracks import PERSON_M_S2
from tests.agents.conftest import make_mission
from tests.agents.thesis.stages.floors import floor_of
from tests.agents.thesis.stages.ordered_robot import HALL, intend
from tests.missions import hazard_finder, steered_body

APART_M = 0.4
"""Two bodies in touch."""

HERE = (0.0, 0.0)
WHEELS = {"robot_speed_m_s": 1.5, "braking_s": limits.braking_s(1.5), "braking_m": limits.braking_m(1.5)}


def make(person, hall=HALL, **settings):
    """The rule, and what it knows of a person who has said at 0 s that they stand."""
    mission = structs.replace(make_mission(), **settings)
    place = AnnouncedPlace("agent")
    place.handle(intend(person), 0.0)
    return RightOfWay(steered_body(mission), brief(mission).rates, floor_of(hall), hazard_finder(mission, place)), place


@given(st.floats(0.45, 1.5), st.floats(-math.pi, math.pi), st.floats(0.2, 1.0), st.sampled_from([0.0, 0.1, 0.3]))
def test_a_granted_step_touches_nobody_who_sets_off_as_hard_as_people_can(away_m, bearing, speed_m_s, age_s):
    person = away_m * np.array([math.cos(bearing), math.sin(bearing)])
    rule, _ = make(tuple(person.tolist()), agent_speed_m_s=1.3)
    leg = rule.grant(Leg((speed_m_s, 0.0), 3.0), HERE, age_s)
    assert rule.waits == (leg == STANDING)
    assert leg.velocity[1] == 0.0 <= leg.velocity[0] <= speed_m_s + 1e-9
    for time_s in np.linspace(0.0, min(leg.lasts_s, 0.5), 20)[1:] if leg != STANDING else ():
        walks_m = np.minimum(PERSON_M_S2 * np.linspace(0.0, age_s + time_s, 200), 1.3).mean() * (age_s + time_s)
        ahead = person - (leg.velocity[0] * time_s, 0.0)
        assert ahead[0] < 0.0 or np.hypot(*ahead) - walks_m > APART_M


@pytest.mark.parametrize("wheels", [{}, WHEELS], ids=["disc", "wheels"])
def test_drives_up_to_somebody_who_stands_and_no_farther(wheels):
    """The body on wheels obeys as late, and brakes as weakly, as its mission says."""
    rule, place = make((6.0, 0.0), **wheels)
    top_m_s, brakes_s, brakes_m = (wheels.get(key, usual) for key, usual in zip(WHEELS, (1.0, 0.0, 0.0), strict=True))
    slows_s = 2.0 * (brakes_s - brakes_m / top_m_s)
    x = 0.0
    speed_m_s = 0.0
    told = [0.0] * round(100 * (brakes_s - slows_s))
    for step in range(1500):
        if step % 10 == 0:
            place.handle(intend((6.0, 0.0), 0.01 * step), 0.01 * step)
            leg = rule.grant(Leg((top_m_s, 0.0), 9.0), (x, 0.0), 0.01 * step)
        told.append(leg.velocity[0])
        speed_m_s = max(told.pop(0), speed_m_s - 0.01 * top_m_s / slows_s if slows_s else 0.0)
        x += 0.01 * speed_m_s
    assert rule.waits and 0.0 < 6.0 - x - APART_M < 0.3


def test_leaves_somebody_behind_it():
    leg = Leg((1.0, 0.0), 2.0)
    for person in ((-0.41, 0.0), (-0.3, 0.35)):
        assert make(person)[0].grant(leg, HERE, 0.0).velocity == leg.velocity
    assert make((0.2, 0.35))[0].grant(leg, HERE, 0.0) == STANDING


def test_somebody_behind_a_wall_does_not_hold_it_up():
    walled = Environment([(-5, -5), (5, -5), (5, 5), (-5, 5)], [[(0.2, -3.0), (0.22, -3.0), (0.22, 3.0), (0.2, 3.0)]])
    leg = Leg((0.0, 1.0), 2.0)
    assert make((0.42, 0.05), walled)[0].grant(leg, HERE, 0.0).velocity == leg.velocity
    assert make((0.42, 0.05))[0].grant(leg, HERE, 0.0) == STANDING


@pytest.mark.parametrize("waypoint_m", [0.005, 0.05, 0.5])
def test_a_step_on_wheels_lasts_until_the_next_however_near_a_waypoint_is(waypoint_m):
    rule, _ = make((-0.6, 0.0), **WHEELS)
    leg = rule.grant(straight_to((waypoint_m, 0.0), HERE, 1.4, (2.0, 0.0)), HERE, 0.0)
    assert 1.0 / make_mission().control_hz <= leg.at_most_s < math.inf
