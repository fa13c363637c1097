"""A robot believes its poses: a body that slides, rolls or is pushed is seen to, and a sound one is left alone."""

import math

import numpy as np
import pytest
from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.core.wheel_limits import BUILT_IN_LIMITS
from agents.robot.perception.measured_motion import MotionWatch
from agents.simulated.bodies.differential import DifferentialDriver
from agents.simulated.bodies.localisation import Localisation
from planning.guard.stopping import track_velocities
from planning.plane import PITCH_M
from planning.space import Space
from tests.further import further
from tests.missions import steered_body
from tests.planning.guard.scenes import BODY, MISSION
from tests.small_building import HOUSE


def stop_hard(body, brake_m_s2, seed, *, pushed_m=0.0):
    """Drive along x at full speed on a floor with this grip, and stop. Returns the watch and the motions."""
    watch = MotionWatch(body)
    noise = Localisation(str(seed), noise_m=0.02, jump_m=0.0, bound_m=0.06)
    x_m = 0.0
    speed_m_s = 0.0
    told = [0.0] * 11
    motions = []
    for tick in range(600):
        if tick % 10 == 0:
            motions.append(watch.see(noise.pose((x_m + pushed_m * (tick > 480), 0.0), 0.01 * tick), 0.0, 0.01 * tick))
            watch.log.tell(wished_m_s := 1.5 * (tick < 300), 0.0, body.lasts_s, 0.01 * tick)
        told.append(wished_m_s)
        speed_m_s += np.clip(told.pop(0) - speed_m_s, -0.01 * brake_m_s2, 0.01 * brake_m_s2)
        x_m += 0.01 * speed_m_s
    return watch, motions


@pytest.mark.long
@pytest.mark.parametrize("body", [BODY, *further(steered_body(MISSION))], ids=["velocities", "paths"])
@pytest.mark.parametrize("brake_m_s2", [0.75, 1.5])
def test_one_hard_stop_shows_weak_brakes_and_never_flatters_them(body, brake_m_s2):
    for seed in range(20):
        slowed = stop_hard(body, brake_m_s2, seed)[0].body
        assert 0.5 * brake_m_s2 < slowed.dynamics.brake_m_s2 <= brake_m_s2
        assert slowed.stopping_m(slowed.top_m_s) == pytest.approx(body.stopping_m(body.top_m_s))


def test_a_push_after_a_stop_is_motion_but_says_nothing_of_the_brakes():
    watch, motions = stop_hard(BODY, 3.0, 0, pushed_m=0.4)
    assert not watch.brakes_badly
    assert motions[47].state.speed_m_s < 0.3 < motions[50].state.speed_m_s


@pytest.mark.parametrize("slip", [0.0, 0.4])
@pytest.mark.parametrize("jump_m", [0.0, 0.2])
def test_a_sound_body_is_never_taken_for_one_that_slides(slip, jump_m):
    mission = structs.replace(MISSION, pose_error_m=0.06 + jump_m)
    body = steered_body(mission, BUILT_IN_LIMITS)
    chance = np.random.default_rng(1)
    noise = Localisation("pose", noise_m=0.02, jump_m=jump_m, bound_m=body.pose_error_m)
    driver = DifferentialDriver((0.0, 0.0), 1.5, None, noise, slip=slip)
    watch = MotionWatch(body)
    for period in range(3000):
        driver.advance(now_s := 0.1 * period)
        if period % 12 == 0:
            wished = chance.choice([-0.6, 0.0, 0.0, 1.5, 1.5], 1)
            turning = chance.choice([0.0, 0.0, 2.0], 1)
        told_m_s = track_velocities(body, watch.see(driver.pose(), driver.heading_rad, now_s), wished, turning).told_m_s
        watch.log.tell(told_m_s[0, 0], turning[0], body.lasts_s, now_s)
        driver.turn_wheels(told_m_s[0, 0], turning[0], body.lasts_s)
    assert not watch.brakes_badly


@pytest.mark.parametrize("velocity", [(0.8, 0.0), (-0.5, 0.0), (0.0, 0.6)])
def test_a_body_that_rolls_untold_has_its_measured_velocity_also_across_a_gate(velocity):
    watch = MotionWatch(BODY, Space.of(HOUSE))
    for period in range(8):
        x, y = 0.1 * period * np.array(velocity)
        motion = watch.see((x + PITCH_M * (period > 5), y), 0.0, 0.1 * period)
    assert (motion.state.speed_m_s, motion.sideways_m_s) == pytest.approx(velocity)


def test_a_body_that_is_held_back_keeps_the_braking_distance_of_its_commands():
    """It may come free at any moment. So a bump, or a driver's ``blocked()``, shortens no stopping track."""
    watch = MotionWatch(BODY)
    for period in range(12):
        motion = watch.see((0.0, 0.0), 0.0, 0.1 * period)
        watch.log.tell(1.5, 0.0, BODY.lasts_s, 0.1 * period)
    assert math.isclose(motion.state.speed_m_s, 1.5)


def test_a_peer_that_misses_some_periods_during_a_stop_does_not_blame_the_brakes():
    body = steered_body(structs.replace(MISSION, pose_error_m=0.0), BUILT_IN_LIMITS)
    driver = DifferentialDriver((0.0, 0.0), 1.5)
    watch = MotionWatch(body)
    for period in (*range(15), *range(22, 30)):
        driver.advance(now_s := 0.1 * period)
        watch.see(driver.pose(), driver.heading_rad, now_s)
        watch.log.tell(1.5 * (period < 15), 0.0, body.lasts_s, now_s)
        driver.turn_wheels(1.5 * (period < 15), 0.0, body.lasts_s)
    assert driver.place[0] > 2.0 and not watch.brakes_badly


def test_the_shift_of_a_matched_scan_moves_the_robot_and_is_no_motion():
    watch = MotionWatch(BODY)
    motions = [watch.see((0.0, 0.0), 0.0, 0.1 * period, (0.1 * period, 0.0)) for period in range(6)]
    assert motions[-1].state == pytest.approx((0.5, 0.0, 0.0, 0.0, 0.0))


@pytest.mark.parametrize(
    ("has_driver", "turning_rad_s", "strays"), [(True, 3.0, True), (True, 0.3, False), (False, 3.0, False)]
)
def test_only_a_driver_that_turns_hard_may_stray_beyond_the_margins(has_driver, turning_rad_s, strays):
    mission = structs.replace(MISSION, drivers={"robot1": DriverChoice(driver="any")} if has_driver else {})
    watch = MotionWatch(steered_body(mission, BUILT_IN_LIMITS))
    for period in range(8):
        motion = watch.see((0.0, 0.0), 0.0, 0.1 * period)
        watch.log.tell(1.5, turning_rad_s, BODY.lasts_s, 0.1 * period)
    assert (motion.astray_m > 0.1) if strays else motion.astray_m == 0.0
