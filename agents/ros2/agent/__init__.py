"""How does a ROS 2 robot that somebody else drives become the tracked agent, and how does advice reach it?"""
