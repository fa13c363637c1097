"""Kinematic robots keep their limits, stay off walls, and slow down for the person, for corners and for teammates."""

import math

import numpy as np
import pytest

import maps
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.training.driving import Limits, PersonState, drive_teams

HALL = GeodesicMap(Environment([(0, 0), (60, 0), (60, 4), (0, 4)]))
BEND = GeodesicMap(Environment([(0, 0), (12, 0), (12, 12), (10, 12), (10, 2), (0, 2)]))
"""An L, whose inner corner is at (10, 2)."""

NOBODY = PersonState(0.0, 0.0, 0.0, 0.0, located_x_m=1e3, located_y_m=1e3, hidden_s=0.0)

DISC = Limits(
    top_m_s=1.0,
    gain_m_s2=math.inf,
    brake_m_s2=math.inf,
    turning_rad_s=math.inf,
    unaware_s=0.0,
    ground_m=0.0,
    touch_m=0.8,
    person_m_s=1.0,
    ranging_s=0.25,
    crawl_m_s=0.2,
    creep_m_s=0.8,
    wait_s=3.0,
)
HEAVY = DISC._replace(top_m_s=2.0, gain_m_s2=2.0, brake_m_s2=2.0, unaware_s=0.5, ground_m=0.5)


def drive(starts, goals, limits, duration_s, person=NOBODY, *, sees=False, floor=HALL):
    """The positions (k, 2) and speeds (k,) of a team after some time. Its robots set off facing east."""
    positions = np.array([starts], dtype=float)
    motions = np.zeros_like(positions)
    known = np.array([person]), np.full((1, len(starts)), sees)
    drive_teams(floor, np.array(limits), positions, motions, *known, np.array([goals], dtype=float), 0.0, duration_s)
    return positions[0], motions[0, :, 0]


def drive_one(start, goal, limits, *more, **named):
    """The x coordinate and the speed of a single robot."""
    positions, speeds_m_s = drive([start], [goal], [limits], *more, **named)
    return positions[0, 0], speeds_m_s[0]


def test_a_robot_accelerates_to_its_top_speed():
    x, _ = drive_one((1, 2), (29, 2), DISC._replace(top_m_s=2.0, gain_m_s2=1.0, brake_m_s2=1.0), 5.0)
    assert x - 1.0 == pytest.approx(0.5 * 2.0**2 + 2.0 * 3.0, abs=0.11)


def test_a_robot_turns_before_it_drives_back():
    assert drive_one((20, 2), (1, 2), DISC._replace(turning_rad_s=1.0), 1.5)[0] == 20.0
    assert drive_one((20, 2), (1, 2), DISC, 1.5)[0] == pytest.approx(18.5)


def test_a_robot_stops_before_the_person_and_may_drive_away_from_them():
    """The person can walk 1/12 m while they accelerate, and 1/12 m more until the next range."""
    person = NOBODY._replace(x_m=5.0, y_m=2.0)
    x, speed_m_s = drive_one((1, 2), (9, 2), DISC, 9.0, person, sees=True)
    assert x == pytest.approx(5.0 - 0.8 - 1 / 6, abs=0.1) and speed_m_s == 0.0
    assert drive_one((5.5, 2), (9, 2), DISC, 9.0, person, sees=True)[0] == pytest.approx(9.0)


@pytest.mark.parametrize("unaware_s", [0.2, 0.8])
def test_a_robot_follows_at_the_distance_at_which_it_can_stop_for_a_person_who_turns_round(unaware_s):
    person = NOBODY._replace(x_m=8.0, y_m=2.0, east_m_s=1.0)
    x, speed_m_s = drive_one((1, 2), (59, 2), HEAVY._replace(unaware_s=unaware_s), 30.0, person, sees=True)

    stopping_m = unaware_s + 0.25
    coming_back_m = (0.25 + unaware_s + 0.5) - 1 / 3  # turning round takes 1/3 s, and gains nothing
    assert 38.0 - x == pytest.approx(0.8 + stopping_m + coming_back_m, abs=0.05)
    assert speed_m_s == pytest.approx(1.0, abs=0.05)


@pytest.mark.parametrize(
    ("located", "hidden_s", "slowest_m_s"),
    [
        ((10.0, 2.0), 0.0, 0.2),  # has just gone round the corner
        ((10.0, 2.0), 3.0, 0.8),  # may have walked on
        ((10.0, 2.0), math.inf, 0.2),  # has never been located
        ((11.0, 12.0), 0.0, 2.0),  # cannot reach the corner in time
    ],
)
def test_a_robot_slows_at_a_corner_that_may_hide_the_person(located, hidden_s, slowest_m_s):
    person = PersonState(0.0, 0.0, 0.0, 0.0, *located, hidden_s)
    positions = np.array([[(2.0, 1.0)]])
    motions = np.array([[(2.0, 0.0)]])
    speeds_m_s = []
    while positions[0, 0, 1] < 6.0:
        known = np.array([person]), np.array([[False]])
        drive_teams(BEND, np.array([HEAVY]), positions, motions, *known, np.array([[(11.0, 11.0)]]), 0.0, 0.1)
        speeds_m_s.append(motions[0, 0, 0])
    assert (speeds_m_s[0], min(speeds_m_s), speeds_m_s[-1]) == pytest.approx((2.0, slowest_m_s, 2.0))


def test_a_robot_queues_behind_a_slower_teammate_unless_it_has_room_beside_it():
    team = [HEAVY, HEAVY._replace(top_m_s=1.0)]
    positions, speeds_m_s = drive([(1, 2), (5, 2)], [(59, 2), (59, 2)], team, 20.0)
    assert speeds_m_s == pytest.approx(1.0, abs=0.05)
    assert positions[1, 0] - positions[0, 0] == pytest.approx(2 * 0.5 + 0.75, abs=0.05)

    _, speeds_m_s = drive([(1, 3.1), (5, 2)], [(59, 3.1), (59, 2)], team, 20.0)
    assert speeds_m_s == pytest.approx((2.0, 1.0))


def test_a_robot_crawls_past_a_resting_teammate():
    positions, speeds_m_s = drive([(1, 2), (5, 2)], [(20, 2), (5, 2)], [HEAVY] * 2, 4.5)
    assert 4.0 < positions[0, 0] < 5.0 and speeds_m_s == pytest.approx((0.2, 0.0))


def test_robots_that_meet_head_on_or_share_a_position_do_not_jam():
    goals = [(20, 2), (1, 2), (25, 2)]
    assert drive([(1, 2), (20, 2), (1, 2)], goals, [HEAVY] * 3, 40.0)[0] == pytest.approx(np.array(goals))


def test_robots_stay_in_free_space_and_need_the_time_of_the_shortest_path():
    geodesics = GeodesicMap(Environment.load(maps.path("office")).inflated(0.2))
    free = geodesics.environment
    points = np.random.default_rng(0).uniform(free.bounds[:2], free.bounds[2:], (60, 2))
    starts, goals = points[free.contains(points)][:20].reshape(2, 10, 2)
    lengths_m = np.array([geodesics.length(*pair) for pair in zip(starts, goals, strict=True)])

    limits = np.tile(DISC, (5, 1))
    positions = starts.reshape(2, 5, 2)
    motions = np.zeros((2, 5, 2))
    nobody = np.tile(NOBODY, (2, 1)), np.zeros((2, 5), dtype=np.bool_)
    driven_m = 0.0
    for second in range(1, 70):
        driven_m += drive_teams(geodesics, limits, positions, motions, *nobody, goals.reshape(2, 5, 2), 0.0, 1.0)
        assert free.contains(positions.reshape(10, 2)).all()
        assert driven_m == pytest.approx(np.minimum(lengths_m, second).reshape(2, 5).sum(axis=1))
    assert positions.reshape(10, 2) == pytest.approx(goals)
