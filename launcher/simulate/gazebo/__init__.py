"""Writes a scenario as a world of Gazebo with its files for ROS 2, and runs it without a screen.

See docs/reference/gazebo.md.
"""
