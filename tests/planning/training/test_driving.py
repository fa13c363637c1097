"""Kinematic robots keep their limits and stay off walls."""

import math

import numpy as np
import pytest

import maps
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.training.driving import drive_teams

HALL = GeodesicMap(Environment([(0, 0), (30, 0), (30, 4), (0, 4)]))
NOBODY = np.zeros((1, 2)), np.zeros((1, 1))


def drive(start, goal, limits, duration_s, person=NOBODY):
    positions = np.array([[start]])
    drive_teams(HALL, np.array([limits]), positions, np.zeros((1, 1, 2)), np.array([[goal]]), duration_s, *person)
    return positions[0, 0]


def test_a_robot_accelerates_to_its_top_speed():
    x, _ = drive((1.0, 2.0), (29.0, 2.0), (2.0, 1.0, math.inf), 5.0)
    assert x - 1.0 == pytest.approx(0.5 * 2.0**2 + 2.0 * 3.0, abs=0.11)


def test_a_robot_turns_before_it_drives_back():
    assert drive((20.0, 2.0), (1.0, 2.0), (2.0, math.inf, 1.0), 1.5)[0] == 20.0
    assert drive((20.0, 2.0), (1.0, 2.0), (2.0, math.inf, math.inf), 1.5)[0] == pytest.approx(17.0)


def test_a_robot_stops_before_the_person_and_may_drive_away_from_them():
    person = np.array([[5.0, 2.0]]), np.array([[1.3]])
    assert 3.5 < drive((1.0, 2.0), (9.0, 2.0), (1.0, math.inf, math.inf), 9.0, person)[0] <= 3.7
    assert drive((5.5, 2.0), (9.0, 2.0), (1.0, math.inf, math.inf), 9.0, person)[0] == pytest.approx(9.0)


def test_robots_stay_in_free_space_and_need_the_time_of_the_shortest_path():
    geodesics = GeodesicMap(Environment.load(maps.path("office")).inflated(0.2))
    free = geodesics.environment
    points = np.random.default_rng(0).uniform(free.bounds[:2], free.bounds[2:], (60, 2))
    starts, goals = points[free.contains(points)][:20].reshape(2, 10, 2)
    lengths_m = np.array([geodesics.length(*pair) for pair in zip(starts, goals, strict=True)])

    limits = np.tile((1.0, math.inf, math.inf), (5, 1))
    positions = starts.reshape(2, 5, 2)
    motions = np.zeros((2, 5, 2))
    nobody = np.zeros((2, 2)), np.zeros((2, 5))
    driven_m = 0.0
    for second in range(1, 70):
        driven_m += drive_teams(geodesics, limits, positions, motions, goals.reshape(2, 5, 2), 1.0, *nobody)
        assert free.contains(positions.reshape(10, 2)).all()
        assert driven_m == pytest.approx(np.minimum(lengths_m, second).reshape(2, 5).sum(axis=1))
    assert positions.reshape(10, 2) == pytest.approx(goals)
