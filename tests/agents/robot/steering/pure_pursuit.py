"""A model of Nav2's Regulated Pure Pursuit, which steers the built-in body in place of Sightline's own controller.

It follows ``computeVelocityCommands`` in ``nav2_regulated_pure_pursuit_controller`` (ros-navigation/navigation2), and
has the names and defaults of its parameters. It has no costmap, which would only slow or stop the robot. Only the body
limits its angular acceleration.
"""

from __future__ import annotations

import cmath
import math
from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

import yaml

from agents.hardware.path_control import REST, Wheels
from agents.ros2.commands import SPACING_M
from agents.simulated.bodies.differential import DifferentialDriver
from tests.places import ROOT

SETTINGS = ROOT / "examples" / "nav2_pursuit.yaml"


class PurePursuit(NamedTuple):
    """The controller with its parameters; metres, radians and seconds."""

    xy_goal_tolerance: float
    lookahead_dist: float = 0.6
    use_velocity_scaled_lookahead_dist: bool = False
    lookahead_time: float = 1.5
    min_lookahead_dist: float = 0.3
    max_lookahead_dist: float = 0.9
    regulated_linear_scaling_min_radius: float = 0.9
    regulated_linear_scaling_min_speed: float = 0.25
    rotate_to_heading_min_angle: float = 0.785
    rotate_to_heading_angular_vel: float = 1.8
    approach_velocity_scaling_dist: float = 0.6
    min_approach_linear_velocity: float = 0.05

    @classmethod
    def recommended(cls) -> PurePursuit:
        """With the settings that the manual gives."""
        server = yaml.safe_load(SETTINGS.read_text(encoding="utf-8"))["controller_server"]["ros__parameters"]
        given = server[server["goal_checker_plugins"][0]] | server["FollowPath"]
        return cls(**{name: value for name, value in given.items() if name in cls._fields})

    def decide(self, body: DifferentialDriver, now_s: float) -> Wheels:
        """Takes the place of a body's own decision. A cancelled goal gives a velocity of zero."""
        if not body._way or now_s >= body._until_s:
            body._way = ()
            return REST
        here = complex(*body._known)
        turn = cmath.exp(-1j * body.heading_rad)
        return self.steer([(complex(*point) - here) * turn for point in body._way], body._wheels, body._fastest_m_s)

    def steer(self, path: Sequence[complex], wheels: Wheels, limit_m_s: float) -> Wheels:
        """The command for a path in the robot's own frame, given its odometry and its speed limit."""
        if abs(path[-1]) < self.xy_goal_tolerance:
            return REST
        poses = [path[0]]
        for start, end in pairwise(path):
            count = math.ceil(abs(end - start) / SPACING_M)
            poses += [start + (end - start) * step / count for step in range(1, count + 1)]
        poses = poses[poses.index(min(poses, key=abs)) :]
        carrot = _find_carrot(poses, self._ahead_m(wheels.speed_m_s))
        if abs(angle_rad := cmath.phase(carrot)) > self.rotate_to_heading_min_angle:
            return Wheels(0.0, math.copysign(self.rotate_to_heading_angular_vel, angle_rad))
        curvature = 2.0 * carrot.imag / abs(carrot) ** 2
        speed_m_s = limit_m_s / max(self.regulated_linear_scaling_min_radius * abs(curvature), 1.0)
        speed_m_s = max(speed_m_s, self.regulated_linear_scaling_min_speed)
        if sum(abs(end - start) for start, end in pairwise(poses)) < self.approach_velocity_scaling_dist:
            slowed_m_s = speed_m_s * abs(poses[-1]) / self.approach_velocity_scaling_dist
            speed_m_s = min(speed_m_s, max(slowed_m_s, self.min_approach_linear_velocity))
        speed_m_s = min(speed_m_s, limit_m_s)
        return Wheels(speed_m_s, speed_m_s * curvature)

    def _ahead_m(self, speed_m_s: float) -> float:
        if not self.use_velocity_scaled_lookahead_dist:
            return self.lookahead_dist
        return min(max(abs(speed_m_s) * self.lookahead_time, self.min_lookahead_dist), self.max_lookahead_dist)


def _find_carrot(poses: Sequence[complex], ahead_m: float) -> complex:
    """Where the path first leaves a circle around the robot, or its end."""
    if abs(poses[0]) >= ahead_m:
        return poses[0]
    for inner, outer in pairwise(poses):
        if abs(outer) >= ahead_m:
            unit = (outer - inner) / abs(outer - inner)
            aside_m = (inner / unit).imag
            return complex(math.sqrt(ahead_m**2 - aside_m**2), aside_m) * unit
    return poses[-1]
