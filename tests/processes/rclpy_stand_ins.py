"""Nodes of rclpy that behave as the sources of TurtleBot 3, ros2_control and Nav2 say. They run in a ROS environment.

python3 rclpy_stand_ins.py turtlebot3 --at 5,9.3 --ros-args -r __ns:=/robot2
"""

import argparse
import contextlib
import math
import sys
import time

import rclpy
from geometry_msgs.msg import Twist, TwistStamped
from nav_msgs.msg import Odometry
from rclpy.action import ActionServer, CancelResponse
from rclpy.callback_groups import ReentrantCallbackGroup
from rclpy.executors import ExternalShutdownException
from rclpy.node import Node
from rclpy.task import Future
from rclpy.time import Time
from rclpy.utilities import remove_ros_args


class Base(Node):
    """Wheels, and odometry at 20 Hz. Its clock is an hour ahead of the machine's."""

    def __init__(self, x_m, y_m):
        super().__init__("base")
        self.x_m, self.y_m, self.heading_rad, self.moved_s = x_m, y_m, 0.0, self.now_s()
        self.odometry = self.create_publisher(Odometry, "odom", 10)
        self.create_timer(0.05, self.move)

    def now_s(self):
        return time.time() + 3600.0

    def move(self):
        (speed_m_s, turning_rad_s), now_s = self.velocity(), self.now_s()
        step_s, self.moved_s = now_s - self.moved_s, now_s
        self.heading_rad += step_s * turning_rad_s
        self.x_m += step_s * speed_m_s * math.cos(self.heading_rad)
        self.y_m += step_s * speed_m_s * math.sin(self.heading_rad)
        said = Odometry(child_frame_id="base_footprint")
        said.header.stamp, said.header.frame_id = Time(seconds=now_s).to_msg(), "map"
        pose = said.pose.pose
        pose.position.x, pose.position.y = self.x_m, self.y_m
        pose.orientation.z, pose.orientation.w = math.sin(self.heading_rad / 2), math.cos(self.heading_rad / 2)
        said.twist.twist.linear.x = speed_m_s
        self.odometry.publish(said)


class TurtleBot3(Base):
    """As turtlebot3_node: whole hundredths, and no timeout."""

    kind, told = TwistStamped, (0.0, 0.0)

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


class SmoothedDiffDrive(Base):
    """The stamps of Nav2's velocity smoother (Lyrical), and behind it the timeout of diff_drive_controller (Jazzy)."""

    command, commanded_s = None, 0.0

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

    goal, done, ahead, limit_m_s = None, None, (), 0.0

    def __init__(self, *place):
        from nav2_msgs.action import FollowPath
        from nav2_msgs.msg import SpeedLimit

        super().__init__(*place)
        self.result, self.obstacle = FollowPath.Result(), place
        self.create_subscription(
            SpeedLimit, "speed_limit", lambda said: setattr(self, "limit_m_s", said.speed_limit), 10
        )
        self.server = ActionServer(
            self, FollowPath, "follow_path", self.follow, callback_group=ReentrantCallbackGroup(),
            cancel_callback=lambda _: CancelResponse.ACCEPT,
        )  # fmt: skip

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
            return self.limit_m_s or 2.0, 0.0
        return 0.0, 0.0


def seconds(command):
    return command.header.stamp.sec + 1e-9 * command.header.stamp.nanosec


KINDS = {
    "turtlebot3": TurtleBot3,
    "turtlebot3_humble": HumbleTurtleBot3,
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
