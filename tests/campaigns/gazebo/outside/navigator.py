"""An rclpy node that stands in for Nav2, twist_mux and a base's command timeout, for a robot in Gazebo.

Arguments: the robot's name, its top speed, and its waypoints as JSON. It goes by the stamps of the odometry, and prints
a line of JSON whenever its state changes: Gazebo's time, whether it is locked, its speed limit, whether it goes back.

==========  ===========================================================================================================
planner     publishes the rest of the route on ``plan`` each second, with a pose each 5 cm
controller  follows that by pure pursuit, or else ``sightline/way_back`` while that is not empty. It reads
            ``speed_limit`` as Nav2's Regulated Pure Pursuit does
twist_mux   passes no command on while ``sightline/lock`` is true or has expired, and sends no stop
base        stops when it has had no command for half a second
==========  ===========================================================================================================
"""

import cmath
import json
import math
import sys
from itertools import pairwise

import rclpy
from geometry_msgs.msg import PoseStamped, Twist
from nav2_msgs.msg import SpeedLimit
from nav_msgs.msg import Odometry, Path
from rclpy.qos import DurabilityPolicy, QoSProfile
from std_msgs.msg import Bool

CELL_M = 0.05
LOOKAHEAD_M = 0.6
TOLERANCE_M = 0.25
REPLANS_S = 1.0
LOCK_TIMEOUT_S = 1.0
BASE_TIMEOUT_S = 0.5
TURNING_RAD_S = 1.0
TURNS_FIRST_RAD = 1.0


def densify(waypoints):
    for start, end in pairwise(waypoints):
        cells = math.ceil(abs(end - start) / CELL_M)
        yield from (start + (end - start) * cell / cells for cell in range(1, cells + 1))


def rest_of(path, here):
    """A path from its cell that is nearest to the robot; empty if the robot has arrived."""
    rest = path[min(range(len(path)), key=lambda cell: abs(path[cell] - here), default=0) :]
    return rest if rest and abs(rest[-1] - here) > TOLERANCE_M else []


def pursue(path, here, heading, limit_m_s):
    carrot = next((cell for cell in path if abs(cell - here) >= LOOKAHEAD_M), path[-1])
    ahead = (carrot - here) * cmath.rect(1.0, -heading)
    command = Twist()
    if abs(cmath.phase(ahead)) > TURNS_FIRST_RAD:
        command.angular.z = math.copysign(TURNING_RAD_S, ahead.imag)
        return command
    curvature = 2.0 * ahead.imag / abs(ahead) ** 2
    command.linear.x = min(limit_m_s, TURNING_RAD_S / max(abs(curvature), 1e-9))
    command.angular.z = curvature * command.linear.x
    return command


class Navigator:
    def __init__(self, node, top_m_s, waypoints):
        self.top_m_s = self.limit_m_s = top_m_s
        self.route = [*densify(waypoints)]
        self.way_back = []
        self.state = None
        self.now_s = 0.0
        self.lock = False
        self.planned_s = self.lock_s = self.commanded_s = -math.inf
        self.plans = node.create_publisher(Path, "plan", 1)
        self.wheels = node.create_publisher(Twist, "cmd_vel", 1)
        node.create_subscription(Odometry, "odom", self.step, 1)
        node.create_subscription(SpeedLimit, "speed_limit", self.hear_limit, 10)
        node.create_subscription(Bool, "sightline/lock", self.hear_lock, 1)
        latched = QoSProfile(depth=1, durability=DurabilityPolicy.TRANSIENT_LOCAL)
        node.create_subscription(Path, "sightline/way_back", self.hear_way_back, latched)

    def hear_limit(self, said):
        given_m_s = self.top_m_s * said.speed_limit / 100.0 if said.percentage else said.speed_limit
        self.limit_m_s = given_m_s or self.top_m_s

    def hear_lock(self, said):
        self.lock = said.data
        self.lock_s = self.now_s

    def hear_way_back(self, said):
        self.way_back = [complex(one.pose.position.x, one.pose.position.y) for one in said.poses]

    def step(self, odometry):
        stamp = odometry.header.stamp
        at = odometry.pose.pose.position
        turn = odometry.pose.pose.orientation
        self.now_s, here = stamp.sec + 1e-9 * stamp.nanosec, complex(at.x, at.y)
        path = rest_of(self.way_back or self.route, here)
        if path and self.now_s >= self.planned_s + REPLANS_S:
            self.publish_plan(path)
        is_locked = self.lock or self.now_s > self.lock_s + LOCK_TIMEOUT_S
        if path and not is_locked:
            self.commanded_s = self.now_s
            self.wheels.publish(pursue(path, here, 2.0 * math.atan2(turn.z, turn.w), self.limit_m_s))
        elif self.now_s > self.commanded_s + BASE_TIMEOUT_S:
            self.wheels.publish(Twist())
        if (state := (is_locked, self.limit_m_s, bool(self.way_back))) != self.state:
            self.state = state
            print(json.dumps([self.now_s, *state]), flush=True)

    def publish_plan(self, cells):
        path = Path(poses=[PoseStamped() for _ in cells])
        self.planned_s = self.now_s
        path.header.frame_id = "map"
        for one, cell in zip(path.poses, cells, strict=True):
            one.pose.position.x = cell.real
            one.pose.position.y = cell.imag
        self.plans.publish(path)


if __name__ == "__main__":
    rclpy.init(args=[])
    own = rclpy.create_node("navigator", namespace=sys.argv[1], start_parameter_services=False)
    Navigator(own, float(sys.argv[2]), [complex(*point) for point in json.loads(sys.argv[3])])
    rclpy.spin(own)
