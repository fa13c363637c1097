"""Nodes of rclpy that behave as the sources of TurtleBot 3, ros2_control and Nav2 say. They run in a ROS environment.

python3 rclpy_stand_ins.py turtlebot3 --at 5,9.3 --ros-args -r __ns:=/robot2
"""

import argparse
import cmath
import contextlib
import math
import sys
import time

import rclpy
from geometry_msgs.msg import Point, PoseWithCovarianceStamped, TransformStamped, Twist, TwistStamped
from nav_msgs.msg import Odometry
from rclpy.action import ActionServer, CancelResponse
from rclpy.callback_groups import ReentrantCallbackGroup
from rclpy.executors import ExternalShutdownException
from rclpy.node import Node
from rclpy.qos import DurabilityPolicy, QoSProfile, qos_profile_sensor_data
from rclpy.task import Future
from rclpy.time import Time
from rclpy.utilities import remove_ros_args


class Base(Node):
    """Wheels, and odometry at 20 Hz. Its clock is an hour ahead of the machine's."""

    def __init__(self, x_m, y_m):
        super().__init__("base")
        self.x_m = x_m
        self.y_m = y_m
        self.heading_rad = 0.0
        self.moved_s = self.now_s()
        self.odometry = self.create_publisher(Odometry, "odom", 10)
        self.create_timer(0.05, self.move)

    def now_s(self):
        return time.time() + 3600.0

    def move(self):
        speed_m_s, turning_rad_s = self.velocity()
        now_s = self.now_s()
        step_s = now_s - self.moved_s
        self.moved_s = now_s
        self.heading_rad += step_s * turning_rad_s
        self.x_m += step_s * speed_m_s * math.cos(self.heading_rad)
        self.y_m += step_s * speed_m_s * math.sin(self.heading_rad)
        said = Odometry(child_frame_id="base_footprint")
        said.header.stamp = Time(seconds=now_s).to_msg()
        said.header.frame_id = "map"
        pose = said.pose.pose
        pose.position.x = self.x_m
        pose.position.y = self.y_m
        pose.orientation.z = math.sin(self.heading_rad / 2)
        pose.orientation.w = math.cos(self.heading_rad / 2)
        said.twist.twist.linear.x = speed_m_s
        self.publish(said)

    def publish(self, said):
        self.odometry.publish(said)


class TurtleBot3(Base):
    """As turtlebot3_node: whole hundredths, and no timeout."""

    kind = TwistStamped
    told = (0.0, 0.0)

    def __init__(self, *place):
        super().__init__(*place)
        self.create_subscription(self.kind, "cmd_vel", self.hear, 10)

    def hear(self, command):
        twist = getattr(command, "twist", command)
        self.told = int(twist.linear.x * 100) / 100, int(twist.angular.z * 100) / 100

    def velocity(self):
        return self.told


class HumbleTurtleBot3(TurtleBot3):
    kind = Twist


class StockTurtleBot3(TurtleBot3):
    """With its bringup, Nav2's AMCL, and a ranging radio. The person is wherever /person says.

    The odometry's frame is turned against the map. AMCL has converged, and is off by one standard deviation.
    """

    SIGMA_M = 0.05
    TURNED_RAD = 0.7

    def __init__(self, x_m, y_m):
        from sensor_msgs.msg import LaserScan, Range
        from stock_senses import Senses
        from tf2_msgs.msg import TFMessage

        super().__init__(x_m, y_m)
        self.start = complex(x_m, y_m)
        self.updated = None
        self.senses = Senses()
        latched = QoSProfile(depth=1, durability=DurabilityPolicy.TRANSIENT_LOCAL)
        self.tf = self.create_publisher(TFMessage, "tf", 100)
        self.statics = self.create_publisher(TFMessage, "tf_static", latched)
        self.poses = self.create_publisher(PoseWithCovarianceStamped, "amcl_pose", latched)
        self.scans = self.create_publisher(LaserScan, "scan", qos_profile_sensor_data)
        self.ranges = self.create_publisher(Range, "uwb/range", qos_profile_sensor_data)
        self.truth = self.create_publisher(Point, "truth", 1)
        self.create_subscription(Point, "/person", lambda at: setattr(self.senses, "person", complex(at.x, at.y)), 1)
        fixed = self.link("base_footprint", "base_link", 0j, 0.0), self.link("base_link", "base_scan", -0.032, 0.0)
        self.statics.publish(TFMessage(transforms=fixed))
        self.create_timer(0.2, self.sense)

    def link(self, parent, child, at, heading_rad, ahead_s=0.0):
        link = self.stamped(TransformStamped(child_frame_id=child), parent, ahead_s)
        place(link.transform.translation, link.transform.rotation, at, heading_rad)
        return link

    def stamped(self, said, frame, ahead_s=0.0):
        said.header.stamp = Time(seconds=self.moved_s + ahead_s).to_msg()
        said.header.frame_id = frame
        return said

    def publish(self, said):
        at = (complex(self.x_m, self.y_m) - self.start) * cmath.rect(1.0, -self.TURNED_RAD)
        heading_rad = self.heading_rad - self.TURNED_RAD
        pose = said.pose.pose
        place(pose.position, pose.orientation, at, heading_rad)
        self.odometry.publish(self.stamped(said, "odom"))
        self.tf.publish(self.tf.msg_type(transforms=[self.link("odom", "base_footprint", at, heading_rad)]))
        self.truth.publish(Point(x=self.x_m, y=self.y_m))

    def sense(self):
        at = complex(self.x_m, self.y_m)
        heading_rad = self.heading_rad
        off = cmath.rect(self.SIGMA_M, 1.0)
        self.scans.publish(self.stamped(self.scans.msg_type(**self.senses.scan(at, heading_rad)), "base_scan"))
        for tag, values in self.senses.ranges(at).items():
            self.ranges.publish(self.stamped(self.ranges.msg_type(**values), tag))
        if self.updated is None or abs(at - self.updated[0]) > 0.25 or abs(heading_rad - self.updated[1]) > 0.2:
            self.updated, said = (at, heading_rad), self.stamped(PoseWithCovarianceStamped(), "map")
            place(said.pose.pose.position, said.pose.pose.orientation, at + off, heading_rad)
            said.pose.covariance[[0, 7, 35]] = self.SIGMA_M**2, self.SIGMA_M**2, 0.25 * self.SIGMA_M**2
            self.poses.publish(said)
        post_dated = self.link("map", "odom", self.start + off, self.TURNED_RAD, ahead_s=1.0)
        self.tf.publish(self.tf.msg_type(transforms=[post_dated]))


class SmoothedDiffDrive(Base):
    """The stamps of Nav2's velocity smoother (Lyrical), and behind it the timeout of diff_drive_controller (Jazzy)."""

    command = None
    commanded_s = 0.0

    def __init__(self, *place):
        super().__init__(*place)
        self.create_subscription(TwistStamped, "cmd_vel", self.hear, 1)

    def hear(self, command):
        self.command, self.commanded_s = command, seconds(command) or self.now_s()

    def velocity(self):
        since_s = self.now_s() - self.commanded_s
        if self.command is None or since_s > 1.0:  # the smoother's velocity_timeout
            return 0.0, 0.0
        stamp_s = seconds(self.command) + since_s
        if self.now_s() - stamp_s >= 0.5:  # the controller's cmd_vel_timeout
            return 0.0, 0.0
        return self.command.twist.linear.x, self.command.twist.angular.z


class ControllerServer(Base):
    """FollowPath with two controllers loaded. A new goal aborts the one before; so does an obstacle, once, at 1.6 m."""

    FULL_M_S = 2.0

    goal = None
    done = None
    ahead = ()
    limit_m_s = 0.0

    def __init__(self, *place):
        from nav2_msgs.action import FollowPath
        from nav2_msgs.msg import SpeedLimit

        super().__init__(*place)
        self.result = FollowPath.Result()
        self.obstacle = place
        self.create_subscription(SpeedLimit, "speed_limit", self.hear_limit, 10)
        self.server = ActionServer(
            self,
            FollowPath,
            "follow_path",
            self.follow,
            callback_group=ReentrantCallbackGroup(),
            cancel_callback=lambda _: CancelResponse.ACCEPT,
        )

    def hear_limit(self, limit):
        self.limit_m_s = 0.01 * limit.speed_limit * self.FULL_M_S if limit.percentage else limit.speed_limit

    async def follow(self, goal):
        if self.goal is not None:
            self.end(self.goal.abort)
        ahead = [(pose.pose.position.x, pose.pose.position.y) for pose in goal.request.path.poses]
        self.goal, self.done = goal, (done := Future(executor=self.executor))
        if goal.request.controller_id not in ("FollowPath", "Other"):
            self.end(goal.abort)
        else:  # the robot is looked for on the first 1.5 m
            self.ahead = ahead[min(range(len(ahead[:15])), key=lambda at: math.dist(ahead[at], (self.x_m, self.y_m))) :]
        await done
        return self.result

    def end(self, how):
        how()
        self.goal = None
        self.done.set_result(None)

    def velocity(self):
        if self.goal is None:
            return 0.0, 0.0
        here = self.x_m, self.y_m
        while self.ahead and math.dist(here, self.ahead[0]) < 0.06:
            del self.ahead[0]
        if self.goal.is_cancel_requested:
            self.end(self.goal.canceled)
        elif self.obstacle and math.dist(here, self.obstacle) > 1.6:
            self.obstacle = None
            self.end(self.goal.abort)
        elif not self.ahead:
            self.end(self.goal.succeed)
        else:
            self.heading_rad = math.atan2(self.ahead[0][1] - self.y_m, self.ahead[0][0] - self.x_m)
            return self.limit_m_s or self.FULL_M_S, 0.0
        return 0.0, 0.0


def place(position, orientation, at, heading_rad):
    position.x = at.real
    position.y = at.imag
    orientation.z = math.sin(heading_rad / 2)
    orientation.w = math.cos(heading_rad / 2)


def seconds(command):
    return command.header.stamp.sec + 1e-9 * command.header.stamp.nanosec


KINDS = {
    "turtlebot3": TurtleBot3,
    "turtlebot3_humble": HumbleTurtleBot3,
    "stock_turtlebot3": StockTurtleBot3,
    "smoothed_diff_drive": SmoothedDiffDrive,
    "controller_server": ControllerServer,
}

if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("kind", choices=KINDS)
    parser.add_argument("--at", default="0,0")
    options = parser.parse_args(remove_ros_args(sys.argv)[1:])
    rclpy.init()
    with contextlib.suppress(KeyboardInterrupt, ExternalShutdownException):
        rclpy.spin(KINDS[options.kind](*map(float, options.at.split(","))))
