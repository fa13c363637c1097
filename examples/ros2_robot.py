"""A simulated ROS 2 robot, for those who have none at hand: it publishes odometry and obeys velocities.

    python examples/ros2_robot.py robot2 --at 3,4
    python examples/ros2_robot.py robot2 --at 3,4 --amcl 0.5    # with AMCL's pose, but without a scanner

The scenario says `driver = "ros2"` for this robot. docs/reference/ros2.md tells more. ros2_turtlebot.py is a whole
robot.
"""

import argparse
import cmath
import math
import time
from random import Random
from typing import Any

from agents.ros2.messages import message
from agents.ros2.transport import Node, open_node

PERIOD_S = 0.02
TF = "tf2_msgs/TFMessage"
POSE = "geometry_msgs/PoseWithCovarianceStamped"


class Base:
    """Moves as told, and stands when commands stay away. Positions are complex numbers x + iy, in metres."""

    SLIP = 0.0
    """The share of the distance and of the turning that its odometry counts in excess."""

    def __init__(self, node: Node, namespace: str, at: complex, timeout_s: float = 0.5, stamped: bool = False) -> None:
        self.at = at
        self.heading_rad = 0.0
        self.now_s = 0.0
        """Where it truly is in the map, and its clock."""
        self.odometry = 0j
        self.odometry_rad = 0.0
        self.carried = 0j
        """Where its wheels say that it is, and how far it has been carried."""
        self._commands = node.subscription(f"{namespace}/cmd_vel", f"geometry_msgs/Twist{'Stamped' * stamped}")
        self._odometry = node.publisher(f"{namespace}/odom", "nav_msgs/Odometry")
        self._told = message("geometry_msgs/Twist")
        self._told_s = 0.0
        self.timeout_s = timeout_s

    def move(self, for_s: float) -> None:
        """Let time pass."""
        if (said := self._commands.take()) is not None:
            self._told = getattr(said, "twist", said)
            self._told_s = self.now_s
        obeys = self.now_s < self._told_s + self.timeout_s
        speed_m_s, turning_rad_s = self.drive(obeys * self._told.linear.x, obeys * self._told.angular.z, for_s)
        self.heading_rad += for_s * turning_rad_s
        self.at += cmath.rect(for_s * speed_m_s, self.heading_rad)
        self.odometry_rad += (1.0 + self.SLIP) * for_s * turning_rad_s
        self.odometry += cmath.rect((1.0 + self.SLIP) * for_s * speed_m_s, self.odometry_rad)
        self.now_s += for_s

    def drive(self, speed_m_s: float, turning_rad_s: float, _for_s: float) -> tuple[float, float]:
        """The speed and the turning rate that a command brings about."""
        return speed_m_s, turning_rad_s

    def carry(self, by: complex) -> None:
        """Put it elsewhere, without its wheels turning."""
        self.at = self.at + by
        self.carried = self.carried + by

    def publish(self, frame: str, at: complex, heading_rad: float, base_frame: str = "") -> None:
        """Publish odometry with this pose."""
        where = {"header": header(self.now_s, frame), "child_frame_id": base_frame}
        self._odometry.write(message("nav_msgs/Odometry", **where, pose={"pose": pose(at, heading_rad)}))


class Amcl:
    """Publishes what a TurtleBot with Nav2's AMCL does, with their QoS and timing. It is no particle filter.

    As in a recording of AMCL (MichaelGrupp/evo, nav2_turtlebot.mcap), three of its standard deviations grow to about
    1.1 m while the robot drives, and turning brings them no lower than 0.6 m. Its true error wanders around 0.1 m
    and 0.08 rad.
    It does not notice when the robot is carried away.
    """

    SCAN_S = 0.2
    UPDATE_M = 0.25
    UPDATE_RAD = 0.2
    POST_DATED_S = 1.0
    DRIVING_M = 0.38
    TURNING_M = 0.2
    """The standard deviations that it tends to."""
    ERROR_M = 0.08
    ERROR_RAD = 0.08
    """Those of its true error, on each axis and in the heading."""

    def __init__(self, node: Node, namespace: str, base: Base, sigma_m: float, prefix: str = "") -> None:
        self.sigma_m = sigma_m
        self.off = cmath.rect(min(sigma_m, 0.15), 1.0)
        self.off_rad = 0.0
        """The standard deviation that it reports, and its true error."""
        self._base = base
        self._prefix = prefix
        self._chance = Random(str(base.at))
        self._tf = node.publisher(f"{namespace}/tf", TF)
        self._poses = node.publisher(f"{namespace}/amcl_pose", POSE, latched=True)
        self._statics = [node.publisher(f"{namespace}/tf_static", TF, latched=True) for _ in range(2)]
        self._statics[0].write(transform(0.0, f"{prefix}base_footprint", f"{prefix}base_link", 0j, 0.0))
        self._statics[1].write(transform(0.0, f"{prefix}base_link", f"{prefix}base_scan", -0.032 + 0j, 0.0))
        self._scanned_s = -math.inf
        self._correction = (0j, 0.0)
        self._updated: tuple[complex, float] | None = None

    def publish(self) -> None:
        """Publish the odometry; and with each scan, what AMCL makes of it."""
        base = self._base
        odom = f"{self._prefix}odom"
        footprint = f"{self._prefix}base_footprint"
        base.publish(odom, base.odometry, base.odometry_rad, footprint)
        self._tf.write(transform(base.now_s, odom, footprint, base.odometry, base.odometry_rad))
        if abs(base.now_s - self._scanned_s) >= self.SCAN_S:
            self._scanned_s = base.now_s
            if self._updated is None:
                self.estimate(self.sigma_m)
            elif abs(base.odometry - self._updated[0]) > self.UPDATE_M:
                self.update(self.DRIVING_M)
            elif abs(base.odometry_rad - self._updated[1]) > self.UPDATE_RAD:
                self.update(self.TURNING_M)
            self._tf.write(transform(base.now_s + self.POST_DATED_S, "map", odom, *self._correction))

    def update(self, towards_m: float) -> None:
        """Make a new estimate, whose standard deviation comes nearer to this one."""
        noise = [0.44 * self._chance.gauss() for _ in range(4)]  # with a memory of 0.9, their variance tends to 1
        self.off = 0.9 * self.off + self.ERROR_M * complex(*noise[:2])
        self.off_rad = 0.9 * self.off_rad + self.ERROR_RAD * noise[2]
        self.estimate(max(0.75 * self.sigma_m + 0.25 * towards_m * (1.0 + noise[3]), 0.9 * self.TURNING_M))

    def estimate(self, sigma_m: float) -> None:
        """Publish a new pose with this standard deviation, as after an update or an initial pose."""
        base = self._base
        covariance = [0.0] * 36
        self.sigma_m = sigma_m
        self._updated = (base.odometry, base.odometry_rad)
        at = base.at - base.carried + self.off
        heading_rad = base.heading_rad + self.off_rad
        turn_rad = heading_rad - base.odometry_rad
        self._correction = at - base.odometry * cmath.rect(1.0, turn_rad), turn_rad
        covariance[0] = covariance[7] = sigma_m**2
        covariance[35] = (0.75 * sigma_m) ** 2
        estimate = {"pose": pose(at, heading_rad), "covariance": covariance}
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
