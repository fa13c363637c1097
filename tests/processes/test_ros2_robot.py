"""A robot that speaks ROS 2, on loopback: the example in a process of its own, and one that the test plays."""

from __future__ import annotations

import contextlib
import math
import os
import subprocess
import sys
import time
from collections.abc import Callable
from itertools import pairwise
from typing import Any

import pytest

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

from cyclonedds.domain import DomainParticipant
from cyclonedds.qos import Policy, Qos
from cyclonedds.sub import DataReader
from cyclonedds.topic import Topic

from agents.driver import Pose
from agents.hardware.path_follower import distance_off
from agents.ros2.messages import message, message_type
from agents.ros2.node import NoRosDomain, Ros2Node
from agents.ros2.node_entry import entry_type
from agents.ros2.options import LAST_DOMAIN
from agents.ros2.ros2_driver import Ros2Driver
from tests.places import ROOT

pytestmark = pytest.mark.processes

EXAMPLE = ROOT / "examples" / "ros2_robot.py"

LASER = "sensor_msgs/LaserScan"

DOMAIN = 20 + os.getpid() % 80
"""Another for each process of the tests."""


@pytest.fixture(autouse=True)
def _own_domain(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ROS_DOMAIN_ID", str(DOMAIN))
    monkeypatch.delenv("CYCLONEDDS_URI", raising=False)


def wait_for(condition: Callable[[], Any]) -> Any:
    deadline_s = time.monotonic() + 45.0
    while not (met := condition()):
        assert time.monotonic() < deadline_s
        time.sleep(0.02)
    return met


def pose(robot: Ros2Driver) -> Pose | None:
    try:
        return robot.pose()
    except LookupError:
        return None


def test_a_robot_drives_released_ways_and_stands_at_their_ends() -> None:
    robot = Ros2Driver("robot2", acceleration_m_s2=3.0, turning_rad_s=3.0)
    with pytest.raises(LookupError, match="nothing arrives on /robot2/odom"):
        robot.pose()
    body = subprocess.Popen([sys.executable, EXAMPLE, "robot2", "--at", "3,4"])
    try:
        assert wait_for(lambda: pose(robot)) == Pose(3.0, 4.0, 0.0)
        way = [(3.0, 4.0), (3.3, 4.0), (3.5, 4.1)]
        places = [(3.0, 4.0)]
        while math.dist(places[-1], way[-1]) > 0.03:
            robot.drive(way[1:], 1.0, 20.0)
            time.sleep(0.05)
            here = wait_for(lambda: pose(robot))
            places.append((here.x_m, here.y_m))
        assert max(min(distance_off(a, b, place) for a, b in pairwise(way)) for place in places) < 0.1

        robot.drive([(9.0, 7.8)], 1.0, 0.2)  # nobody renews it
        wait_for(lambda: (now := pose(robot)) and math.dist((now.x_m, now.y_m), way[-1]) > 0.05)
        time.sleep(0.3)
        stands = wait_for(lambda: pose(robot))
        time.sleep(0.1)
        assert wait_for(lambda: pose(robot)) == stands
    finally:
        body.kill()
        body.wait()
        robot.close()


def test_stamped_commands_go_by_odometry_and_localisation() -> None:
    node = Ros2Node()
    odometry = node.publisher("/robot3/odom", "nav_msgs/Odometry")
    localisation = node.publisher("/amcl_pose", "geometry_msgs/PoseWithCovarianceStamped")
    commands = node.subscription("/robot3/cmd_vel", "geometry_msgs/TwistStamped")
    robot = Ros2Driver("robot3", localisation="/amcl_pose", command="twist_stamped")
    upright = {"w": 1.0}

    def is_localised() -> Pose | None:
        began = {"pose": {"position": {"x": 1.0}, "orientation": upright}}
        odometry.write(message("nav_msgs/Odometry", header={"frame_id": "odom"}, pose=began))
        there = {"pose": {"position": {"x": 5.0, "y": 6.0}, "orientation": upright}}
        kind = "geometry_msgs/PoseWithCovarianceStamped"
        localisation.write(message(kind, header={"frame_id": "map"}, pose=there))
        return pose(robot)

    def is_localised_again() -> Pose | None:
        with contextlib.suppress(ValueError):
            return is_localised()
        return None

    def speed_m_s() -> float | None:
        odometry.write(message("nav_msgs/Odometry", pose={"pose": {"position": {"x": 1.0}, "orientation": upright}}))
        said = commands.take()
        return None if said is None else said.twist.linear.x

    try:
        assert wait_for(is_localised) == Pose(5.0, 6.0, 0.0)
        robot.drive([(7.0, 6.0)], 0.5, 60.0)
        assert wait_for(speed_m_s) == pytest.approx(0.5)
        robot.stop()
        wait_for(lambda: speed_m_s() == 0.0)
        robot.drive([(7.0, 6.0)], 0.5, 60.0)
        wait_for(speed_m_s)
        # It does not drive blindly:
        wait_for(lambda: (said := commands.take()) is not None and said.twist.linear.x == 0.0)
        odometry.write(message("nav_msgs/Odometry", pose={"pose": {"position": {"x": math.nan}}}))
        with pytest.raises(ValueError, match="a pose is not finite"):
            wait_for(lambda: pose(robot))
        assert wait_for(is_localised_again) == Pose(5.0, 6.0, 0.0)
    finally:
        robot.close()


def test_scans_arrive_in_the_frame_of_the_map() -> None:
    robot = Ros2Driver("robot7", scan="scan", scanner_at=[0.25, 0, 0])
    node = Ros2Node()
    poses = node.publisher("/robot7/odom", "nav_msgs/Odometry")
    scans = node.publisher("/robot7/scan", LASER)
    place = {"pose": {"position": {"x": 3.0, "y": 4.0}, "orientation": {"w": 1.0}}}
    try:
        wait_for(
            lambda: poses.write(message("nav_msgs/Odometry", header={"frame_id": "map"}, pose=place)) or pose(robot)
        )
        scan = wait_for(lambda: scans.write(message(LASER, range_max=8.0, ranges=[1.5, 2.0])) or robot.laser_scan())
    finally:
        robot.close()
    assert (scan.pose, scan.ranges_m) == (Pose(3.25, 4.0, 0.0), [1.5, 2.0])


def test_what_cannot_be_is_refused_with_a_remedy() -> None:
    with pytest.raises(ValueError, match="command = 'joy' is not one of twist, twist_stamped"):
        Ros2Driver("robot2", command="joy")
    with pytest.raises(ValueError, match="neither odometry nor localisation has a topic"):
        Ros2Driver("robot2", odometry="", tf="")
    with pytest.raises(NoRosDomain, match=r"cannot be joined at 192\.0\.2\.1; give the address of an interface"):
        Ros2Node(domain=LAST_DOMAIN, interface="192.0.2.1")  # no other test has joined that domain
    Ros2Node()
    with pytest.raises(NoRosDomain, match=r"at 127\.0\.0\.2, because this process has joined it at 127\.0\.0\.1; give"):
        Ros2Node(interface="127.0.0.2")


@pytest.mark.long
def test_the_type_of_commands_follows_the_base_that_is_there() -> None:
    with contextlib.closing(Ros2Driver("robot4")) as robot:
        node = Ros2Node()
        for kind in ("geometry_msgs/TwistStamped", "geometry_msgs/Twist"):
            wait_for(lambda: not node.subscribed_types("/robot4/cmd_vel"))
            assert wait_for(robot.blocked).startswith("no node subscribes to /robot4/cmd_vel; ")
            commands = node.subscription("/robot4/cmd_vel", kind)
            assert isinstance(wait_for(commands.take), message_type(kind))
            assert not robot.blocked()
            del commands


def test_a_latched_message_reaches_a_later_subscription() -> None:
    publisher = Ros2Node().publisher("/latched", "std_msgs/Float64", latched=True)
    publisher.write(message("std_msgs/Float64", data=1.5))
    assert wait_for(Ros2Node().subscription("/latched", "std_msgs/Float64", latched=True).take).data == 1.5


@pytest.mark.long
def test_commands_pass_a_collision_monitor_and_give_way_to_a_joystick() -> None:
    node = Ros2Node()
    twist = "geometry_msgs/Twist"
    base = node.subscription("/robot5/cmd_vel", twist)
    monitor = node.subscription("/robot5/cmd_vel_smoothed", twist)
    odometry = node.publisher("/robot5/odom", "nav_msgs/Odometry")
    joystick = node.publisher("/robot5/cmd_vel", twist)

    def is_commanded(receiver: Any) -> bool:
        odometry.write(
            message("nav_msgs/Odometry", header={"frame_id": "map"}, pose={"pose": {"orientation": {"w": 1}}})
        )
        robot.set_velocity(0.2, 0.0, 1.0)
        return (said := receiver.take()) is not None and said.linear.x == 0.2

    with contextlib.closing(Ros2Driver("robot5")) as robot:
        wait_for(lambda: is_commanded(monitor))
        base.take()
        assert not any(is_commanded(base) for _ in range(20))
        assert "another node" not in robot.caveat()
        wait_for(lambda: joystick.write(message(twist, linear={"x": -0.1})) or "another node" in robot.caveat())
        wait_for(lambda: is_commanded(monitor) and "another node" not in robot.caveat())


def test_a_stated_interface_goes_before_an_inherited_configuration(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CYCLONEDDS_URI", '<General><Interfaces><NetworkInterface name="none7"/></Interfaces></General>')
    with pytest.raises(NoRosDomain, match="cannot be joined by CYCLONEDDS_URI; check that configuration"):
        Ros2Node(LAST_DOMAIN - 2)
    assert Ros2Node(LAST_DOMAIN - 2, "127.0.0.1").endpoints() == []


def test_a_node_of_humble_gets_the_graph_in_its_own_form() -> None:
    """Humble's subscriptions have no type hash. Its ids have 24 bytes."""
    node = Ros2Node(name="sightline_robot8")
    participant = DomainParticipant(DOMAIN)
    kept = Qos(Policy.Reliability.Reliable(0), Policy.Durability.TransientLocal, Policy.History.KeepAll)
    humble = DataReader(participant, Topic(participant, "ros_discovery_info", message_type(entry_type(24))), kept)
    publisher = node.publisher("/listed", "std_msgs/Float64")

    def own_entries() -> list[Any]:
        publisher.write(message("std_msgs/Float64"))
        nodes = [one for said in humble.take(9) for one in getattr(said, "node_entities_info_seq", ())]
        return [one for one in nodes if one.node_name == "sightline_robot8"]

    assert [len(gid.data) for gid in wait_for(own_entries)[-1].writer_gid_seq] == [24]
