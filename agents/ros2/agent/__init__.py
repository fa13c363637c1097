"""Tracks a ROS 2 robot as the agent, and passes advice on to that robot. Somebody else drives the robot."""
