"""Stops a base that has no timeout for commands, such as a TurtleBot 3. Run it on the robot's own computer.

    python3 ros2_watchdog.py --ros-args -r __ns:=/robot2

It listens on `cmd_vel` beside the base, and publishes a velocity of zero there whenever the topic has been silent for
`timeout_s`. Commands do not pass through it, so nothing has to be remapped. While it guards the base, it publishes its
timeout on `cmd_vel/watchdog`, and Sightline drives a TurtleBot 3 or a Go2 only then. It needs only rclpy
(docs/reference/ros2.md).
"""

import contextlib
import time

import rclpy
from geometry_msgs.msg import Twist, TwistStamped
from rclpy.executors import ExternalShutdownException
from rclpy.node import Node
from rclpy.qos import qos_profile_sensor_data
from std_msgs.msg import Float64

TYPES = {"geometry_msgs/msg/Twist": Twist, "geometry_msgs/msg/TwistStamped": TwistStamped}
REPEAT_S = 0.5  # more frequent zeros would look like a joystick that holds the robot


class Watchdog(Node):
    """Publishes zero in every silence, also if it has heard no command: it may have missed the one that counts."""

    def __init__(self):
        super().__init__("sightline_watchdog")
        self.timeout_s = self.declare_parameter("timeout_s", 0.5).value
        self.topic = self.resolve_topic_name("cmd_vel")
        self.kind = self.listener = self.zeros = None
        self.heard_s = time.monotonic()
        self.moving = False
        self.is_guarding = False
        self.heartbeats = self.create_publisher(Float64, f"{self.topic}/watchdog", 1)
        self.create_timer(0.2, self.beat)
        self.create_timer(0.5, self.find_base)
        self.create_timer(0.02, self.watch)

    def find_base(self):
        """Use the type that the base subscribes to. The ros2 command line tools are no base."""
        others = [
            info for info in self.get_subscriptions_info_by_topic(self.topic) if info.node_name != self.get_name()
        ]
        kinds = {info.topic_type for info in others if not info.node_name.startswith("_ros2cli")} & TYPES.keys()
        self.is_guarding = len(kinds) == 1
        if not self.is_guarding:
            problem = "nodes subscribe to it with both types" if kinds else "no base subscribes to it"
            self.get_logger().warning(f"{self.topic} may be unguarded: {problem}", throttle_duration_sec=10.0)
        if kinds and self.kind not in kinds:
            if self.kind is not None:
                self.destroy_subscription(self.listener)
                self.destroy_publisher(self.zeros)
            self.kind = min(kinds)
            self.listener = self.create_subscription(TYPES[self.kind], self.topic, self.hear, qos_profile_sensor_data)
            self.zeros = self.create_publisher(TYPES[self.kind], self.topic, 1)
            self.get_logger().info(f"Guarding {self.topic} ({self.kind}) with a timeout of {self.timeout_s} s")

    def beat(self):
        if self.is_guarding:
            self.heartbeats.publish(Float64(data=self.timeout_s))

    def hear(self, command):
        self.heard_s, self.moving = time.monotonic(), getattr(command, "twist", command) != Twist()

    def watch(self):
        waits_s = self.timeout_s if self.moving else max(self.timeout_s, REPEAT_S)
        if self.kind is None or time.monotonic() < self.heard_s + waits_s:
            return
        zero = TYPES[self.kind]()
        if isinstance(zero, TwistStamped):
            zero.header.stamp = self.get_clock().now().to_msg()
            zero.header.frame_id = "base_link"
        self.zeros.publish(zero)
        if self.moving:
            self.get_logger().warning(f"No command for {self.timeout_s} s: stopping the base")
        self.heard_s = time.monotonic()
        self.moving = False


if __name__ == "__main__":
    rclpy.init()
    with contextlib.suppress(KeyboardInterrupt, ExternalShutdownException):
        rclpy.spin(Watchdog())
