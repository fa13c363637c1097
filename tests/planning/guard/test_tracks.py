"""Stopping tracks against the simulated differential drive, and the limits' kernels against shapely and a walker."""

import math

import numpy as np
import pytest
import shapely

from agents.core.wheel_limits import GAIN_M_S2, LATE_S, TICK_S
from agents.robot.perception.measured_motion import MotionWatch
from agents.simulated.bodies.differential import DifferentialDriver
from planning.guard.body import BodyState, Dynamics, advance, next_speed
from planning.guard.limits import yield_to
from planning.guard.outlines import Margin
from planning.guard.scene import Motion
from planning.guard.stopping import POINTS, SPEEDS, StoppingTracks, list_speeds, stop_along, track_velocities
from planning.guard.tracks import NO_SPEEDS, ONTO_M, PERSON_M_S2, approach_m, keep_clear, stay_within
from tests.planning.guard.scenes import BODY, hazard_at

STRAIGHT = np.array([[(0.0, 0.0), (9.0, 0.0)]])


def along(path, speeds, before_m_s=0.0, brake_m_s2=GAIN_M_S2, late_s=0.1, obeys_s=0.2):
    return StoppingTracks(speeds, *stop_along(path, before_m_s, before_m_s, brake_m_s2, speeds, late_s, obeys_s))


def test_steady_wheels_drive_a_circle():
    state = BodyState(0.0, 0.0, 0.0, 1.0, 0.5)
    for _ in range(30):
        state = advance(state, 1.0, 0.5, 0.1, Dynamics(1.5, 0.6, 2.0, 2.0, 2.5, 6.0, 0.1))
    assert state == pytest.approx((2.0 * math.sin(1.5), 2.0 - 2.0 * math.cos(1.5), 1.5, 1.0, 0.5), abs=1e-3)


def test_a_body_brakes_to_a_stand_before_it_gains_speed_in_reverse():
    assert [next_speed(1.0, -2.0, 4.0, 1.0, for_s) for for_s in (0.5, 1.25, 9.0)] == [0.5, -1.0, -2.0]


@pytest.mark.parametrize("seed", range(20))
def test_a_body_that_gets_no_further_velocity_stops_on_its_track(seed):
    chance = np.random.default_rng(seed)
    driver = DifferentialDriver((0.0, 0.0), 1.5)
    watch = MotionWatch(BODY)
    for period in range(chance.integers(3, 25)):
        now_s = 0.1 * period
        driver.advance(now_s)
        if period % 4 == 0:
            wished = chance.choice([-0.6, 0.5, 1.5, 1.5], 1)
            turnings = chance.uniform(-3.0, 3.0, 1)
        tracks = track_velocities(BODY, watch.see(driver.pose(), driver.heading_rad, now_s), wished, turnings)
        watch.log.tell(tracks.told_m_s[0, 0], turnings[0], BODY.lasts_s, now_s)
        driver.turn_wheels(tracks.told_m_s[0, 0], turnings[0], BODY.lasts_s)
    times_s = np.arange(now_s + BODY.late_s, now_s + tracks.times_s[0, 0, -1] + TICK_S, TICK_S)
    places = [driver.place_at(time_s) for time_s in times_s]
    assert (
        shapely.distance(shapely.LineString(tracks.places[0, 0]), shapely.points(places)).max() < 0.5 * BODY.tracking_m
    )
    assert math.dist(driver.place_at(now_s + 5.0), places[-1]) < 1e-3 and tracks.speeds_m_s[0, 0, -1] < 1e-9


@pytest.mark.parametrize("before_m_s", [0.0, 0.6, 1.5])
@pytest.mark.parametrize("told_m_s", [0.2, 0.6, 1.5])
def test_a_body_on_a_path_is_never_ahead_of_its_track(before_m_s, told_m_s):
    driver = DifferentialDriver((0.0, 0.0), 1.5)
    driver.advance(0.0)
    driver.follow([(20.0, 0.0)], before_m_s, 2.1)
    x_m = driver.place_at(2.0)[0]
    driver.follow([(20.0, 0.0)], told_m_s, 0.2)
    tracks = along(np.array([[(x_m, 0.0), (20.0, 0.0)]]), np.full((1, SPEEDS), told_m_s), before_m_s, late_s=LATE_S)
    ahead_m = tracks.places[0, 0, :, 0]
    times_s = np.linspace(0.0, tracks.times_s[0, 0, -1], POINTS)
    assert all(driver.place_at(2.0 + time_s)[0] <= m + 1e-9 for m, time_s in zip(ahead_m, times_s, strict=True))
    spare_m = ahead_m[-1] - driver.place_at(9.0)[0]
    assert spare_m >= 0.0 and tracks.speeds_m_s[0, 0, -1] < 1e-9
    # The track allows for the longest delay, and the body may begin to brake up to four ticks sooner.
    assert told_m_s > before_m_s or spare_m < 4 * TICK_S * before_m_s


def test_a_track_goes_round_the_bends_of_its_path_and_ends_with_it():
    path = np.array([[(0.0, 0.0), (0.2, 0.0), (0.2, 0.0), (0.2, 0.3), (0.2, 0.3)]])
    _, places, times_s, speeds_m_s, _ = along(path, np.linspace(1.0, 0.1, SPEEDS)[None], 0.0, math.inf, 0.0, 1.0)
    wanted = shapely.line_interpolate_point(shapely.LineString(path[0]), times_s * speeds_m_s)
    assert shapely.distance(wanted, shapely.points(places)).max() < 1e-9
    assert places[0, 0, -1] == pytest.approx((0.2, 0.3))


def test_the_speeds_fall_from_the_wish_and_stay_within_reach():
    forth, back = list_speeds(1.0, np.array([1.5, -0.6]), Dynamics(2.0, 1.0, 3.5, 5.0, 2.0, 4.0, 0.1), 0.1)
    assert forth[0] == pytest.approx(1.35) and (np.diff(forth) < 0.0).all() and 0.5 < forth[-1] < 0.65
    assert back[0] == pytest.approx(-0.35) and (np.diff(back) > 0.0).all() and back[-1] < 0.0


def test_the_limits_of_ground_and_obstacles_agree_with_shapely():
    chance = np.random.default_rng(0)
    answers = set()
    motion = Motion(BodyState(0.0, 0.0, 0.3, 0.9, 1.0))
    for _ in range(30):
        tracks = track_velocities(BODY, motion, chance.uniform(0.0, 1.5, 40), chance.uniform(-3, 3, 40))
        capsule = np.array([[*chance.uniform(-0.3, 0.9, 4), chance.uniform(0.05, 0.5)]])
        axis = shapely.LineString(capsule[0, :4].reshape(2, 2))
        gaps_m = shapely.distance(axis, shapely.points(tracks.places)) - capsule[0, 4]
        within = stay_within(tracks.places, capsule, 0.1)
        beside_m = np.clip(gaps_m[..., 0] + 0.1, 0.0, ONTO_M)
        assert np.array_equal(within, (gaps_m[..., 1:].max(axis=2) <= beside_m - 0.1) & (gaps_m[..., -1] <= -0.1))
        clear = keep_clear(tracks, BODY.box, capsule, Margin(0.0), NO_SPEEDS)
        least_m = shapely.distance(axis, shapely.linestrings(tracks.places)) - capsule[0, 4]
        assert np.array_equal(clear, least_m >= np.minimum(gaps_m[..., 0], 0.0) - 1e-9)
        answers |= {*zip(within.flat, clear.flat, strict=True)}
    assert len(answers) == 4


def test_a_long_step_of_a_track_does_not_pass_over_a_thin_post():
    tracks = along(STRAIGHT, np.full((1, SPEEDS), 2.0), 2.0, brake_m_s2=0.3)
    x_m = tracks.places[0, 0, 1:3, 0].mean()
    assert not keep_clear(tracks, BODY.box, np.array([(x_m, 0.1, x_m, 0.1, 0.2)]), Margin(0.0), NO_SPEEDS).any()


def test_a_long_step_of_a_track_does_not_pass_over_a_person():
    tracks = along(STRAIGHT, np.full((1, SPEEDS), 2.0), 2.0)
    assert tracks.places[0, 0, 1, 0] > 0.1 and not yield_to(hazard_at(0.05, 0.0), tracks).any()


def test_a_driver_may_still_be_at_the_tip_of_a_hairpin_when_a_person_gets_there():
    hairpin = np.array([[(0.0, 0.0), (0.3, 0.0), (-3.0, 0.1)]])
    assert not yield_to(hazard_at(1.7, 0.0), along(hairpin, np.full((1, SPEEDS), 1.5))).any()


def test_the_slack_shrinks_with_the_speed():
    wall = np.array([[0.2, 0.4, 9.0, 0.4, 0.0]])
    speeds = np.linspace(1.0, 0.1, SPEEDS)[None]
    tracks = along(STRAIGHT, speeds, obeys_s=0.3)
    assert np.array_equal(keep_clear(tracks, BODY.box, wall, Margin(0.44, 0.05, 0.45, 1.45), NO_SPEEDS), speeds <= 0.65)
    assert not keep_clear(tracks, BODY.box, wall, Margin(0.44, 0.03, 0.45, 1.45), NO_SPEEDS)[0, :7].any()


@pytest.mark.parametrize("away_m_s", [-1.3, -0.4, 0.0, 0.7, 1.3])
@pytest.mark.parametrize("within_s", [0.1, 0.5, 2.0])
def test_the_approach_of_a_person_is_the_integral_of_their_hardest_turn(away_m_s, within_s):
    times_s = np.linspace(0.0, within_s, 2001)
    towards_m_s = np.minimum(PERSON_M_S2 * times_s - away_m_s, 1.3)
    nearer_m = within_s * 0.5 * (towards_m_s[1:] + towards_m_s[:-1]).mean()
    assert approach_m(away_m_s, 1.3, within_s) == pytest.approx(max(nearer_m, 0.0), abs=1e-4)


@pytest.mark.parametrize("away_m_s", [-1.3, 0.0, 1.3])
@pytest.mark.parametrize("gap_m", [0.7, 1.0, 1.4, 1.8])
def test_a_robot_stands_before_a_person_who_turns_round_reaches_it(away_m_s, gap_m):
    tracks = along(STRAIGHT, np.linspace(1.5, 0.15, SPEEDS)[None])
    times_s = np.arange(-0.2, 1.0, 1e-3)
    person_m = gap_m + 1e-3 * np.cumsum(np.maximum(away_m_s - PERSON_M_S2 * (times_s + 0.2), -1.3))
    for k, may in enumerate(yield_to(hazard_at(gap_m, 0.0, away_m_s), tracks)[0]):
        ahead_m = np.minimum(np.interp(tracks.times_s[0, k], times_s, person_m), gap_m)
        left_m = (ahead_m - tracks.places[0, k, :, 0]).min() - 0.4
        assert len(ahead_m) == POINTS and (may == (left_m > 0.0) or abs(left_m) < 0.005)
    assert yield_to(hazard_at(-0.5, 0.0, away_m_s), tracks).all(), "it may always flee"


@pytest.mark.parametrize("seed", range(10))
def test_nobody_who_overtakes_reaches_the_front_of_a_robot_that_moves(seed):
    place = np.random.default_rng(seed).uniform(-1.8, 1.8, 2)
    tracks = along(STRAIGHT, np.linspace(1.5, 0.15, SPEEDS)[None])
    angles = np.linspace(-0.5 * np.pi, 0.5 * np.pi, 181)
    fronts = tracks.places[0, :, 1:, None] + 0.4 * np.column_stack([np.cos(angles), np.sin(angles)])
    left_m = (np.linalg.norm(fronts - place, axis=3).min(axis=2) - 1.3 * (0.2 + tracks.times_s[0, :, 1:])).min(axis=1)
    assert np.array_equal(yield_to(hazard_at(*place, overtakes=True), tracks)[0], left_m > 0.0)
