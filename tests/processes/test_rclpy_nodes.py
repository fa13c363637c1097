"""The driver and the examples for the robot's side, with real nodes of rclpy that have ROS's default settings."""

from __future__ import annotations

import contextlib
import itertools
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

import pytest

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

from agents.ros2.agent.speed_limit import MARK, SPEED_LIMIT
from agents.ros2.messages import message
from agents.ros2.node import Ros2Node
from agents.ros2.options import Ros2Options
from agents.ros2.ros2_driver import Ros2Driver
from agents.ros2.twists import CommandHeader, TwistPublisher
from launcher.run.hosts.ros2.follower import call_follower
from tests.places import ROOT
from tests.rclpy_environment import PYTHON, needs_rclpy, seen_by_ros

STAND_INS = Path(__file__).with_name("rclpy_stand_ins.py")
DOMAINS = itertools.count(20)
"""Each test has its own, because a process joins a domain only once."""

pytestmark = [pytest.mark.processes, needs_rclpy]


def wait_for(condition: Callable[[], Any]) -> Any:
    deadline_s = time.monotonic() + 45.0
    while not (met := condition()):
        assert time.monotonic() < deadline_s
        time.sleep(0.02)
    return met


@pytest.fixture
def start(monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., subprocess.Popen[bytes]]]:
    monkeypatch.setenv("ROS_DOMAIN_ID", str(next(DOMAINS)))
    started = []

    def start(*command: Any, within: Sequence[str] = ()) -> subprocess.Popen[bytes]:
        # Of several namespaces, the first counts.
        started.append(subprocess.Popen([*within, PYTHON, *command, "--ros-args", "-r", "__ns:=/robot2"], cwd=ROOT))
        return started[-1]

    yield start
    for process in started:
        process.kill()
        process.wait()


class Odometry:
    def __init__(self, topic: str = "/robot2/odom") -> None:
        self.subscription = Ros2Node().subscription(topic, "nav_msgs/Odometry")
        self.x_m = self.fastest_m_s = 0.0

    def speed_m_s(self) -> float:
        said = wait_for(self.subscription.take)
        self.x_m = said.pose.pose.position.x
        self.fastest_m_s = max(self.fastest_m_s, said.twist.twist.linear.x)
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
    odometry = Odometry()
    twists = TwistPublisher(Ros2Node(), "/robot2/cmd_vel", None, CommandHeader())
    wait_for(lambda: twists.publish(0.2, 0.0) or odometry.speed_m_s())
    wait_for(lambda: odometry.speed_m_s() and odometry.x_m > 0.3)
    start(ROOT / "examples" / "ros2_watchdog.py")  # it has heard no command
    wait_for(lambda: odometry.speed_m_s() == 0.0)
    wait_for(lambda: twists.publish(0.2, 0.0) or odometry.speed_m_s())
    wait_for(lambda: odometry.speed_m_s() == 0.0)


def test_a_turtlebot_3_drives_only_while_its_watchdog_lives(start: Callable[..., Any]) -> None:
    start(STAND_INS, "turtlebot3")
    odometry = Odometry()

    with contextlib.closing(Ros2Driver("robot2", needs_watchdog=True)) as robot:

        def is_refused() -> bool:
            with contextlib.suppress(LookupError):
                robot.drive([(50.0, 0.0)], 0.2, 60.0)
            return odometry.speed_m_s() == 0.0 and "no watchdog guards /robot2/cmd_vel" in robot.blocked()

        wait_for(is_refused)
        assert odometry.x_m == 0.0

        watchdog = start(ROOT / "examples" / "ros2_watchdog.py")
        odometry.drive_beyond(robot, 0.1, 0.2)
        watchdog.kill()
        wait_for(is_refused)


def test_the_follower_sends_the_lower_limit_and_restores_the_users(start: Callable[..., Any]) -> None:
    start(STAND_INS, "controller_server")
    start(ROOT / "examples" / "ros2_follow_path.py", "--ros-args", "-p", "full_speed_m_s:=2.0")
    odometry = Odometry()
    node = Ros2Node()
    speed_filter = node.publisher("/robot2/speed_limit", SPEED_LIMIT)
    limits = node.subscription("/robot2/speed_limit", SPEED_LIMIT)

    def is_sent(percentage: bool, speed_limit: float) -> bool:
        limit = wait_for(limits.take)
        return (limit.header.frame_id, limit.percentage, limit.speed_limit) == (MARK, percentage, speed_limit)

    def enter_zone(percentage: bool, speed_limit: float, expected_m_s: float) -> None:
        zone = message(SPEED_LIMIT, percentage=percentage, speed_limit=speed_limit)
        wait_for(lambda: speed_filter.write(zone) or time.sleep(0.1) or is_sent(False, expected_m_s))
        for _ in range(3):  # the filter publishes only changes, and Sightline repeats its speed
            wait_for(lambda: is_sent(False, expected_m_s))
        wait_for(lambda: odometry.speed_m_s() == expected_m_s)

    with contextlib.closing(Ros2Driver("robot2", command="path")) as robot:
        odometry.drive_beyond(robot, 0.1, 0.7)
        enter_zone(False, 0.3, expected_m_s=0.3)
        enter_zone(False, 1.5, expected_m_s=0.7)
        enter_zone(True, 25.0, expected_m_s=0.5)
        robot.stop()
        wait_for(lambda: is_sent(True, 25.0))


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


@pytest.mark.parametrize(
    ("nav2_namespace", "options", "call"),
    [
        ("/j100_0001", {"namespace": "j100_0001"}, None),
        ("/", {"namespace": ""}, None),
        ("/lab/red", {"namespace": "lab/red", "command_topic": "/paths/red"}, None),
        (
            "/j100_0001",
            {"namespace": "j100_0001"},
            "examples/ros2_follow_path.py robot1 --ros-args -r __ns:=/j100_0001",
        ),
        ("/", {"odometry": "/odom"}, "examples/ros2_follow_path.py robot1 --ros-args -r __ns:=/"),
    ],
    ids=["serial number", "no namespace", "own topic", "with the robot's name", "driver in another namespace"],
)
def test_the_follower_gets_the_drivers_path_and_speed_in_any_namespace(start, nav2_namespace, options, call) -> None:
    options = {"command": "path", **options}
    start(STAND_INS, "controller_server", "--ros-args", "-r", f"__ns:={nav2_namespace}")
    start(*(call or call_follower(Ros2Options("robot1", **options))).split())
    odometry = Odometry(f"{nav2_namespace.rstrip('/')}/odom")

    with contextlib.closing(Ros2Driver("robot1", **options)) as robot:
        odometry.drive_beyond(robot, 0.5, 0.7)
        assert odometry.fastest_m_s == 0.7


def drives(robot: Ros2Driver) -> None:
    Odometry().drive_beyond(robot, 0.05, 0.2)


def test_a_base_is_found_when_it_starts_late_and_when_it_restarts(start: Callable[..., Any]) -> None:
    with contextlib.closing(Ros2Driver("robot2")) as robot:
        wait_for(lambda: "no node subscribes" in robot.blocked())
        for _ in range(2):
            base = start(STAND_INS, "turtlebot3")
            wait_for(lambda: has_pose(robot))  # before a further node of this test announces itself
            drives(robot)
            base.kill()
            wait_for(lambda: not has_pose(robot))


def has_pose(robot: Ros2Driver) -> bool:
    with contextlib.suppress(LookupError):
        return bool(robot.pose())
    return False


@contextlib.contextmanager
def create_3() -> Iterator[list[str]]:
    """A host behind the cable usb0. Gives the words that run a command there."""
    with subprocess.Popen(
        ["unshare", "--net", "sh", "-c", "echo; cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as host:
        host.stdout.readline()
        there = ["nsenter", "--net", "--target", str(host.pid)]
        near = (
            "link add usb0 up type bridge\naddress add 192.168.186.3/24 dev usb0\n"
            f"link add cable up master usb0 type veth peer name eth0 netns {host.pid}\n"
        )
        far = "link set lo up\nlink set eth0 up\naddress add 192.168.186.2/24 dev eth0\n"
        subprocess.run(["ip", "-batch", "-"], input=near, text=True, check=True)
        try:
            subprocess.run([*there, "ip", "-batch", "-"], input=far, text=True, check=True)
            wait_for(lambda: b"state UP" in subprocess.check_output([*there, "ip", "link", "show", "eth0"]))
            wait_for(lambda: b"state UP" in subprocess.check_output(["ip", "link", "show", "usb0"]))
            yield there
        finally:  # this process stays in the domain, and would complain of a deleted device for ever
            renaming = "link set usb0 down\nlink set usb0 name former up\n"
            subprocess.run(["ip", "-batch", "-"], input=renaming, text=True, check=True)


def test_a_stock_turtlebot_4_reaches_its_base_and_the_nodes_that_started_before_it(start, monkeypatch) -> None:
    monkeypatch.setenv("CYCLONEDDS_URI", '<General><Interfaces><NetworkInterface name="wlan0"/></Interfaces></General>')
    start(STAND_INS, "turtlebot3", "--ros-args", "-r", "odom:=/early", "-r", "cmd_vel:=/unused")
    seen_by_ros("/early", "nav_msgs/Odometry")
    with create_3() as there, contextlib.closing(Ros2Driver("robot2")) as robot:
        start(STAND_INS, "turtlebot3", within=there)
        drives(robot)
        wait_for(Ros2Node().subscription("/early", "nav_msgs/Odometry").take)


def test_the_driver_is_a_node_whose_types_have_the_hashes_of_ros(start: Callable[..., Any]) -> None:
    with contextlib.closing(Ros2Driver("robot2")):
        (seen,) = seen_by_ros("/robot2/cmd_vel", "geometry_msgs/TwistStamped").values()
    assert (seen["node"], seen["has_same_hash"]) == ("sightline_robot2", True)
    assert "/robot2/odom" in seen["subscribes"]
