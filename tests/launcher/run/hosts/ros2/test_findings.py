"""Each fault of a robot is named with its remedy, and a sound robot has none. The surveys are written by hand."""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Any

import pytest
import shapely

from agents.driver import Pose, Scan
from agents.ros2.graph import Endpoint
from agents.ros2.messages import message
from agents.ros2.options import Ros2Options
from launcher.run.hosts.ros2.findings import judge
from launcher.run.hosts.ros2.survey import RobotSetup, RobotSurvey, Traffic
from tests.launcher.describe.starter.floors import floor_of, offices
from tests.launcher.run.hosts.ros2.stock_robot import RAYS, grid_of, ranges_from

pytest.importorskip("cyclonedds", reason="cyclonedds is not installed")

FLOOR = offices(0.8, rooms=1)
HERE = Pose(1.5, -1.0, 0.0, 0.18)
ODOMETRY = "nav_msgs/Odometry"
STAMPED = "geometry_msgs/TwistStamped"
STOCK = {
    one.topic: one
    for one in (
        Endpoint("/odom", ODOMETRY, True),
        Endpoint("/scan", "sensor_msgs/LaserScan", True, reliable=False),
        Endpoint("/tf_static", "tf2_msgs/TFMessage", True, latched=True),
        Endpoint("/cmd_vel", STAMPED, False),
    )
}
SEEN = Scan(HERE, 0.0, math.tau / RAYS, ranges_from(FLOOR, 1.5 - 1j, 0.0))
HEARD = {
    "/odom": Traffic(rate_hz=20, last=1),
    "/scan": Traffic(rate_hz=5, last=1),
    "/map": Traffic(last=grid_of(FLOOR)),
}


def findings(
    options: dict[str, Any] | None = None,
    scenario: dict[str, Any] | None = None,
    without: str = "",
    more: tuple[Endpoint, ...] = (),
    heard: dict[str, Traffic] | None = None,
    **survey: Any,
) -> list[str]:
    """All lines that are not good, for a stock robot with these differences."""
    given = Ros2Options("robot1", **{"namespace": "", "scan": "scan"} | (options or {}))
    sizes = {"radius_m": 0.105, "margin_m": 0.2, "door_width_m": 0.48, "pose_error_m": 0.3}
    setup = RobotSetup(options=given, start=(1.5, -1.0), **sizes, floor=FLOOR, scanner=True)
    endpoints = [*(one for topic, one in STOCK.items() if topic != without), *more]
    sound = RobotSurvey(
        domain=0, endpoints=endpoints, heard=HEARD | (heard or {}), pose=HERE, scan=SEEN, grid_topic="/map"
    )
    found = judge(
        replace(setup, **scenario or {}),
        replace(sound, **{"pose_topic": "/tf", "covariance_topic": "/amcl_pose", "clock_ahead_s": 0.1} | survey),
    )
    return [f"{one.grade} {one.text}: {one.remedy}" for one in found if one.grade != "good"]


def test_a_stock_robot_has_no_fault() -> None:
    assert findings() == findings(pose=AMCL) == []


def test_a_floor_that_is_too_bare_for_the_scanner_is_named() -> None:
    hall = floor_of(FLOOR.polygon | shapely.box(6, -2, 46, 0))
    lines = findings(pose=AMCL, scenario={"floor": hall}, heard={"/map": Traffic(last=grid_of(hall))})
    assert len(lines) == 1
    assert "no corner within 20 m of [26, " in lines[0]
    assert "raise pose_error_m to 1 or more" in lines[0]  # 0.07 m, and 3 % of the 28 m in which no corner is near


def test_a_wrong_pose_is_found_although_the_localiser_is_sure() -> None:
    pose = replace(AMCL, x_m=2.5, error_m=0.1)
    line, *_ = findings(pose=pose, scan=replace(SEEN, pose=pose), scenario={"start": (2.5, -1.0)})
    assert line.startswith("wrong would be lost, because its scans fit the map 1.0 m from its pose")


ROUTER = {"zenoh_router": "tcp/127.0.0.1:7447"}
CLOCK = Endpoint("/clock", "rosgraph_msgs/Clock", True)
NAV2 = Endpoint("/cmd_vel", STAMPED, True, node="/collision_monitor")
RANGE = Endpoint("/uwb", "sensor_msgs/Range", True)
AMCL = replace(HERE, error_m=1.2, odometry=(0.0, 0.0, 0.0))
VOLATILE_AMCL = Endpoint("/amcl_pose", "geometry_msgs/PoseWithCovarianceStamped", True)
FAULTS: list[tuple[dict[str, Any], str]] = [
    ({"endpoints": ()}, "wrong no node publishes in ROS domain 0 on 127.0.0.1: ... ROS_DOMAIN_ID ... set interface"),
    ({"endpoints": (), "interface": "127.0.0.2"}, "wrong ... multicast"),
    ({"endpoints": (), "interface": "CYCLONEDDS_URI"}, "wrong no node publishes in ROS domain 0 by CYCLONEDDS_URI"),
    ({"caveat": "the simulator is slow; speed it up"}, "wrong the simulator is slow: speed it up"),
    ({"endpoints": (), "options": ROUTER}, "wrong ... rmw_zenoh_cpp"),
    ({"endpoints": (), "options": ROUTER, "other_domains": {30}}, "wrong ... set the option domain to 30"),
    ({"options": {"namespace": None}}, 'wrong no node publishes /robot1/odom, but there is /odom ... namespace = ""'),
    ({"endpoints": [Endpoint("/j100_0001/odom", ODOMETRY, True)]}, 'wrong ... namespace = "/j100_0001"'),
    ({"scenario": {"teammates": [Ros2Options("robot2", namespace="")]}}, "wrong shares /cmd_vel with robot2"),
    (
        {"without": "/odom", "more": (Endpoint("/wheel/odom", ODOMETRY, True),), "heard": {"/odom": Traffic()}},
        "wrong no node publishes /odom ... set the option odometry to /wheel/odom",
    ),
    (
        {
            "without": "/scan",
            "more": (Endpoint("/scan", "sensor_msgs/PointCloud2", True),),
            "heard": {"/scan": Traffic()},
        },
        "wrong /scan has the type sensor_msgs/PointCloud2, not sensor_msgs/LaserScan",
    ),
    ({"heard": {"/odom": Traffic()}}, "wrong /odom has a publisher, but no message arrives"),
    ({"heard": {"/odom": Traffic(rate_hz=2.0, last=1)}}, "wrong /odom arrives at 2.0 Hz"),
    ({"heard": {"/odom": Traffic(rate_hz=20, last=1, stamps_advance=False)}}, "wrong the stamps on /odom stand still"),
    ({"options": {"scan": ""}}, "wrong has scanner = true ... set the option scan to /scan"),
    (
        {"options": {"cloud": "dots", "scan": "low_scan"}},
        "wrong no node publishes /low_scan ... make it from /dots",
    ),
    (
        {"heard": {"/scan": Traffic(rate_hz=5, last=message("sensor_msgs/LaserScan", range_max=math.inf))}},
        "wrong the scans on /scan have an infinite range_max ... set range_max",
    ),
    ({"options": {"battery": "battery_state"}}, 'wrong no node publishes /battery_state ... battery = ""'),
    ({"scenario": {"must_range": True}, "more": (RANGE,)}, "wrong gives no ranges ... set the option ranges to /uwb"),
    (
        {"options": {"ranges": "uwb"}, "more": (RANGE,), "heard": {"/uwb": Traffic(last=1)}},
        "note ... no new range to agent",
    ),
    ({"options": {"hazards": "hazard_detection"}}, "note no node publishes /hazard_detection ... republisher.yaml"),
    ({"options": {"needs_watchdog": True}}, "wrong would not drive, because no watchdog guards ... ros2_watchdog.py"),
    ({"without": "/cmd_vel"}, "wrong no node subscribes to /cmd_vel: start the robot's base"),
    ({"options": {"command_topic": "cmd"}}, "wrong ... set the option command_topic to /cmd_vel"),
    ({"options": {"command": "twist"}}, "wrong /cmd_vel is subscribed as geometry_msgs/TwistStamped, not ... remove"),
    ({"options": {"command": "path"}}, "wrong no node subscribes to /way ... ros2_follow_path.py"),
    ({"without": "/cmd_vel", "more": (STOCK["/cmd_vel"]._replace(latched=True),)}, "wrong ... transient-local"),
    ({"more": (NAV2,)}, "note /collision_monitor can also publish on /cmd_vel"),
    ({"more": (NAV2,), "heard": {"/cmd_vel": Traffic(last=1)}}, "note gets zero velocities"),
    ({"more": (NAV2,), "commanded": True}, "wrong is being driven on /cmd_vel, which /collision_monitor publishes"),
    ({"more": (STOCK["/tf_static"]._replace(latched=False),)}, "wrong /tf_static is volatile"),
    ({"more": (STOCK["/tf_static"]._replace(reliable=False),)}, "wrong /tf_static is best effort"),
    ({"more": (VOLATILE_AMCL,), "covariance_topic": ""}, "wrong /amcl_pose is volatile"),
    ({"clock_ahead_s": -1.7e9, "more": (CLOCK,)}, "wrong ... use_sim_time = true"),
    ({"clock_ahead_s": 3600.0}, "note its stamps are 3600.0 s ahead of this machine's clock"),
    ({"pose": replace(HERE, error_m=1.5)}, "wrong ... 1.50 m by /amcl_pose, above pose_error_m = 0.3 ... be lost"),
    ({"pose": replace(AMCL, error_m=5.0)}, "wrong would be lost, because its localiser is unsure by 5.0 m"),
    ({"pose": AMCL, "scan": None}, "wrong ... 1.20 m ... TURN ... no scan has arrived, so only that covariance counts"),
    (
        {"pose": replace(AMCL, error_m=0.2), "scan": None},
        "note ... within ... AMCL's grows to 2 m while a robot drives",
    ),
    ({"pose": replace(HERE, error_m=0.0)}, "note reports no covariance"),
    ({"pose": replace(HERE, x_m=4.5), "scan": None}, "wrong is 3.00 m from its start ... write [4.50, -1.00]"),
    ({"pose": replace(HERE, y_m=0.1), "scan": None}, "wrong [1.50, 0.10] is inside a wall"),
    ({"scan": replace(SEEN, ranges_m=[0.5] * len(SEEN.ranges_m))}, "note only ... give its localiser the right pose"),
    ({"scan": replace(SEEN, ranges_m=[0.08, 0.08, *SEEN.ranges_m[2:]])}, "wrong 2 rays ... laser_filters"),
    ({"heard": {"/map": Traffic()}}, "note no latched map has arrived on /map"),
    ({"heard": {"/map": Traffic(last=grid_of(FLOOR, yaw_rad=0.3))}}, "wrong ... a yaw of 0.300 rad"),
    ({"heard": {"/map": Traffic(last=grid_of(FLOOR, shift=2 - 1j))}}, "wrong ... shifted by [2.00, -1.00] m"),
    (
        {"heard": {"/map": Traffic(last=grid_of(floor_of(shapely.box(0, -2, 9, 3))))}},
        "wrong /map has ... % of the scenario's walls",
    ),
    ({"heard": {"/map": Traffic(last=message("nav_msgs/OccupancyGrid"))}}, "wrong the map on /map has no free cell"),
]


@pytest.mark.parametrize(("fault", "said"), FAULTS, ids=[said[:50] for _, said in FAULTS])
def test_a_fault_gives_one_finding(fault: dict[str, Any], said: str) -> None:
    (line,) = findings(**fault)
    assert all(part in line for part in said.split(" ... ")), line
