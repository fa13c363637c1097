"""Connects robots and programs that use ROS 2: drivers, both middlewares, and the topics for RViz."""
