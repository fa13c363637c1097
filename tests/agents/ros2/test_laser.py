"""Scans of a robot that turns on the spot, against the closed form."""

import math

import pytest

from agents.ros2.body_place import BodyPlace
from agents.ros2.laser import scan_of
from agents.ros2.messages import message
from agents.ros2.options import Ros2Options


def header(time_s):
    return {"frame_id": "map", "stamp": {"sec": int(time_s), "nanosec": round(time_s % 1 * 1e9)}}


def turning():
    """At (3, 4), at 2 rad/s; its heading passes π at 100.07 s."""
    place = BodyPlace("map", "/odom", "")
    for step in range(4):
        half = 0.5 * (3.0 + 0.1 * step)
        pose = {"position": {"x": 3.0, "y": 4.0}, "orientation": {"z": math.sin(half), "w": math.cos(half)}}
        place.hear_odometry(message("nav_msgs/Odometry", header=header(100 + 0.05 * step), pose={"pose": pose}), 0.0)
    return place


def laser(time_s, *ranges_m):
    limits = {"angle_min": -1.0, "angle_increment": 0.5, "range_min": 0.1, "range_max": 3.5}
    return message("sensor_msgs/LaserScan", header=header(time_s), ranges=list(ranges_m), **limits)


@pytest.mark.parametrize("after_s", [0.0, 0.02, 0.06, 0.08, 0.18])
def test_a_scan_is_taken_where_the_scanner_was_at_its_stamp(after_s):
    pose = scan_of(laser(100 + after_s, 1.0), turning(), (0.2, 0.0, 0.5), "/scan").pose
    heading = 3.0 + 2.0 * after_s
    assert (pose.x_m, pose.y_m) == pytest.approx((3.0 + 0.2 * math.cos(heading), 4.0 + 0.2 * math.sin(heading)))
    assert math.remainder(pose.heading_rad - heading - 0.5, math.tau) == pytest.approx(0.0, abs=1e-6)


def test_what_is_too_near_is_a_hit_and_other_special_ranges_are_none():
    scan = scan_of(laser(100, 2.0, -math.inf, math.nan, 0.0, 4.5, math.inf), turning(), (0, 0, 0), "/scan")
    assert (scan.first_rad, scan.step_rad, scan.ranges_m) == (-1.0, 0.5, [2.0, 0.1, *4 * [math.inf]])


def test_scans_by_another_clock_are_refused():
    with pytest.raises(ValueError, match="scans on /scan; give both the same clock"):
        scan_of(laser(3700, 1.0), turning(), (0, 0, 0), "/scan")


@pytest.mark.parametrize("mount", [0.1, [0.1, 0.0], ["a", 0, 0], [0, 0, math.nan]])
def test_a_place_of_the_scanner_that_cannot_be_is_refused(mount):
    with pytest.raises(ValueError, match="metres ahead"):
        Ros2Options("robot1", scanner_at=mount)
