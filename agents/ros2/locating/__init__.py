"""Finds the pose of a ROS 2 robot, the error of that pose, and the robot's time."""
