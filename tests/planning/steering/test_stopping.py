"""Stopping tracks against the simulated differential drive, and the limits' kernels against shapely and a walker."""

import math

import numpy as np
import pytest
import shapely

from agents.hardware.differential import DifferentialDriver
from agents.hardware.wheel_limits import GAIN_M_S2, LATE_S, TICK_S
from agents.steering.body import CommandLog
from planning.steering.rollouts import PERSON_M_S2
from planning.steering.stopping import (
    ONTO_M,
    POINTS,
    SPEEDS,
    give_way,
    keep_clear,
    list_speeds,
    stay_within,
    stop_along,
    stop_on_wheels,
)
from tests.agents.mapping.mapped_team import WHEELS
from tests.missions import make_mission, steered_body

BODY = steered_body(make_mission((0, 0), (1, 0), [(2, 0)], **WHEELS), DifferentialDriver.wheel_limits)


def places_until(driver, from_s, until_s):
    return [driver.place_at(time_s) for time_s in np.arange(from_s, until_s, TICK_S)]


@pytest.mark.parametrize("seed", range(20))
def test_a_body_that_gets_no_further_velocity_stops_on_its_track(seed):
    chance, driver, log = np.random.default_rng(seed), DifferentialDriver((0.0, 0.0), 1.5), CommandLog(BODY)
    for period in range(chance.integers(3, 25)):
        now_s = 0.1 * period
        driver.advance(now_s)
        if period % 4 == 0:
            wished, turnings = chance.choice([-0.6, 0.5, 1.5, 1.5], 1), chance.uniform(-3.0, 3.0, 1)
        state = log.foresee(driver.pose(), driver.heading_rad, now_s)
        speeds = list_speeds(state[3], wished, GAIN_M_S2 * BODY.lasts_s)
        log.tell(speeds[0, 0], turnings[0], BODY.lasts_s, now_s)
        driver.turn_wheels(speeds[0, 0], turnings[0], BODY.lasts_s)
    lasts_s = BODY.late_s - BODY.usual_s + BODY.lasts_s
    track = stop_on_wheels(state, BODY.dynamics, speeds, turnings, BODY.usual_s, lasts_s)[0, 0]
    places = places_until(driver, now_s + BODY.late_s, now_s + track[-1, 2] + TICK_S)
    assert shapely.distance(shapely.LineString(track[:, :2]), shapely.points(places)).max() < 0.5 * BODY.tracking_m
    assert math.dist(driver.place_at(now_s + 5.0), places[-1]) < 1e-3 and track[-1, 3] < 1e-9


@pytest.mark.parametrize("before_m_s", [0.0, 0.6, 1.5])
@pytest.mark.parametrize("told_m_s", [0.2, 0.6, 1.5])
def test_a_body_on_a_path_is_never_ahead_of_its_track(before_m_s, told_m_s):
    driver = DifferentialDriver((0.0, 0.0), 1.5)
    driver.advance(0.0)
    driver.follow([(20.0, 0.0)], before_m_s, 2.1)
    x_m = driver.place_at(2.0)[0]
    driver.follow([(20.0, 0.0)], told_m_s, 0.2)
    path, speeds = np.array([[(x_m, 0.0), (20.0, 0.0)]]), np.full((1, SPEEDS), told_m_s)
    track = stop_along(path, (before_m_s, before_m_s), GAIN_M_S2, speeds, LATE_S, 0.2)[0, 0]
    assert all(driver.place_at(2.0 + time_s)[0] <= ahead_m + 1e-9 for ahead_m, _, time_s, _ in track)
    spare_m = track[-1, 0] - driver.place_at(9.0)[0]
    assert spare_m >= 0.0 and track[-1, 3] < 1e-9
    # The track allows for the longest delay, and the body may begin to brake up to four ticks sooner.
    assert told_m_s > before_m_s or spare_m < 4 * TICK_S * before_m_s


def test_a_track_goes_round_the_bends_of_its_path_and_ends_with_it():
    path = np.array([[(0.0, 0.0), (0.2, 0.0), (0.2, 0.0), (0.2, 0.3), (0.2, 0.3)]])
    stops = stop_along(path, (0.0, 0.0), math.inf, np.linspace(1.0, 0.1, SPEEDS)[None], 0.0, 1.0)[0]
    wanted = shapely.line_interpolate_point(shapely.LineString(path[0]), stops[..., 2] * stops[..., 3])
    assert shapely.distance(wanted, shapely.points(stops[..., :2])).max() < 1e-9
    assert stops[0, -1, :2] == pytest.approx((0.2, 0.3))


def test_the_speeds_fall_from_the_wish_and_stay_within_reach():
    forth, back = list_speeds(1.0, np.array([1.5, -0.6]), 0.3)
    assert forth[0] == pytest.approx(1.3) and (np.diff(forth) < 0.0).all() and forth[-1] > 0.7
    assert back[0] == pytest.approx(-0.3) and (np.diff(back) > 0.0).all() and back[-1] < 0.0


def random_stops(chance, count=40):
    speeds = list_speeds(0.9, chance.uniform(0.0, 1.5, count), 0.45)
    return stop_on_wheels((0.0, 0.0, 0.3, 0.9, 1.0), BODY.dynamics, speeds, chance.uniform(-3, 3, count), 0.1, 0.2)


def test_the_limits_of_ground_and_obstacles_agree_with_shapely():
    chance, answers = np.random.default_rng(0), set()
    for _ in range(30):
        stops, capsule = random_stops(chance), np.array([[*chance.uniform(-0.3, 0.9, 4), chance.uniform(0.05, 0.5)]])
        gaps_m = shapely.distance(shapely.LineString(capsule[0, :4].reshape(2, 2)), shapely.points(stops[..., :2]))
        gaps_m -= capsule[0, 4]
        within, clear = stay_within(stops, capsule, 0.1), keep_clear(stops, capsule, 0.0, 0.0)
        beside_m = np.clip(gaps_m[..., 0] + 0.1, 0.0, ONTO_M)
        assert np.array_equal(within, (gaps_m[..., 1:].max(axis=2) <= beside_m - 0.1) & (gaps_m[..., -1] <= -0.1))
        assert np.array_equal(clear, gaps_m.min(axis=2) >= np.minimum(gaps_m[..., 0], 0.0))
        answers |= {*zip(within.flat, clear.flat, strict=True)}
    assert len(answers) == 4


def test_only_a_slow_body_gets_the_slack():
    path, wall = np.array([[(0.0, 0.0), (9.0, 0.0)]]), np.array([[0.2, 0.4, 9.0, 0.4, 0.44]])
    speeds = np.linspace(1.0, 0.1, SPEEDS)[None]
    stops = stop_along(path, (0.0, 0.0), GAIN_M_S2, speeds, 0.1, 0.3)
    assert np.array_equal(keep_clear(stops, wall, 0.05, 0.45), speeds <= 0.45)
    assert not keep_clear(stops, wall, 0.03, 0.45)[0, :7].any()


@pytest.mark.parametrize("away_m_s", [-1.3, 0.0, 1.3])
@pytest.mark.parametrize("gap_m", [0.7, 1.0, 1.4, 1.8])
def test_a_robot_stands_before_a_person_who_turns_round_reaches_it(away_m_s, gap_m):
    speeds = np.linspace(1.5, 0.15, SPEEDS)[None]
    stops = stop_along(np.array([[(0.0, 0.0), (9.0, 0.0)]]), (0.0, 0.0), GAIN_M_S2, speeds, 0.1, 0.2)
    permitted = give_way(stops, np.array([[gap_m, 0.0, 0.4, 0.2, away_m_s, 1.3, 0.0]]))[0]
    times_s = np.arange(-0.2, 1.0, 1e-3)
    person_m = gap_m + 1e-3 * np.cumsum(np.maximum(away_m_s - PERSON_M_S2 * (times_s + 0.2), -1.3))
    for track, may in zip(stops[0], permitted, strict=True):
        left_m = (np.minimum(np.interp(track[:, 2], times_s, person_m), gap_m) - track[:, 0]).min() - 0.4
        assert len(track) == POINTS and (may == (left_m > 0.0) or abs(left_m) < 0.005)
    assert give_way(stops, np.array([[-0.5, 0.0, 0.4, 0.2, away_m_s, 1.3, 0.0]])).all(), "it may always flee"
