"""Writes a scenario as a world of Gazebo, with the files that connect it to ROS 2 (docs/gazebo.md)."""
