"""Where a ROS 2 robot is, how well that is known, and what time it is there."""
