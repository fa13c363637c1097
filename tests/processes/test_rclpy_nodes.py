"""The driver and the examples for the robot's side, with real nodes of rclpy, on loopback.

These tests run if ``SIGHTLINE_ROS_PYTHON`` names a Python that has rclpy (Jazzy or later) and nav2_msgs.
"""

from __future__ import annotations

import contextlib
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

from agents.ros2.node import Ros2Node
from agents.ros2.ros2_driver import Ros2Driver
from agents.ros2.twists import CommandHeader, TwistPublisher
from tests.places import ROOT

PYTHON = os.environ.get("SIGHTLINE_ROS_PYTHON", "")
STAND_INS = Path(__file__).with_name("rclpy_stand_ins.py")
DOMAIN = 20 + os.getpid() % 80

pytestmark = [pytest.mark.processes, pytest.mark.skipif(not PYTHON, reason="SIGHTLINE_ROS_PYTHON is not set")]


def wait_for(condition: Callable[[], Any]) -> Any:
    deadline_s = time.monotonic() + 45.0
    while not (met := condition()):
        assert time.monotonic() < deadline_s
        time.sleep(0.02)
    return met


@pytest.fixture
def start(monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., subprocess.Popen[bytes]]]:
    monkeypatch.setenv("ROS_DOMAIN_ID", str(DOMAIN))
    monkeypatch.setenv("ROS_AUTOMATIC_DISCOVERY_RANGE", "LOCALHOST")
    for name in ("CYCLONEDDS_URI", "ROS_STATIC_PEERS", "PYTHONPATH"):
        monkeypatch.delenv(name, raising=False)
    started = []

    def start(*command: Any) -> subprocess.Popen[bytes]:
        started.append(subprocess.Popen([PYTHON, *command, "--ros-args", "-r", "__ns:=/robot2"]))
        return started[-1]

    yield start
    for process in started:
        process.terminate()
        process.wait()


class Odometry:
    def __init__(self) -> None:
        self.subscription = Ros2Node().subscription("/robot2/odom", "nav_msgs/Odometry")
        self.x_m = self.fastest_m_s = 0.0

    def speed_m_s(self) -> float:
        said = wait_for(self.subscription.take)
        self.x_m, self.fastest_m_s = said.pose.pose.position.x, max(self.fastest_m_s, said.twist.twist.linear.x)
        return said.twist.twist.linear.x

    def drive_beyond(self, robot: Ros2Driver, x_m: float, speed_m_s: float) -> None:
        def is_there() -> bool:
            with contextlib.suppress(LookupError):
                robot.drive([(50.0, 0.0)], speed_m_s, 60.0)
            return self.speed_m_s() > 0.0 and self.x_m > x_m

        wait_for(is_there)


@pytest.mark.parametrize("kind", ["turtlebot3", "turtlebot3_humble", "smoothed_diff_drive"])
def test_a_base_moves_without_any_option(start: Callable[..., Any], kind: str) -> None:
    start(STAND_INS, kind)
    with contextlib.closing(Ros2Driver("robot2")) as robot:
        odometry = Odometry()
        odometry.drive_beyond(robot, 0.2, 0.2)
        assert not robot.blocked()
        robot.stop()
        wait_for(lambda: odometry.speed_m_s() == 0.0)


@pytest.mark.parametrize("kind", ["turtlebot3", "turtlebot3_humble"])
def test_the_watchdog_stops_a_base_that_runs_away(start: Callable[..., Any], kind: str) -> None:
    start(STAND_INS, kind)
    odometry, twists = Odometry(), TwistPublisher(Ros2Node(), "/robot2/cmd_vel", None, CommandHeader())
    wait_for(lambda: twists.publish(0.2, 0.0) or odometry.speed_m_s())
    wait_for(lambda: odometry.speed_m_s() and odometry.x_m > 0.3)
    start(ROOT / "examples" / "ros2_watchdog.py")  # it has heard no command
    wait_for(lambda: odometry.speed_m_s() == 0.0)
    wait_for(lambda: twists.publish(0.2, 0.0) or odometry.speed_m_s())
    wait_for(lambda: odometry.speed_m_s() == 0.0)


def test_the_follower_keeps_the_speed_survives_an_abort_and_leaves_no_goal(start: Callable[..., Any]) -> None:
    start(STAND_INS, "controller_server")
    follower = start(ROOT / "examples" / "ros2_follow_path.py", "robot2")
    odometry = Odometry()
    with contextlib.closing(Ros2Driver("robot2", command="path")) as robot:
        odometry.drive_beyond(robot, 2.2, 0.7)
        robot.stop()
        wait_for(lambda: odometry.speed_m_s() == 0.0)
        odometry.drive_beyond(robot, odometry.x_m + 0.2, 0.7)
        follower.send_signal(signal.SIGINT)
        assert follower.wait() == 0
        wait_for(lambda: odometry.speed_m_s() == 0.0)
        assert odometry.fastest_m_s == 0.7
        assert odometry.x_m < 20.0
