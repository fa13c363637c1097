"""Tracks a ROS 2 robot that somebody else drives as the agent, and passes advice on to it."""
