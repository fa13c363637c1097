"""The guess at the agent's course, and the forecast made of it, on walks that are known."""

import math
from dataclasses import replace

import numpy as np
import pytest

from agents.anticipation.constants import PURSUIT
from agents.anticipation.forecast import Forecaster
from agents.anticipation.habit import leave_footprint, share_of_errands
from agents.planner.reachable_ways import spread
from agents.sensing.course import Course, CourseFilter
from agents.sensing.latest_ranges import LatestRanges, ReadRange
from agents.sensing.target_set import describe
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import walk

CORNER = Environment([(0, 0), (30, 0), (30, 20), (27, 20), (27, 3), (0, 3)])
ANYWHERE = describe(CORNER.polygon)
ANCHORS = (10.0, 0.5), (14.0, 2.5)
WAY = np.array([(18.0, 1.0), (27.5, 2.5), (28.5, 19.0)])


def follow(seconds, seed, outliers=0.0):
    """The guess after somebody has walked the way at 1 m/s. The feasible set tells nothing."""
    chance, course = np.random.default_rng(seed), None
    for now_s in np.arange(0.5, seconds + 0.1, 0.5):
        ranges = []
        for time_s in (now_s - 0.25, now_s):
            place = walk(WAY, [time_s])[0]
            for anchor in ANCHORS:
                if CORNER.line_of_sight(anchor, place):
                    off_m = chance.uniform(-0.1, 0.1) + 2.0 * (chance.random() < outliers)
                    ranges.append(ReadRange(str(anchor), time_s, anchor, math.dist(anchor, place) + off_m, 0.2))
        silent = np.reshape([] if ranges else ANCHORS, (-1, 2))
        course = CourseFilter(CORNER, 1.0).follow(
            course, replace(ANYWHERE, time_s=now_s), LatestRanges(tuple(ranges)), silent
        )
    return course


@pytest.mark.parametrize("outliers", [0.0, 0.1])
@pytest.mark.parametrize("seed", range(4))
def test_place_and_heading_are_found_from_anchors_nearly_in_line(seed, outliers):
    course = follow(7.0, seed, outliers)
    assert math.dist(course.places.mean(axis=0), walk(WAY, [7.0])[0]) < 0.8
    assert course.velocities.mean(axis=0)[0] > 0.6
    assert CORNER.contains(course.places).all()


def test_who_falls_silent_at_a_corner_has_gone_round_it():
    course = follow(14.0, 0)
    assert np.mean(course.places[:, 1] > 3.0) > 0.9
    assert np.array_equal(course.places, follow(14.0, 0).places)


@pytest.mark.parametrize("east_m_s", [1.0, -1.0])
def test_walks_are_possible_and_most_go_on(east_m_s):
    course = Course(0.0, np.full((9, 2), (20.0, 1.5)), np.full((9, 2), (east_m_s, 0.0)))
    forecast = Forecaster(spread(GeodesicMap(CORNER)), 1.0).of_course(course, np.arange(40.0))
    steps_m = np.linalg.norm(np.diff(forecast.places, axis=1), axis=2)
    assert steps_m.max() <= 1.0 + 1e-9
    assert np.array_equal(steps_m[:, 1:] == 0.0, forecast.rested_s[:, 1:-1] > 0.0)
    assert CORNER.contains(forecast.places.reshape(-1, 2)).all()
    assert forecast.chances.sum() == pytest.approx(1.0)
    gone_m = east_m_s * (forecast.places[:, 2, 0] - 20.0)
    assert forecast.chances[gone_m > 0.0].sum() > 4.0 * forecast.chances[gone_m < 0.0].sum() > 0.0


def test_an_announced_way_is_walked_first_and_then_any():
    forecaster = Forecaster(spread(GeodesicMap(CORNER)), 2.0)
    forecast = forecaster.of_way(np.array([(10.0, 1.0), (20.0, 1.0)]), np.array([2.0, 5.0, 10.0]))
    assert np.all(forecast.places[:, :2] == [(14.0, 1.0), (20.0, 1.0)])
    assert forecast.places[:, 2, 0].min() < 15.0 < 25.0 < forecast.places[:, 2, 0].max()


def tracked(way, walked_m):
    """The course of somebody who has come so far on a way after each half second, and stands now."""
    course = None
    for number, place in enumerate(walk(np.array(way), walked_m)):
        course = leave_footprint(course, Course(0.5 * number, np.full((9, 2), place), np.zeros((9, 2))))
    return course


ACROSS = [(1.0, 1.0), (27.2, 2.8), (28.0, 19.0)]
TO_AND_FRO = [(20.0, 1.5), (26.0, 1.5)] * 20


@pytest.mark.parametrize("seconds", [5, 30, 50, 60, 100])
@pytest.mark.parametrize("bound_m_s", [1.0, 2.0])
def test_who_walks_to_far_goals_does_not_stroll_when_it_turns_or_rests(seconds, bound_m_s):
    way, walked_m = ACROSS + ACROSS[::-1] + ACROSS, np.arange(0.0, seconds, 0.5)
    for rested in (0, 600):
        course = tracked(way, np.pad(walked_m, (0, rested), "edge"))
        assert share_of_errands(course, GeodesicMap(CORNER), bound_m_s) == PURSUIT.errands


def test_who_strolls_is_expected_nearby_until_it_sets_out():
    course, forecaster = tracked(TO_AND_FRO, np.arange(0.0, 200.0, 0.5)), Forecaster(spread(GeodesicMap(CORNER)), 1.0)
    known, unknown = (forecaster.of_course(one, np.array([12.0])) for one in (course, replace(course, track=())))
    assert known.chances @ (known.rested_s[:, 0] == 0.0) < 0.7 * unknown.chances @ (unknown.rested_s[:, 0] == 0.0)
    assert len(course.track) < 25
    course = tracked([*TO_AND_FRO, (1.0, 1.5)], np.arange(0.0, 39 * 6.0 + 22.0, 0.5))
    assert share_of_errands(course, GeodesicMap(CORNER), 1.0) == PURSUIT.errands


def test_nobody_counts_on_a_hidden_agent_to_come_back_into_sight():
    course = Course(0.0, np.full((9, 2), (28.5, 18.0)), np.zeros((9, 2)))
    forecast = Forecaster(spread(GeodesicMap(CORNER)), 1.0).of_course(course, np.array([60.0]), seen=False)
    assert forecast.chances @ CORNER.line_of_sight(ANCHORS[0], forecast.places[:, 0]) < 0.3
