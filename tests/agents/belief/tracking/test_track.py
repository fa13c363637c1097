"""The guess at the agent's course, and the forecast made of it, on walks that are known."""

import math
from dataclasses import replace

import numpy as np
import pytest
import shapely

from agents.belief.locating.latest_ranges import LatestRanges, ReadRange
from agents.belief.locating.target_set import describe
from agents.belief.tracking.constants import FORECAST
from agents.belief.tracking.forecast import Forecaster
from agents.belief.tracking.habit import leave_footprint, share_of_errands
from agents.belief.tracking.particle_filter import ParticleFilter
from agents.belief.tracking.track import ParticleTrack
from agents.policies.reachable_ways import spread
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.paths.geodesic import GeodesicMap
from planning.paths.polyline import walk

CORNER = Environment([(0, 0), (30, 0), (30, 20), (27, 20), (27, 3), (0, 3)])
ANCHORS = (10.0, 0.5), (14.0, 2.5)
WAY = np.array([(18.0, 1.0), (27.5, 2.5), (28.5, 19.0)])


def follow(seconds, seed, outliers=0.0, floor=CORNER, way=WAY, anchors=ANCHORS):
    """The guess after somebody has walked the way at 1 m/s. The feasible set tells nothing."""
    chance = np.random.default_rng(seed)
    course = None
    anywhere = describe(floor.polygon)
    follower = ParticleFilter(LinkModel(floor), spread(GeodesicMap(floor.inflated(0.2))), 1.0, 0.25)
    ranges = []
    for now_s in np.arange(0.5, seconds + 0.1, 0.5):
        for time_s in (now_s - 0.35, now_s - 0.1):
            place = walk(way, [time_s])[0]
            for anchor in anchors:
                if floor.line_of_sight(anchor, place):
                    off_m = chance.uniform(-0.1, 0.1) + 2.0 * (chance.random() < outliers)
                    ranges.append(ReadRange(str(anchor), time_s, anchor, math.dist(anchor, place) + off_m, 0.2))
        answered = {one.anchor for one in ranges if one.time_s > now_s - 0.5}
        silent = np.reshape([anchor for anchor in anchors if anchor not in answered], (-1, 2))
        course = follower.follow(course, replace(anywhere, time_s=now_s), LatestRanges(tuple(ranges)), silent)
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


def test_a_worn_tag_that_answers_nobody_is_not_beside_the_radios():
    follower = ParticleFilter(LinkModel(CORNER), spread(GeodesicMap(CORNER.inflated(0.2))), 1.0, 0.25, "helmet")
    course = ParticleTrack(0.0, np.full((400, 2), (12.0, 1.5)), np.zeros((400, 2)))
    anywhere = describe(CORNER.polygon)
    for now_s in np.arange(0.5, 15.0, 0.5):
        course = follower.follow(course, replace(anywhere, time_s=now_s), LatestRanges(()), np.array(ANCHORS))
    assert np.mean(np.abs(course.places[:, 0] - 12.0) > 6.0) > 0.9


def test_a_far_tag_that_keeps_answering_is_in_sight():
    """The range is exact for half of the particles, and too long by the usual bias of a wall for the others."""
    follower = ParticleFilter(LinkModel(CORNER), spread(GeodesicMap(CORNER.inflated(0.2))), 0.01, 0.5, "helmet")
    places = np.repeat([(29.0, 1.5), (27.5, 8.5)], 200, axis=0)
    course = ParticleTrack(0.0, places, np.zeros((400, 2)))
    anywhere = describe(CORNER.polygon)
    for now_s in np.arange(0.5, 4.0, 0.5):
        heard = LatestRanges((ReadRange("robot1", now_s, (1.0, 1.5), 28.0, 0.35),))
        course = follower.follow(course, replace(anywhere, time_s=now_s, newest_s=now_s), heard, np.empty((0, 2)))
    assert np.mean(course.places[:, 1] < 3.0) > 0.99


@pytest.mark.parametrize("was_lost", [True, False])
def test_one_radio_that_finds_a_lost_tag_again_reopens_the_choice_of_room(was_lost):
    """The particles are 2 m from the radio behind a wall. So exact a range is likelier from the room in sight."""
    follower = ParticleFilter(LinkModel(DOOR), spread(GeodesicMap(DOOR.inflated(0.2))), 1.0, 0.5, "helmet")
    course = ParticleTrack(0.0, np.full((400, 2), (7.0, 1.6)), np.zeros((400, 2)), was_lost=was_lost)
    near = describe(DOOR.polygon & shapely.Point(7.0, 3.6).buffer(2.3))
    for now_s in np.arange(0.5, 12.0, 0.5):
        heard = LatestRanges((ReadRange("robot1", now_s, (7.0, 3.6), 2.0, 0.35),))
        course = follower.follow(course, replace(near, time_s=now_s, newest_s=now_s), heard, np.empty((0, 2)))
    assert (np.mean(course.places[:, 1] > 2.1) > 0.5) == was_lost


@pytest.mark.parametrize(("speed_m_s", "stays_lost"), [(0.0, True), (1.0, False)])
def test_one_radio_that_drives_on_settles_where_a_lost_tag_is(speed_m_s, stays_lost):
    follower = ParticleFilter(LinkModel(DOOR), spread(GeodesicMap(DOOR.inflated(0.2))), 1.0, 0.5, "helmet")
    course = ParticleTrack(0.0, np.full((400, 2), (9.0, 1.0)), np.zeros((400, 2)), was_lost=True)
    anywhere = describe(DOOR.polygon)
    for now_s in np.arange(0.5, 6.0, 0.5):
        x = 1.0 + speed_m_s * now_s
        heard = LatestRanges((ReadRange("robot1", now_s, (x, 1.0), 9.0 - x, 0.35),))
        course = follower.follow(course, replace(anywhere, time_s=now_s, newest_s=now_s), heard, np.empty((0, 2)))
    assert course.was_lost == stays_lost


DOOR = Environment(
    [(0, 0), (20, 0), (20, 2), (11, 2), (11, 2.15), (14, 2.15), (14, 8), (4, 8), (4, 2.15), (10, 2.15), (10, 2), (0, 2)]
)
"""A room above a corridor."""


@pytest.mark.parametrize("goal", [(1.0, 1.0), (19.0, 1.0)])
def test_who_leaves_a_room_is_followed_round_either_door_post(goal):
    way = GeodesicMap(DOOR.inflated(0.2)).path((5.0, 5.5), goal)
    anchors = (5.0, 7.0), (7.0, 3.0), (10.0, 4.0)
    for seed in range(3):
        course = follow(7.5, seed, 0.0, DOOR, way, anchors)
        side = np.sign(goal[0] - 10.5)
        assert np.mean(side * (course.places[:, 0] - 10.5) > 0.0) > 0.9, "a second after the door, it knows the side"
        assert side * course.velocities[:, 0].mean() > 0.5


def test_who_keeps_to_no_shortest_path_is_followed_too():
    angles = np.linspace(0.0, 2.0 * np.pi, 60)
    circle = (8.0, 5.0) + 1.5 * np.column_stack([np.cos(angles), np.sin(angles)])
    course = follow(8.0, 0, 0.0, DOOR, circle, ((4.5, 7.5), (13.0, 7.0), (5.0, 2.5)))
    here, ahead = walk(circle, [8.0, 8.1])
    assert math.dist(course.places.mean(axis=0), here) < 0.3
    assert course.velocities.mean(axis=0) @ (ahead - here) > 0.06


@pytest.mark.parametrize("east_m_s", [1.0, -1.0])
def test_walks_are_possible_and_most_go_on(east_m_s):
    course = ParticleTrack(0.0, np.full((9, 2), (20.0, 1.5)), np.full((9, 2), (east_m_s, 0.0)))
    forecast = Forecaster(spread(GeodesicMap(CORNER)), 1.0).of_track(course, np.arange(40.0))
    steps_m = np.linalg.norm(np.diff(forecast.places, axis=1), axis=2)
    assert steps_m.max() <= 1.0 + 1e-9
    assert np.array_equal(steps_m[:, 1:] == 0.0, forecast.rested_s[:, 1:-1] > 0.0)
    assert CORNER.contains(forecast.places.reshape(-1, 2)).all()
    assert forecast.chances.sum() == pytest.approx(1.0)
    gone_m = east_m_s * (forecast.places[:, 2, 0] - 20.0)
    assert forecast.chances[gone_m > 0.0].sum() > 4.0 * forecast.chances[gone_m < 0.0].sum() > 0.0


def test_a_forecast_does_not_depend_on_earlier_ones_of_the_same_track():
    course = ParticleTrack(0.0, np.full((9, 2), (20.0, 1.5)), np.full((9, 2), (1.0, 0.0)))
    goals = spread(GeodesicMap(CORNER))
    used = Forecaster(goals, 1.0)
    used.of_track(course, np.arange(3.0))
    for options in ({}, {"seen": False}, {"held_course": (-1.0, 0.0)}):
        again, fresh = (each.of_track(course, np.arange(40.0), **options) for each in (used, Forecaster(goals, 1.0)))
        assert np.array_equal(again.places, fresh.places)
        assert np.array_equal(again.chances, fresh.chances)


def test_an_announced_way_is_walked_first_and_then_any():
    forecaster = Forecaster(spread(GeodesicMap(CORNER)), 2.0)
    forecast = forecaster.of_path(np.array([(10.0, 1.0), (20.0, 1.0)]), np.array([2.0, 5.0, 10.0]))
    assert np.all(forecast.places[:, :2] == [(14.0, 1.0), (20.0, 1.0)])
    assert forecast.places[:, 2, 0].min() < 15.0 < 25.0 < forecast.places[:, 2, 0].max()


def tracked(way, walked_m):
    """The course of somebody who has come ``walked_m`` along a way after each half second, and stands now."""
    course = None
    for number, place in enumerate(walk(np.array(way), walked_m)):
        course = leave_footprint(course, ParticleTrack(0.5 * number, np.full((9, 2), place), np.zeros((9, 2))))
    return course


ACROSS = [(1.0, 1.0), (27.2, 2.8), (28.0, 19.0)]
TO_AND_FRO = [(20.0, 1.5), (26.0, 1.5)] * 20


@pytest.mark.parametrize("seconds", [5, 30, 50, 60, 100])
@pytest.mark.parametrize("bound_m_s", [1.0, 2.0])
def test_who_walks_to_far_goals_does_not_stroll_when_it_turns_or_rests(seconds, bound_m_s):
    way = ACROSS + ACROSS[::-1] + ACROSS
    walked_m = np.arange(0.0, seconds, 0.5)
    for rested in (0, 600):
        course = tracked(way, np.pad(walked_m, (0, rested), "edge"))
        assert share_of_errands(course, GeodesicMap(CORNER), bound_m_s) == FORECAST.errands


def test_who_strolls_is_expected_nearby_until_it_sets_out():
    course = tracked(TO_AND_FRO, np.arange(0.0, 200.0, 0.5))
    forecaster = Forecaster(spread(GeodesicMap(CORNER)), 1.0)
    known, unknown = (forecaster.of_track(one, np.array([12.0])) for one in (course, replace(course, footprints=())))
    assert known.chances @ (known.rested_s[:, 0] == 0.0) < 0.7 * unknown.chances @ (unknown.rested_s[:, 0] == 0.0)
    assert len(course.footprints) < 25
    course = tracked([*TO_AND_FRO, (1.0, 1.5)], np.arange(0.0, 39 * 6.0 + 22.0, 0.5))
    assert share_of_errands(course, GeodesicMap(CORNER), 1.0) == FORECAST.errands


@pytest.mark.parametrize("east", [1.0, -1.0])
def test_who_waits_on_advice_is_expected_to_walk_on(east):
    course = ParticleTrack(0.0, np.full((9, 2), (20.0, 1.5)), np.zeros((9, 2)))
    forecaster = Forecaster(spread(GeodesicMap(CORNER)), 1.0)
    resting, held = (forecaster.of_track(course, np.array([5.0]), held_course=one) for one in (None, (east, 0.0)))
    resting_share, held_share = (one.chances @ (east * (one.places[:, 0, 0] - 20.0) > 1.0) for one in (resting, held))
    assert held_share > max(resting_share + 0.2, 0.6)


def test_nobody_counts_on_a_hidden_agent_to_come_back_into_sight():
    course = ParticleTrack(0.0, np.full((9, 2), (28.5, 18.0)), np.zeros((9, 2)))
    forecast = Forecaster(spread(GeodesicMap(CORNER)), 1.0).of_track(course, np.array([60.0]), seen=False)
    assert forecast.chances @ CORNER.line_of_sight(ANCHORS[0], forecast.places[:, 0]) < 0.3


@pytest.mark.parametrize(("speed_m_s", "stands"), [(2.0, 0.0), (0.0, 1.0)])
def test_a_robot_drives_its_route_or_stays(speed_m_s, stands):
    track = ParticleTrack(0.0, np.tile((10.0, 1.0), (9, 1)), np.tile((speed_m_s, 0.0), (9, 1)))
    forecaster = Forecaster(spread(GeodesicMap(CORNER)), 2.0)
    forecast = forecaster.of_route(np.array([(10.0, 1.0), (20.0, 1.0)]), track, np.array([2.0, 5.0]))
    at_m = forecast.places[:, 1, 0]
    assert (forecast.chances[at_m == 20.0].sum(), forecast.chances[at_m == 10.0].sum()) == pytest.approx((0.9, 0.1))
    assert forecast.stands == stands
