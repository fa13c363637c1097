"""Turns the messages of a ROS 2 robot's ranging radio into ranges to persons and teammates."""
