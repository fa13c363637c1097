"""Exports a scenario as a Gazebo world with files for ROS 2, and runs that world without a screen.

See docs/reference/gazebo.md.
"""
