"""Options that cannot be are refused when the scenario is checked."""

from __future__ import annotations

from typing import Any

import pytest

from agents.core.plug_ins import DriverChoice, UnfitPlugIn
from agents.hardware.loading import check
from agents.ros2.ros2_driver import Ros2Driver

ROUTER = {"zenoh_router": "tcp/127.0.0.1:7447"}


@pytest.mark.parametrize(
    ("options", "said"),
    [
        ({"comand": "twist"}, "it takes odometry, localisation, command, "),
        ({"command": "Twist"}, "command = 'Twist' is not one of twist, twist_stamped, path, auto"),
        ({"command": ["twist"]}, "is not a string"),
        ({"command_topic": "/*/cmd_vel"}, "is not a ROS topic"),
        ({"odometry": "odom/"}, "is not a ROS topic"),
        ({"latency_s": "0.1"}, "give a positive number"),
        ({"turning_rad_s": 0}, "give a positive number"),
        ({"domain": 233}, "from 0 to 232"),
        ({"zenoh_router": "localhost:7447"}, "write it as tcp/127.0.0.1:7447"),
        ({"start_heading_deg": "north"}, "give degrees"),
        ({"base_frame": "base_link\nExecStartPost=/bin/echo"}, "has a line break"),
        ({"frame": "map\r"}, "has a line break"),
        ({"cloud_least_m": -1}, "give metres from 0 to 2"),
        ({"interface": "127.0.0.2"}, "remove one of the two"),
    ],
)
def test_a_wrong_option_is_named_with_a_remedy(options: dict[str, Any], said: str) -> None:
    with pytest.raises(UnfitPlugIn) as fault:
        check(DriverChoice(driver="ros2", options=ROUTER | options), "robot1")
    assert said in str(fault.value)


class WithLamp(Ros2Driver):
    def __init__(self, name: str, lamp: bool) -> None:
        super().__init__(name)
        self.lamp = lamp


def test_a_subclass_has_its_own_options() -> None:
    assert check(DriverChoice(driver=f"{__name__}:WithLamp", options={"lamp": True}), "robot1") is WithLamp
