"""How do the messages of a ROS 2 robot's ranging radio become ranges to persons and teammates?"""
