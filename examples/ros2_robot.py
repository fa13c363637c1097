"""A simulated ROS 2 robot, for those who have none at hand: it publishes odometry and obeys velocities.

    python examples/ros2_robot.py robot2 --at 3,4

The scenario says `driver = "ros2"` for this robot. docs/ros2.md tells more.
"""

import argparse
import math
import time

from agents.ros2.messages import message
from agents.ros2.transport import open_node

PERIOD_S = 0.02


def main() -> None:
    """Move as told, fifty times a second, and stand when commands stay away."""
    parser = argparse.ArgumentParser(description="Simulates a robot that speaks ROS 2.")
    parser.add_argument("robot", help="its name, such as robot2")
    parser.add_argument("--at", default="0,0", metavar="X,Y", help="where it stands, metres")
    parser.add_argument("--timeout", type=float, default=0.5, metavar="S", help="for commands; inf, as a TurtleBot 3")
    parser.add_argument("--zenoh-router", default="", metavar="ENDPOINT", help="use rmw_zenoh instead of DDS")
    options = parser.parse_args()
    x_m, y_m = map(float, options.at.split(","))
    heading_rad, told, told_s = 0.0, message("geometry_msgs/Twist"), 0.0
    node = open_node(zenoh_router=options.zenoh_router, name=options.robot)
    commands = node.subscription(f"/{options.robot}/cmd_vel", "geometry_msgs/Twist")
    odometry = node.publisher(f"/{options.robot}/odom", "nav_msgs/Odometry")
    while True:
        if (said := commands.take()) is not None:
            told, told_s = said, time.monotonic()
        if time.monotonic() < told_s + options.timeout:
            heading_rad += PERIOD_S * told.angular.z
            x_m += PERIOD_S * told.linear.x * math.cos(heading_rad)
            y_m += PERIOD_S * told.linear.x * math.sin(heading_rad)
        turned = {"z": math.sin(0.5 * heading_rad), "w": math.cos(0.5 * heading_rad)}
        pose = {"position": {"x": x_m, "y": y_m}, "orientation": turned}
        odometry.write(message("nav_msgs/Odometry", header={"frame_id": "map"}, pose={"pose": pose}))
        time.sleep(PERIOD_S)


if __name__ == "__main__":
    main()
