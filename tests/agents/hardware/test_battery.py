"""Simulated batteries against arithmetic, and the checks of what a driver says of its own."""

from __future__ import annotations

import math

import pytest

from agents.driver import Battery
from agents.hardware.checked_driver import CheckedDriver
from agents.mission import brief
from agents.ros2.battery_state import battery_of
from agents.ros2.messages import message
from agents.simulated.bodies.battery import SimulatedBattery
from agents.simulated.bodies.body_places import BodyPlaces
from tests.agents.hardware.bad_drivers import BadDriver
from tests.agents.hardware.polling import watch
from tests.missions import make_mission


@pytest.mark.parametrize(
    ("start_m", "speed_m_s", "charge"),
    [(10.0, 1.0, 0.3), (10.0, 0.0, 0.45), (3.0, 0.0, 0.9), (1.0, 0.1, 0.3)],
    ids=["drives", "stands", "charges", "drives near the base"],
)
def test_twenty_seconds_of_a_half_full_battery(start_m, speed_m_s, charge):
    battery = SimulatedBattery(100.0, 50.0, 0.5, (0.0, 0.0))
    said = [battery.follow((start_m + speed_m_s * step / 10, 0.0), 7.0 + step / 10) for step in range(201)][-1]
    assert (said.charge, said.endurance_s, said.charging) == pytest.approx((charge, 100 * charge, charge > 0.5))


def test_a_charge_outlives_its_process(tmp_path):
    first = BodyPlaces(tmp_path / "bodies", ["robot1", "robot2"], create=True)
    first.put("robot2", (1.0, 2.0))
    first.set_charge("robot1", 0.25)
    second = BodyPlaces(tmp_path / "bodies", ["robot1", "robot2"])
    assert (second.charge("robot1"), second.charge("robot2")) == (0.25, None)
    assert (second.pace("robot1"), second.get("robot2")) == (1.0, (1.0, 2.0))


def says(*answers):
    """A checked driver that gives these answers, and then none."""
    driver = BadDriver("robot1")
    left = list(answers)
    driver.battery = lambda: left.pop(0) if left else None
    body = CheckedDriver(brief(make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0)])), "robot1", lambda: driver)
    body.live_virtually()
    return body


def test_a_reading_counts_for_ten_seconds():
    body = says(Battery(0.5, charging=True))
    assert (watch(body, 9.9), body.battery) == ([], Battery(0.5, None, True))
    assert (watch(body, 10.2, 10.0), body.battery) == ([], None)


@pytest.mark.parametrize(
    ("answer", "text"),
    [
        (0.5, "instead of a Battery"),
        (Battery(87), "87, which is not a share"),
        (Battery(math.nan), "not a share"),
        (Battery("full"), "not numbers"),
        (Battery(0.5, math.inf), "an endurance of inf s"),
    ],
)
def test_an_impossible_answer_is_named_and_ignored(answer, text):
    body = says(Battery(0.5), answer)
    ((_, mishap),) = watch(body, 1.0)
    assert text in mishap.text
    assert (body.battery, body.lost) == (Battery(0.5), False)


def test_a_battery_state_of_ros_is_read_as_its_definition_says():
    def read(**values):
        return battery_of(message("sensor_msgs/BatteryState", **values), "/battery")

    assert read(percentage=0.5, power_supply_status=2) == Battery(0.5)
    assert read(percentage=math.nan, charge=1.0, capacity=4.0, power_supply_status=1) == Battery(0.25, charging=True)
    assert [read(current=amperes).charging for amperes in (0.9, -0.77, math.nan)] == [True, False, False]
    assert read(percentage=1.08).charge == 1.0
    with pytest.raises(ValueError, match="/battery has a percentage of 87; publish it from 0 to 1"):
        read(percentage=87.0)
