"""Late and slow poses are told from their stamps, however often somebody looks."""

import math

import pytest

from agents.ros2.agent.pose_timing import PoseTiming


def fault_of(poses_hz, late_s, looks_hz=20.0, late_since_s=0.0):
    timing = PoseTiming()
    for look in range(round(6.0 * looks_hz)):
        now_s = 100.0 + look / looks_hz
        delay_s = late_s * (now_s >= 100.0 + late_since_s)
        timing.note(math.floor((now_s - delay_s) * poses_hz) / poses_hz, now_s)
    return timing.fault


@pytest.mark.parametrize("late_s", [0.3, 0.7, 1.3])
def test_a_steady_lag_is_a_delay_unless_the_clocks_differ(late_s):
    assert f"arrive {late_s:.2f} s after their stamps" in fault_of(10.0, late_s - 1e-6)
    assert "unless the clocks differ" in fault_of(10.0, late_s)
    assert len(fault_of(10.0, late_s)) <= 200, "a driver's caveat is cut off there"


@pytest.mark.parametrize("poses_hz", [1.0, 2.5])
def test_slow_poses_are_named_with_their_rate(poses_hz):
    assert f"arrive at {poses_hz:.1f} Hz" in fault_of(poses_hz, 0.04)


@pytest.mark.parametrize(
    "robot",
    [
        {"poses_hz": 10.0, "late_s": 0.04},
        {"poses_hz": 5.0, "late_s": 0.0},
        {"poses_hz": 20.0, "late_s": 0.0, "looks_hz": 2.0},
        {"poses_hz": 10.0, "late_s": 0.7, "late_since_s": 5.5},
        {"poses_hz": 10.0, "late_s": -0.7},
        {"poses_hz": 10.0, "late_s": 3600.0},
    ],
    ids=str,
)
def test_a_slow_observer_a_short_stall_and_another_clock_are_no_fault(robot):
    assert fault_of(**robot) == ""
