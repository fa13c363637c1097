"""Odometry and localisation together say where a body truly is."""

from __future__ import annotations

import math
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest

from agents.driver import Pose
from agents.ros2.body_place import DRIFT, BodyPlace


def said(x: float, y: float, heading: float, *, frame: str = "map", stamp_s: float = 0.0, spread: Any = ()) -> Any:
    """What both messages have in common."""
    covariance = [0.0] * 36
    covariance[0], covariance[1], covariance[6], covariance[7] = spread or (0.0,) * 4
    turned = SimpleNamespace(x=0.0, y=0.0, z=math.sin(0.5 * heading), w=math.cos(0.5 * heading))
    pose = SimpleNamespace(position=SimpleNamespace(x=x, y=y, z=0.0), orientation=turned)
    stamp = SimpleNamespace(sec=int(stamp_s), nanosec=int(1e9 * (stamp_s % 1.0)))
    header = SimpleNamespace(frame_id=frame, stamp=stamp)
    return SimpleNamespace(header=header, pose=SimpleNamespace(pose=pose, covariance=covariance))


def test_odometry_in_the_map_is_enough() -> None:
    place = BodyPlace("map", "/odom", "")
    with pytest.raises(LookupError, match="nothing arrives on /odom"):
        place.pose(0.0, 0.5)
    place.hear_odometry(said(1.0, 2.0, -3.0), 10.0)
    pose = place.pose(10.4, 0.5)
    assert (pose.x_m, pose.y_m, pose.error_m) == (1.0, 2.0, 0.0)
    assert pose.heading_rad == pytest.approx(-3.0)
    with pytest.raises(LookupError, match="nothing arrives on /odom"):
        place.pose(10.6, 0.5)
    with pytest.raises(ValueError, match="in the frame 'odom', not 'map': name a topic"):
        place.hear_odometry(said(1.0, 2.0, 0.0, frame="odom"), 11.0)


def test_the_error_is_three_deviations_in_the_worst_direction() -> None:
    place = BodyPlace("map", "", "/amcl_pose")
    place.hear_localisation(said(0.0, 0.0, 0.0, spread=(0.05, 0.03, 0.03, 0.05)), 0.0)  # 0.08 along x = y
    assert place.pose(0.0, 0.5).error_m == pytest.approx(3.0 * math.sqrt(0.08))
    place.hear_localisation(said(0.0, 0.0, 0.0, spread=(-1.0, 0.0, 0.0, -1.0)), 0.0)
    assert math.isnan(place.pose(0.0, 0.5).error_m)


def test_rare_and_late_poses_correct_the_odometry() -> None:
    """The odometry began anywhere, and is exact; poses come every second, 0.2 s late."""
    chance = Random(3)
    began = Pose(4.0, -2.0, 2.0)
    place = BodyPlace("map", "/odom", "/amcl_pose")
    place.hear_odometry(said(0.0, 0.0, 0.0, frame="odom", stamp_s=-1.0), 0.0)
    place.hear_localisation(said(9.0, 9.0, 0.0, stamp_s=-5.0), 0.0)  # the robot may have driven since
    x = 0.0
    y = 0.0
    heading = 0.0
    late = []
    for step in range(200):
        now_s = 0.05 * step
        heading += chance.uniform(-0.3, 0.3)
        x = x + 0.04 * math.cos(heading)
        y = y + 0.04 * math.sin(heading)
        true_x = began.x_m + math.cos(began.heading_rad) * x - math.sin(began.heading_rad) * y
        true_y = began.y_m + math.sin(began.heading_rad) * x + math.cos(began.heading_rad) * y
        place.hear_odometry(said(x, y, heading, frame="odom", stamp_s=now_s), now_s)
        if step % 20 == 0:
            spread = (0.0001, 0.0, 0.0, 0.0001)
            late.append((step + 4, said(true_x, true_y, began.heading_rad + heading, stamp_s=now_s, spread=spread)))
        if late and late[0][0] == step:
            place.hear_localisation(late.pop(0)[1], now_s)
        if step < 5:
            with pytest.raises(LookupError, match="no new pose on /amcl_pose yet"):
                place.pose(now_s, 0.5)
            continue
        pose = place.pose(now_s, 0.5)
        assert math.dist((pose.x_m, pose.y_m), (true_x, true_y)) < 1e-9
        assert math.cos(pose.heading_rad - began.heading_rad - heading) == pytest.approx(1.0)
        assert 0.03 <= pose.error_m <= 0.03 + 0.02 + DRIFT * 0.04 * 25


def test_an_older_pose_counts_only_when_no_newer_one_has_come_for_a_while() -> None:
    place = BodyPlace("map", "/odom", "")
    found_m = []
    for x_m, stamp_s, now_s in ((4.5, 10.0, 0.0), (4.0, 9.0, 0.1), (3.0, 2.0, 0.4)):
        place.hear_odometry(said(x_m, 0.0, 0.0, stamp_s=stamp_s), now_s)
        found_m.append(place.pose(now_s, 0.5).x_m)
    assert found_m == [4.5, 4.5, 3.0]
