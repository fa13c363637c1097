"""A controller that looks ahead for neither bends nor ends keeps to its paths, and one that strays is slowed."""

import numpy as np
import pytest
import yaml

from agents.hardware.profiles import PROFILES
from agents.robot.perception.stray_check import StrayCheck
from agents.robot.steering.handed_path import HandedPath
from launcher.describe.scenario_file.robot_limits import PATH_CANCEL_S
from planning.guard.limits import CRAWL_M_S
from planning.space import ONE_FLOOR
from tests.agents.robot.steering.pure_pursuit import SETTINGS, PurePursuit
from tests.campaigns.pursuit import DEFAULTS, run_errands
from tests.missions import steered_body
from tests.planning.guard.scenes import MISSION

BODY = steered_body(MISSION)
STRAYING_M = [*np.arange(0.0, 0.25, 0.03), *np.zeros(20)]


def shown(check, offs_m):
    for off_m in offs_m:
        check.see(off_m)
    return check


@pytest.mark.parametrize("length_m", [0.07, 0.3, 0.6])
def test_a_body_can_just_stand_at_the_end_of_its_path(length_m):
    _, speed_m_s = HandedPath(BODY, ONE_FLOOR).entrust(np.array([(0.0, 0.0), (length_m, 0.0)]), BODY)
    braking_m = 0.5 * speed_m_s**2 / BODY.dynamics.brake_m_s2
    assert speed_m_s * (BODY.late_s + BODY.period_s) + braking_m == pytest.approx(length_m)


def test_a_circle_is_driven_at_the_greatest_turning_rate():
    angles_rad = np.linspace(0.0, 5.0, 200)
    circle = 0.4 * np.column_stack([np.cos(angles_rad), np.sin(angles_rad)])
    _, speed_m_s = HandedPath(BODY, ONE_FLOOR).entrust(circle, BODY)
    assert speed_m_s == pytest.approx(0.4 * BODY.dynamics.turning_rad_s, rel=0.01)


def test_a_driver_that_has_strayed_gets_less_speed_and_no_corner():
    handed = HandedPath(BODY, ONE_FLOOR)
    corner = np.array([(0.0, 0.0), (2.0, 0.0), (4.0, 0.0), (4.0, 2.0)])
    told, before_m_s = handed.entrust(corner, BODY)
    assert len(told) == 4 and before_m_s == BODY.top_m_s
    shown(handed.strays, STRAYING_M)
    told, after_m_s = handed.entrust(corner, BODY)
    assert told[-1].tolist() == [4.0, 0.0] and CRAWL_M_S < after_m_s < before_m_s
    assert shown(handed.strays, 9 * STRAYING_M).top_m_s == CRAWL_M_S


@pytest.mark.parametrize("jump_m", [0.0, 0.15, 0.3])
def test_noise_and_corrections_of_the_pose_are_no_straying(jump_m):
    regained_m = np.tile([*np.zeros(20), *np.linspace(jump_m, 0.0, 25)], 50)
    offs_m = np.abs(regained_m + np.random.default_rng(0).normal(0.0, 0.02, len(regained_m)))
    assert not shown(StrayCheck(0.1, 2.0), offs_m).has_strayed


@pytest.mark.long
def test_pure_pursuit_with_the_manuals_settings_is_not_slowed_and_hits_nothing():
    """Here the robot creeps through a long bend, and is not stuck."""
    outcome = run_errands(PurePursuit.recommended(), "jackal", 102, 30.0)
    assert outcome.driven_m > 8.0 and not outcome.warnings and not outcome.failures


@pytest.mark.long
def test_a_controller_that_cuts_corners_is_named_once():
    outcome = run_errands(DEFAULTS._replace(lookahead_dist=1.5), "jackal", 0, 30.0)
    assert outcome.off_m > 0.1 and sum("has left its path" in text for text in outcome.warnings) == 1


def test_the_manuals_smoother_lets_a_jackal_brake_as_the_guard_assumes():
    smoother = yaml.safe_load(SETTINGS.read_text(encoding="utf-8"))["velocity_smoother"]["ros__parameters"]
    jackal = PROFILES["jackal"]
    assert smoother["max_accel"] == [jackal.acceleration_m_s2, 0.0, jackal.turning_rad_s2]
    assert smoother["max_decel"] == [-jackal.deceleration_m_s2, 0.0, -jackal.turning_rad_s2]


def test_the_manuals_smoother_keeps_a_command_no_longer_than_the_guard_assumes():
    smoother = yaml.safe_load(SETTINGS.read_text(encoding="utf-8"))["velocity_smoother"]["ros__parameters"]
    assert smoother["velocity_timeout"] <= PATH_CANCEL_S
