"""A robot in Gazebo: a cylinder or a box on wheels and skids, with the size, limits and lidar of its scenario."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Final
from xml.etree.ElementTree import Element

import numpy as np

from agents.core.scanner_limits import BUILT_IN_SCANNER, ScannerLimits
from agents.mission import Mission, RobotBuild
from agents.simulated.bodies.hull import Hull
from agents.simulated.bodies.scanner import NOISE_M, RAYS
from launcher.simulate.gazebo import sdf
from launcher.simulate.gazebo.sdf import LIDAR_HEIGHT_M, Colour, Value, element, pose

WHEEL_M = 0.036
SKID_M = 0.02
"""The radii of a wheel and of a skid."""

HULL_M: Final = 0.28
"""The hull's height. Other robots' lidars see the hull. The robot's own lidar does not, because Gazebo draws no surface
from inside."""

ODOMETRY_HZ: Final = 25
HULL = (0.1, 0.4, 0.8)
AGENT_HULL = (0.95, 0.45, 0.1)
DARK = (0.1, 0.1, 0.1)


def wheeled_builds(mission: Mission) -> dict[str, RobotBuild]:
    """Return the build of each model on wheels, by name.

    These models are the team's robots, and each agent that is a real robot in the scenario.
    """
    agents = {
        name: RobotBuild(robot_radius_m=one.radius_m, robot_speed_m_s=one.speed_m_s, scanner=True)
        for name, one in mission.person_traits.items()
        if one.is_robot and not one.simulated
    }
    return {robot.name: mission.build_of(robot.name) for robot in mission.robots} | agents


def robot_model(mission: Mission, name: str, build: RobotBuild) -> Element:
    """The model at its start. Its topics are ``cmd_vel``, ``odom``, ``tf``, ``scan`` and ``contacts`` in ``/NAME``."""
    limits = build.wheel_limits
    heading_deg = mission.drivers[name].options.get("start_heading_deg", 0.0)
    axle_m = limits.axle_m or 1.3 * Hull(build.robot_radius_m, build.footprint).inner_m

    drive = sdf.system(
        "diff-drive",
        topic=f"/{name}/cmd_vel",
        left_joint="left",
        right_joint="right",
        wheel_separation=axle_m,
        wheel_radius=WHEEL_M,
        min_linear_velocity=-build.robot_speed_m_s if build.reverses else 0.0,
        max_linear_velocity=build.robot_speed_m_s,
        min_angular_velocity=-limits.turning_rad_s,
        max_angular_velocity=limits.turning_rad_s,
        min_linear_acceleration=-limits.deceleration_m_s2,  # Gazebo's limits are signed, so they swap in reverse
        max_linear_acceleration=limits.gain_m_s2,
        min_angular_acceleration=-limits.turn_gain_rad_s2,
        max_angular_acceleration=limits.turn_gain_rad_s2,
    )

    true_pose = sdf.system(
        "odometry-publisher",
        odom_topic=f"/{name}/odom",
        tf_topic=f"/{name}/tf",
        odom_frame="map",
        robot_base_frame=f"{name}/base_link",
        odom_publish_frequency=ODOMETRY_HZ,
    )

    start = pose(*mission.entry(name).start, yaw=math.radians(heading_deg))
    body = element("link", "base_link", *_body(name, build, AGENT_HULL if name in mission.person_traits else HULL))
    return element("model", name, body, *_wheels(axle_m), drive, true_pose, pose=start)


def _body(name: str, build: RobotBuild, colour: Colour) -> Iterator[Element]:
    radius_m = build.robot_radius_m
    middle = pose(z=SKID_M + 0.5 * HULL_M)
    hull = sdf.cylinder(radius_m, HULL_M)
    front_m = radius_m
    rear_m = -radius_m
    if build.footprint:
        rear_m, right_m = np.min(build.footprint, axis=0)
        front_m, left_m = np.max(build.footprint, axis=0)
        middle = pose(0.5 * (front_m + rear_m), 0.5 * (left_m + right_m), middle[2])
        hull = {"box": {"size": (front_m - rear_m, left_m - right_m, HULL_M)}}

    yield sdf.inertial(3.0, radius_m**2)
    yield sdf.collision("hull", middle, hull)
    yield sdf.visual("hull", middle, hull, colour)
    yield sdf.visual("front", pose(0.6 * front_m, z=SKID_M + HULL_M), sdf.cylinder(0.25 * front_m, 0.02), DARK)
    for skid, ahead_m in ("front_skid", 0.75 * front_m), ("rear_skid", 0.75 * rear_m):
        # The skids hang a little above the floor, so that the wheels carry the weight.
        yield sdf.collision(skid, pose(ahead_m, z=SKID_M + 1e-4), {"sphere": {"radius": SKID_M}}, friction=0.0)
    yield element("sensor", "contacts", kind="contact", contact={"collision": "hull", "topic": f"/{name}/contacts"})
    if build.scanner:
        yield _lidar(name, build.scanner_limits or BUILT_IN_SCANNER)


def _lidar(name: str, scanner: ScannerLimits) -> Element:
    rays = round(RAYS * scanner.field_deg / 360.0)
    half_rad = math.pi * (rays - 1) / RAYS
    return element(
        "sensor",
        "lidar",
        kind="gpu_lidar",
        pose=pose(z=LIDAR_HEIGHT_M),
        topic=f"/{name}/scan",
        gz_frame_id=f"{name}/base_link",
        update_rate=scanner.rate_hz,
        lidar={
            "scan": {"horizontal": {"samples": rays, "min_angle": -half_rad, "max_angle": half_rad}},
            "range": {"min": 0.1, "max": scanner.reach_m},
            "noise": {"type": "gaussian", "stddev": NOISE_M},
        },
    )


def _wheels(axle_m: float) -> Iterator[Element]:
    ball: Value = {"sphere": {"radius": WHEEL_M}}  # a ball touches the floor in one point, so turns are exact
    for side, left_m in ("left", 0.5 * axle_m), ("right", -0.5 * axle_m):
        parts = sdf.inertial(0.2, 1e-4), sdf.collision("tyre", pose(), ball, sdf.FIXED)
        yield element("link", f"{side}_wheel", *parts, pose=pose(y=left_m, z=WHEEL_M))
        axis: Value = {"xyz": (0, 1, 0)}
        yield element("joint", side, kind="revolute", parent="base_link", child=f"{side}_wheel", axis=axis)
