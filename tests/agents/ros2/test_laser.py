"""Scans of a robot that turns on the spot, against the closed form."""

import math

import numpy as np
import pytest
import shapely

from agents.hardware.checked_scans import checked_scan
from agents.ros2.body_place import BodyPlace
from agents.ros2.laser import TIMINGS, LaserReader
from agents.ros2.messages import message
from agents.ros2.options import Ros2Options
from tests.agents.ros2.virtual_turtlebot import VirtualTurtleBot, virtual_time
from tests.launcher.describe.starter.floors import offices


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


def scan_of(said, place, mount, **named):
    return LaserReader("/scan").read(said, place, place.frame, mount, **named)


def laser(time_s, *ranges_m, **fields):
    limits = {"angle_min": -1.0, "angle_increment": 0.5, "range_min": 0.1, "range_max": 3.5}
    return message("sensor_msgs/LaserScan", header=header(time_s), ranges=list(ranges_m), **limits, **fields)


@pytest.mark.parametrize("after_s", [0.0, 0.02, 0.06, 0.08, 0.18])
def test_a_scan_is_taken_where_the_scanner_was_at_its_stamp(after_s):
    pose = scan_of(laser(100 + after_s, 1.0), turning(), (0.2, 0.0, 0.5)).pose
    heading = 3.0 + 2.0 * after_s
    assert (pose.x_m, pose.y_m) == pytest.approx((3.0 + 0.2 * math.cos(heading), 4.0 + 0.2 * math.sin(heading)))
    assert math.remainder(pose.heading_rad - heading - 0.5, math.tau) == pytest.approx(0.0, abs=1e-6)


def test_an_infinite_range_max_states_no_reach():
    said = message("sensor_msgs/LaserScan", header=header(100), ranges=[2.0, math.inf], range_max=math.inf)
    scan = scan_of(said, turning(), (0, 0, 0))
    assert (scan.reach_m, scan.ranges_m) == (None, [2.0, math.inf])


def test_what_is_too_near_is_a_hit_and_failures_differ_from_free_space():
    scan = scan_of(laser(100, 2.0, -math.inf, math.nan, 0.0, 0.05, 4.5, math.inf), turning(), (0, 0, 0))
    assert (scan.first_rad, scan.step_rad) == (-1.0, 0.5)
    assert scan.ranges_m == pytest.approx([2.0, 0.1, *3 * [math.nan], *2 * [math.inf]], nan_ok=True)


@pytest.mark.parametrize("sense", [1.0, -1.0])
def test_each_ray_has_the_heading_of_its_own_moment(sense):
    said = laser(100.02, *[1.0] * 7, time_increment=0.02)
    scan = checked_scan(scan_of(said, turning(), (0, 0, 0), is_upside_down=sense < 0.0), (3.0, 4.0))
    rays = np.arange(7)
    directions_rad = 3.0 + 2.0 * (0.02 + 0.02 * rays) + sense * (-1.0 + 0.5 * rays)
    assert scan.hits @ [1.0, 1.0j] == pytest.approx((3 + 4j + np.exp(1j * directions_rad))[:: int(sense)], abs=1e-6)


@pytest.mark.parametrize("timing", TIMINGS)
def test_the_timing_of_a_lidar_is_learned_in_its_first_turn(timing):
    with virtual_time():
        driver = VirtualTurtleBot("robot1", offices(0.9, rooms=1))
        driver.begin(1.5, -1.0)
        driver.robot.lidar.TIMING = timing
        driver.robot.amcl.ERROR_M = driver.robot.amcl.ERROR_RAD = driver.robot.amcl.off = driver.robot.base.SLIP = 0.0
        off_m = []
        for step in range(16):
            driver.advance(0.1 * step)
            driver.set_velocity(0.0, 2.5 * (step > 7), 0.2)
            if step > 1 and (scan := driver.laser_scan()):
                hits = shapely.points(checked_scan(scan, (1.5, -1.0)).hits)
                off_m.append(np.percentile(shapely.distance(driver.floor.polygon.boundary, hits), 90))
    assert driver._scans._laser.timing == timing
    assert max(off_m[-2:]) < 0.04, "the noise of a range is 0.015 m"


def test_scans_by_another_clock_are_refused():
    with pytest.raises(ValueError, match="scans on /scan; give both the same clock"):
        scan_of(laser(3700, 1.0), turning(), (0, 0, 0))


@pytest.mark.parametrize("mount", [0.1, [0.1, 0.0], ["a", 0, 0], [0, 0, math.nan]])
def test_a_place_of_the_scanner_that_cannot_be_is_refused(mount):
    with pytest.raises(ValueError, match="metres ahead"):
        Ros2Options("robot1", scanner_at=mount)


@pytest.mark.parametrize("ranges_m", [[], [math.nan] * 99, [1.0] * 99])
@pytest.mark.parametrize("increment_s", [math.nan, -1e-3, 555.0, math.inf])
def test_odd_messages_raise_nothing(ranges_m, increment_s):
    scan = scan_of(laser(100.1, *ranges_m, time_increment=increment_s), turning(), (0, 0, 0))
    assert (scan.pose.x_m, scan.pose.y_m, len(scan.ranges_m)) == pytest.approx((3.0, 4.0, len(ranges_m)))


@pytest.mark.parametrize(("stamp_s", "silent_s", "age_s"), [(100.0, 0.0, 0.15), (100.0, 0.3, 0.45), (100.2, 0.0, 0.1)])
def test_a_scan_is_dated_by_the_newest_pose_and_is_no_younger_than_its_sweep(stamp_s, silent_s, age_s):
    scan = scan_of(laser(stamp_s, 1.0, 1.0, time_increment=0.1), turning(), (0, 0, 0), silent_s=silent_s)
    assert checked_scan(scan, (3.0, 4.0)).age_s == pytest.approx(age_s)


def test_a_scan_that_waited_for_seconds_is_refused():
    place = turning()
    place.take((3.0, 4.0, 0.0), 0.0, 104.0, 0.0)
    assert "is 4.0 s old: check" in checked_scan(scan_of(laser(100, 1.0), place, (0, 0, 0)), (3.0, 4.0))


@pytest.mark.parametrize(("no_echo", "blank"), [("inf", math.inf), ("zero", 0), ("zero", math.nan), ("free", math.inf)])
def test_a_scanner_in_an_empty_hall_is_not_blind(no_echo, blank):
    said = LaserReader("/scan", no_echo).read(laser(100, *[blank] * 9), turning(), (0, 0, 0), (0, 0, 0))
    scan = checked_scan(said, (3.0, 4.0))
    assert np.isposinf(scan.ranges_m).all()
    assert scan.hides_failures == (no_echo != "free")


def test_the_sectors_of_the_body_are_in_the_frame_of_the_robot():
    said = LaserReader("/scan", "zero", [[170, -140]]).read(
        laser(100, *[1.0] * 5), turning(), (0, 0, 0), (0, 0, math.pi)
    )
    scan = checked_scan(said, (3.0, 4.0))
    assert scan.bearings_rad[np.isnan(scan.ranges_m)] == pytest.approx([0.0, 0.5])


@pytest.mark.parametrize("key", ["no_echo", "body_sectors_deg"])
@pytest.mark.parametrize("value", ["nan", 0, [10, 20], [[20, 10]], [[0, math.nan]], [["a", 1]]])
def test_options_for_rays_that_cannot_be_are_refused(key, value):
    with pytest.raises(ValueError, match=f"{key} = .* is invalid"):
        Ros2Options("robot1", **{key: value})


def test_the_limits_come_from_the_message_and_its_greatest_range_is_no_echo():
    scan = checked_scan(scan_of(laser(100, 3.25, 3.5), turning(), (0, 0, 0)), (3.0, 4.0))
    assert scan.ranges_m.tolist() == [3.25, math.inf] and scan.hides_failures
    assert (scan.least_m, scan.reach_m) == pytest.approx((0.1, 3.5))
