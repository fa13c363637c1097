"""Has Nav2's controller follow the path that Sightline has given, at its speed, and stop when the order runs out.

Run it beside Nav2, in Nav2's namespace. The scenario says `command = "path"` for this robot (docs/reference/ros2.md).

    python3 ros2_follow_path.py --ros-args -r __ns:=/j100_0001 -p controller_id:=FollowPath

It subscribes to `way` and `way/speed` there. It uses only those fields of FollowPath that every release since Humble
has.

Nav2 obeys the last message on `speed_limit`, whoever has sent it. So this node listens there too. It sends the lower of
Sightline's speed and your own limit, and restores yours when the robot stands.
"""

import argparse
import math
import signal
import sys
import time
from functools import partial

import rclpy
from action_msgs.msg import GoalStatus
from nav2_msgs.action import FollowPath
from nav2_msgs.msg import SpeedLimit
from nav_msgs.msg import Path
from rclpy.action import ActionClient
from rclpy.node import Node
from rclpy.signals import SignalHandlerOptions
from rclpy.utilities import remove_ros_args
from std_msgs.msg import Float64, Header

SILENT_S = 0.5  # the robot stops when Sightline has been silent for this long
RETRY_S = 1.0  # time until a goal that has failed is sent again
MARK = "sightline"  # the frame of this node's own limits; the controller ignores the frame
SLOWEST_M_S = 0.2  # the default of full_speed_m_s, slower than a TurtleBot 3


class Follower(Node):
    """Nav2 gets each new path as a goal, which replaces the goal before. It never plans a path of its own."""

    def __init__(self, robot):
        super().__init__("sightline_follower")
        self.controller = self.declare_parameter("controller_id", "FollowPath").value
        self.goal_checker = self.declare_parameter("goal_checker_id", "").value
        self.nav2 = ActionClient(self, FollowPath, "follow_path")
        self.limits = self.create_publisher(SpeedLimit, "speed_limit", 1)
        # Your limit in m/s until one is published. As in Nav2, zero means none.
        self.own_limit = SpeedLimit(speed_limit=self.declare_parameter("own_limit_m_s", 0.0).value)
        # The controller's configured speed, to which a limit in percent refers.
        self.full_speed_m_s = self.declare_parameter("full_speed_m_s", SLOWEST_M_S).value
        self.path = Path()
        self.speed_m_s = None
        self.heard_s = 0.0
        self.due_s = None  # when the path is to be sent; None: Nav2 has it, or there is none
        self.number = 0  # of the goal that counts; Nav2 reports a replaced goal as aborted
        self.goals = {}  # those that Nav2 has not ended, by number; None until it has accepted them

        topics = {self.resolve_topic_name("way", only_expand=True)}
        if robot:
            topics.add(f"/{robot}/way")
        for topic in topics:
            self.create_subscription(Path, topic, self.hear_path, 1)
            self.create_subscription(Float64, f"{topic}/speed", self.hear_speed, 1)
        self.create_subscription(SpeedLimit, "speed_limit", self.hear_limit, 20)
        self.create_timer(0.05, self.tick)

    def hear_speed(self, speed):
        """Pass the speed on each time: the MPPI controller forgets its limit when it resets."""
        if speed.data > 0.0:
            self.speed_m_s = speed.data
            self.publish_limit()

    def hear_limit(self, limit):
        """Answer at once: this limit may have raised Sightline's, or this node may have just overwritten it."""
        if limit.header.frame_id == MARK:
            return
        self.own_limit = limit
        self.publish_limit()
        if limit.percentage and self.own_limit_m_s() < math.inf:
            meaning = f"Limits in percent refer to full_speed_m_s = {self.full_speed_m_s}"
            self.get_logger().info(f"{meaning}; set that to the controller's configured speed", once=True)

    def own_limit_m_s(self):
        limit = self.own_limit
        if limit.speed_limit == 0.0 or (limit.percentage and limit.speed_limit >= 100.0):
            return math.inf
        return 0.01 * limit.speed_limit * self.full_speed_m_s if limit.percentage else limit.speed_limit

    def publish_limit(self):
        """Publish the lower of the two limits, or your own as it came if Sightline has none."""
        limit = SpeedLimit(header=Header(frame_id=MARK))
        if self.speed_m_s is None:
            limit.percentage = self.own_limit.percentage
            limit.speed_limit = self.own_limit.speed_limit
        else:
            limit.speed_limit = min(self.speed_m_s, self.own_limit_m_s())
        self.limits.publish(limit)

    def hear_path(self, path):
        self.heard_s = time.monotonic()
        if not path.poses:
            self.stand()
        elif path != self.path:
            self.path, self.due_s = path, self.heard_s
            self.tick()

    def tick(self):
        now_s = time.monotonic()
        if now_s > self.heard_s + SILENT_S:
            self.stand()
        if not self.nav2.server_is_ready():
            action = self.resolve_topic_name("follow_path")
            advice = "start Nav2, or give its namespace with --ros-args -r __ns:=/NAME"
            self.get_logger().warning(f"No action {action}: {advice}", skip_first=True, throttle_duration_sec=5.0)
            self.goals.clear()  # a server that restarts knows none of them
            self.due_s = now_s if self.path.poses else None
        elif self.due_s is not None and now_s >= self.due_s and self.speed_m_s is not None:
            self.send()
        elif not (self.path.poses or self.goals) and self.speed_m_s is not None:
            self.speed_m_s = None
            self.publish_limit()

    def send(self):
        self.number = self.number + 1
        self.due_s = None
        self.goals[self.number] = None
        goal = FollowPath.Goal(path=self.path, controller_id=self.controller, goal_checker_id=self.goal_checker)
        self.nav2.send_goal_async(goal).add_done_callback(partial(self.answered, self.number))

    def answered(self, number, answer):
        goal = answer.result()
        if not goal.accepted:
            self.goals.pop(number, None)
            self.failed(number, "rejected the goal; is its controller server active?")
            return
        self.goals[number] = goal
        goal.get_result_async().add_done_callback(partial(self.ended, number))
        if not self.path.poses:  # the robot was told to stand meanwhile
            goal.cancel_goal_async()

    def ended(self, number, answer):
        self.goals.pop(number, None)
        if answer.result().status != GoalStatus.STATUS_SUCCEEDED:
            result = answer.result().result  # Humble gives no reason
            reason = getattr(result, "error_msg", "") or getattr(result, "error_code", "") or "see its log"
            self.failed(number, f"gave up the path with the controller '{self.controller}' ({reason})")

    def failed(self, number, what):
        if number == self.number and self.path.poses and self.due_s is None:
            self.get_logger().warning(f"Nav2 {what}; trying again in {RETRY_S} s")
            self.due_s = time.monotonic() + RETRY_S

    def stand(self):
        if self.path.poses:
            self.path = Path()
            self.due_s = None
            for goal in filter(None, self.goals.values()):
                goal.cancel_goal_async()


def main():
    """Follow until Ctrl-C or SIGTERM. Nav2 would drive on without this node, so its goal is cancelled first."""
    parser = argparse.ArgumentParser(description="Hands Sightline's paths to Nav2's action FollowPath.")
    parser.add_argument(
        "robot", nargs="?", help="also take the paths on /ROBOT/way, if the driver is not in Nav2's namespace"
    )
    robot = parser.parse_args(remove_ros_args(sys.argv)[1:]).robot
    signals = []
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda came, _: signals.append(came))
    rclpy.init(signal_handler_options=SignalHandlerOptions.NO)
    follower = Follower(robot)
    try:
        while not signals:
            rclpy.spin_once(follower, timeout_sec=0.1)
    finally:
        for subscription in tuple(follower.subscriptions):
            follower.destroy_subscription(subscription)
        follower.stand()
        until_s = time.monotonic() + 2.0
        while (follower.goals or follower.speed_m_s is not None) and time.monotonic() < until_s:
            rclpy.spin_once(follower, timeout_sec=0.1)
        rclpy.shutdown()


if __name__ == "__main__":
    main()
