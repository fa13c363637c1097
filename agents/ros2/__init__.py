"""How are robots and programs with ROS 2 reached? This folder has drivers, both middlewares, and topics for RViz."""
