"""A simulated ROS 2 robot, for those who have none at hand: it publishes odometry and obeys velocities.

    python examples/ros2_robot.py robot2 --at 3,4
    python examples/ros2_robot.py robot2 --at 3,4 --amcl 0.5    # as with Nav2, after a rough initial pose

The scenario says `driver = "ros2"` for this robot. docs/ros2.md tells more.
"""

import argparse
import cmath
import math
import time
from typing import Any

from agents.ros2.messages import message
from agents.ros2.transport import Node, open_node

PERIOD_S = 0.02
TF, POSE = "tf2_msgs/TFMessage", "geometry_msgs/PoseWithCovarianceStamped"


class Base:
    """Moves as told, and stands when commands stay away. Positions are complex numbers x + iy, in metres."""

    def __init__(self, node: Node, namespace: str, at: complex, timeout_s: float = 0.5, stamped: bool = False) -> None:
        self.at, self.heading_rad, self.now_s = at, 0.0, 0.0
        """Where it truly is in the map, and its clock."""
        self._commands = node.subscription(f"{namespace}/cmd_vel", f"geometry_msgs/Twist{'Stamped' * stamped}")
        self._odometry = node.publisher(f"{namespace}/odom", "nav_msgs/Odometry")
        self._told, self._told_s, self._timeout_s = message("geometry_msgs/Twist"), 0.0, timeout_s

    def move(self, for_s: float) -> None:
        """Let time pass."""
        if (said := self._commands.take()) is not None:
            self._told, self._told_s = getattr(said, "twist", said), self.now_s
        if self.now_s < self._told_s + self._timeout_s:
            self.heading_rad += for_s * self._told.angular.z
            self.at += cmath.rect(for_s * self._told.linear.x, self.heading_rad)
        self.now_s += for_s

    def publish(self, frame: str, at: complex, heading_rad: float, base_frame: str = "") -> None:
        """Publish odometry with this pose."""
        where = {"header": header(self.now_s, frame), "child_frame_id": base_frame}
        self._odometry.write(message("nav_msgs/Odometry", **where, pose={"pose": pose(at, heading_rad)}))


class Amcl:
    """Publishes what a TurtleBot 3 with Nav2's AMCL does, with their QoS and timing. It is no particle filter.

    The odometry begins at zero. Each update takes 30 % off the excess of ``sigma_m`` over ``converged_m``, and the
    estimate is wrong by one standard deviation.
    """

    SCAN_S, UPDATE_M, UPDATE_RAD, POST_DATED_S = 0.2, 0.25, 0.2, 1.0

    def __init__(self, node: Node, namespace: str, base: Base, sigma_m: float, prefix: str = "") -> None:
        self.sigma_m, self.converged_m = sigma_m, 0.05
        self._base, self._start, self._prefix = base, base.at, prefix
        self._tf = node.publisher(f"{namespace}/tf", TF)
        self._poses = node.publisher(f"{namespace}/amcl_pose", POSE, latched=True)
        self._statics = [node.publisher(f"{namespace}/tf_static", TF, latched=True) for _ in range(2)]
        self._statics[0].write(transform(0.0, f"{prefix}base_footprint", f"{prefix}base_link", 0j, 0.0))
        self._statics[1].write(transform(0.0, f"{prefix}base_link", f"{prefix}base_scan", -0.032 + 0j, 0.0))
        self._scanned_s, self._off = -math.inf, 0j
        self._updated: tuple[complex, float] | None = None

    def publish(self) -> None:
        """Publish the odometry; and with each scan, what AMCL makes of it."""
        base, odom, footprint = self._base, f"{self._prefix}odom", f"{self._prefix}base_footprint"
        base.publish(odom, base.at - self._start, base.heading_rad, footprint)
        self._tf.write(transform(base.now_s, odom, footprint, base.at - self._start, base.heading_rad))
        if abs(base.now_s - self._scanned_s) >= self.SCAN_S:
            self._scanned_s = base.now_s
            if self._updated is None:
                self.estimate(self.sigma_m)
            elif (
                abs(base.at - self._updated[0]) > self.UPDATE_M
                or abs(base.heading_rad - self._updated[1]) > self.UPDATE_RAD
            ):
                self.estimate(self.converged_m + 0.7 * (self.sigma_m - self.converged_m))
            self._tf.write(transform(base.now_s + self.POST_DATED_S, "map", odom, self._start + self._off, 0.0))

    def estimate(self, sigma_m: float) -> None:
        """Publish a new pose with this standard deviation, as after an update or an initial pose."""
        base, covariance = self._base, [0.0] * 36
        self.sigma_m, self._off, self._updated = sigma_m, cmath.rect(sigma_m, 1.0), (base.at, base.heading_rad)
        covariance[0] = covariance[7] = sigma_m**2
        covariance[35] = (0.5 * sigma_m) ** 2
        estimate = {"pose": pose(base.at + self._off, base.heading_rad), "covariance": covariance}
        self._poses.write(message(POSE, header=header(base.now_s, "map"), pose=estimate))


def stamp(time_s: float) -> dict[str, int]:
    """A ``builtin_interfaces/Time``."""
    return {"sec": int(time_s), "nanosec": int(time_s % 1.0 * 1e9)}


def header(time_s: float, frame: str) -> dict[str, Any]:
    """A ``std_msgs/Header``."""
    return {"stamp": stamp(time_s), "frame_id": frame}


def pose(at: complex, heading_rad: float) -> dict[str, Any]:
    """A ``geometry_msgs/Pose``."""
    turned = {"z": math.sin(0.5 * heading_rad), "w": math.cos(0.5 * heading_rad)}
    return {"position": {"x": at.real, "y": at.imag}, "orientation": turned}


def transform(time_s: float, parent: str, child: str, at: complex, heading_rad: float) -> Any:
    """A message for ``/tf`` with one transform."""
    moved = dict(zip(("translation", "rotation"), pose(at, heading_rad).values(), strict=True))
    return message(TF, transforms=[{"header": header(time_s, parent), "child_frame_id": child, "transform": moved}])


def main() -> None:
    """Move and publish, fifty times a second."""
    parser = argparse.ArgumentParser(description="Simulates a robot that speaks ROS 2.")
    parser.add_argument("robot", help="its name, such as robot2")
    parser.add_argument("--at", default="0,0", metavar="X,Y", help="where it stands, metres")
    parser.add_argument("--timeout", type=float, default=0.5, metavar="S", help="for commands; inf, as a TurtleBot 3")
    parser.add_argument("--zenoh-router", default="", metavar="ENDPOINT", help="use rmw_zenoh instead of DDS")
    parser.add_argument("--namespace", help="of its topics: by default its name; / for none")
    parser.add_argument("--stamped", action="store_true", help="take TwistStamped instead of Twist")
    parser.add_argument("--amcl", type=float, metavar="SIGMA", help="localise as AMCL, from this deviation in metres")
    parser.add_argument("--clock", type=float, metavar="RATE", help="publish /clock, at this share of real time")
    options = parser.parse_args()
    namespace = f"/{(options.robot if options.namespace is None else options.namespace).strip('/')}".rstrip("/")
    node = open_node(zenoh_router=options.zenoh_router, name=options.robot)
    base = Base(node, namespace, complex(*map(float, options.at.split(","))), options.timeout, options.stamped)
    amcl = None if options.amcl is None else Amcl(node, namespace, base, options.amcl)
    clock = None if options.clock is None else node.publisher("/clock", "rosgraph_msgs/Clock")
    base.now_s, moved_s = time.time() if clock is None else 0.0, time.monotonic()
    while True:
        passed_s = time.monotonic() - moved_s
        moved_s += passed_s
        base.move(passed_s if clock is None else options.clock * passed_s)
        if clock is not None:
            clock.write(message("rosgraph_msgs/Clock", clock=stamp(base.now_s)))
        if amcl is None:
            base.publish("map", base.at, base.heading_rad)
        else:
            amcl.publish()
        time.sleep(PERIOD_S)


if __name__ == "__main__":
    main()
