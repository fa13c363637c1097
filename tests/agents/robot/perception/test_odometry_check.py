"""A robot stops when its poses lack the motion that it has commanded, and tells late odometry from blocked wheels."""

import math
from collections import deque

import numpy as np
import pytest
from msgspec import structs

from agents.core.plug_ins import DriverChoice
from agents.core.wheel_limits import BUILT_IN_LIMITS
from agents.robot.perception.measured_motion import MotionWatch
from tests.campaigns import late_odometry
from tests.missions import steered_body
from tests.planning.guard.scenes import MISSION

BODY = steered_body(structs.replace(MISSION, drivers={"robot1": DriverChoice(driver="any")}), BUILT_IN_LIMITS)


def drive(for_s, delay_s=lambda _: 0.0, share=lambda _: 1.0, is_lost=lambda _: False):
    """A base is told 1.5 m/s along x whenever the check allows. It makes a share of that, and its pose is late.

    Returns the watch, and for each period the true position, the allowed speed and the named delay.
    """
    watch = MotionWatch(BODY)
    told = deque([0.0] * 10)
    speed_m_s = 0.0
    track_m = [0.0]
    rows = []
    for period in range(round(10 * for_s)):
        now_s = 0.1 * period
        position = track_m[max(len(track_m) - 1 - round(100 * delay_s(now_s)), 0)], 0.0
        motion = watch.miss(position, now_s) if is_lost(now_s) else watch.see(position, 0.0, now_s)
        watch.log.tell(wished_m_s := 0.0 if is_lost(now_s) else min(1.5, motion.trusted_m_s), 0.0, BODY.lasts_s, now_s)
        rows.append((track_m[-1], motion.trusted_m_s, watch.odometry.delay_s or 0.0))
        for _ in range(10):
            told.append(wished_m_s)
            speed_m_s += max(-0.03, min(told.popleft() - speed_m_s, 0.03))
            track_m.append(track_m[-1] + 0.01 * speed_m_s * share(now_s))
    return watch, *np.array(rows).T


@pytest.mark.parametrize("delay_s", [0.5, 1.0, 3.0, 4.5])
def test_a_late_robot_stops_soon_and_names_the_delay_only_when_the_motion_has_arrived(delay_s):
    watch, track_m, _, named_s = drive(delay_s + 3.0, lambda _: delay_s)
    assert track_m[-1] < 0.8
    assert not named_s[: round(10 * delay_s) + 5].any()
    assert named_s[-1] == pytest.approx(delay_s + 0.1, abs=0.051), "the base itself needs 0.1 s"
    assert not watch.brakes_badly


def test_a_late_robot_makes_only_short_steps_until_the_delay_is_gone():
    _, track_m, allowed_m_s, named_s = drive(30.0, lambda now_s: 2.0 * (now_s < 18.0))
    assert allowed_m_s[10:180].max() == 0.3 and 0.1 < track_m[180] - track_m[40] < 0.5
    assert named_s[40:180].all()
    assert allowed_m_s[-1] == math.inf and not named_s[-1]


@pytest.mark.parametrize("from_s", [0.0, 2.0])
def test_a_blocked_robot_counts_as_stuck_names_no_delay_and_drives_on_when_it_is_free(from_s):
    def share(now_s):
        return not from_s <= now_s < 9.0

    assert drive(from_s + 2.2, share=share)[0].odometry.is_unanswered(from_s + 2.2)
    _, _, allowed_m_s, named_s = drive(17.0, share=share)
    assert not named_s.any() and allowed_m_s[-1] == math.inf


@pytest.mark.parametrize("share", [0.6, 1.0, pytest.param(1.1, marks=pytest.mark.long)])
def test_wheels_that_slip_are_not_late(share):
    assert np.isinf(drive(5.0, share=lambda _: share)[2]).all()


def inch(shorter_s, delay_s=lambda _: 0.0):
    """A base gets up to speed, and is then told to go and to stop in turn. Each command to go reaches it late.

    Returns its true positions, a hundred a second, for 6 s or until the check stops it.
    """
    watch = MotionWatch(BODY)
    told = deque([0.0] * 10)
    speed_m_s = 0.0
    track_m = [0.0]
    for period in range(60):
        now_s = 0.1 * period
        position = track_m[max(len(track_m) - 1 - round(100 * delay_s(now_s)), 0)], 0.0
        if watch.see(position, 0.0, now_s).trusted_m_s == 0.0:
            break
        watch.log.tell(wished_m_s := 0.8 * (period < 5 or period % 2 == 0), 0.0, BODY.lasts_s, now_s)
        for tick in range(10):
            told.append(0.0 if period > 5 and tick < round(100 * shorter_s) else wished_m_s)
            speed_m_s += max(-0.03, min(told.popleft() - speed_m_s, 0.03))
            track_m.append(track_m[-1] + 0.01 * speed_m_s)
    return track_m


@pytest.mark.parametrize("shorter_s", [0.0, 0.01, 0.02, 0.03, 0.04])
def test_a_robot_that_inches_along_is_not_stopped_although_its_base_loses_speed_to_short_commands(shorter_s):
    assert len(inch(shorter_s)) == 601


@pytest.mark.parametrize("shorter_s", [0.0, 0.03])
@pytest.mark.parametrize("hangs_s", [0.0, 1.0, 3.0])
def test_a_robot_that_inches_along_gets_no_allowance_when_its_pose_hangs(hangs_s, shorter_s):
    track_m = inch(shorter_s, lambda now_s: max(now_s - hangs_s, 0.0))
    stopped_s = 0.01 * (len(track_m) - 1)
    assert hangs_s < stopped_s <= hangs_s + BODY.late_s + 0.5
    assert track_m[-1] - track_m[round(100 * hangs_s)] < 0.3


def test_a_pose_that_falls_behind_at_full_speed_stops_the_robot():
    _, track_m, allowed_m_s, named_s = drive(10.0, lambda now_s: min(max(now_s - 3.0, 0.0), 2.0))
    assert track_m[50] - track_m[30] < 0.4 * 1.5 + BODY.stopping_m(1.5)
    assert allowed_m_s[35:].max() <= 0.3
    assert named_s[-1] == pytest.approx(2.1, abs=0.051)


def test_a_pose_that_hangs_for_a_moment_costs_one_stop():
    _, _, allowed_m_s, named_s = drive(6.0, lambda now_s: (now_s - 3.0) * (3.0 < now_s < 3.45))
    assert 0 < (allowed_m_s == 0.0).sum() <= 12 and not named_s.any()


def test_a_robot_that_was_lost_for_a_second_soon_drives_on():
    def is_silent(now_s):
        return 3.0 < now_s < 4.45

    _, _, allowed_m_s, named_s = drive(
        6.0, lambda now_s: (now_s - 3.0) * is_silent(now_s), is_lost=lambda now_s: now_s > 3.5 and is_silent(now_s)
    )
    assert allowed_m_s[45] == 0.3 and allowed_m_s[-1] == math.inf and not named_s.any()


@pytest.mark.long
@pytest.mark.parametrize("kind", late_odometry.KINDS)
def test_the_first_scenes_of_the_campaign(kind):
    outcomes = [late_odometry.KINDS[kind](seed) for seed in range(4)]
    assert not [fault for one in outcomes for fault in (*one.faults, *one.excused)]
    assert any(one.was_stopped for one in outcomes) == (kind != "punctual")
    assert all(one.named_s for one in outcomes) == (kind == "late")


@pytest.mark.long
def test_without_the_check_late_robots_touch_something(monkeypatch):
    monkeypatch.setattr(late_odometry.OdometryCheck, "see", lambda *_: None)
    assert any(late_odometry.play_late(seed).faults for seed in range(4))
