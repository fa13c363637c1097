"""A driver gets velocities only if it has asked for them properly, and only while its pose is fresh."""

import math

import pytest

from agents.driver import Driver, Pose, VelocityDriver, WheelLimits
from agents.hardware.checked_driver import CheckedDriver
from agents.mission import brief
from tests.agents.hardware.polling import watch
from tests.missions import make_mission

LIMITS = WheelLimits(1.0, 1.5, 4.0)


class WithoutWheels(Driver):
    def __init__(self, limits, heading_rad=0.0):
        self.limits = limits
        self.said = Pose(1.0, 2.0, heading_rad)
        self.told = []

    def pose(self):
        return self.said

    def drive(self, *_):
        self.told.append("drive")

    def stop(self):
        self.told.append("stop")

    def wheel_limits(self):
        if isinstance(self.limits, Exception):
            raise self.limits
        return self.limits


class Wheeled(WithoutWheels):
    def set_velocity(self, speed_m_s, turning_rad_s, valid_for_s):
        self.told.append((speed_m_s, turning_rad_s, valid_for_s))
        if speed_m_s > 0.9:
            raise OSError("overload")


def checked(driver):
    body = CheckedDriver(brief(make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0)])), "robot1", lambda: driver)
    body.live_virtually()
    return body


def test_velocities_are_passed_on_and_a_failure_is_named():
    body = checked(driver := Wheeled(LIMITS))
    assert isinstance(body, VelocityDriver) and not watch(body, 0.0) and body.wheel_limits == LIMITS
    body.turn_wheels(-0.2, 0.5, 0.15)
    assert driver.told == [(-0.2, 0.5, 0.15)] and not watch(body, 0.1, 0.1)
    body.turn_wheels(1.0, 0.0, 0.15)
    assert "set_velocity() raised OSError" in str(watch(body, 0.2, 0.2))


@pytest.mark.parametrize(
    ("driver", "said"),
    [
        (Wheeled(None), None),
        (Wheeled(()), "returned tuple"),
        (Wheeled(KeyError("axle")), "raised KeyError"),
        (Wheeled(WheelLimits(turning_rad_s=0.0)), "turning_rad_s = 0.0"),
        (Wheeled(WheelLimits(gain_m_s2=math.nan)), "gain_m_s2 = nan"),
        (Wheeled(WheelLimits(gain_m_s2=None)), "gain_m_s2 = None"),
        (Wheeled(WheelLimits(latency_s="0.1")), "latency_s = '0.1'"),
        (Wheeled(LIMITS, heading_rad=None), "needs poses with a heading"),
        (WithoutWheels(LIMITS), "no set_velocity()"),
    ],
)
def test_any_other_driver_gets_paths(driver, said):
    body = checked(driver)
    told = [str(mishap) for _, mishap in watch(body, 1.0)]
    assert body.wheel_limits is None and not body.lost and len(told) == bool(said)
    assert all(said in text and "gets paths instead" in text for text in told)


@pytest.mark.parametrize("said", [None, Pose(1.0, 2.0)], ids=["no pose", "no heading"])
def test_a_body_stands_before_it_counts_as_lost(said):
    body = checked(driver := Wheeled(LIMITS))
    watch(body, 1.0)
    driver.said = said
    watch(body, 1.3, 1.1)
    body.turn_wheels(0.5, 0.0, 0.15)
    assert driver.told == ["stop"] and not body.lost
