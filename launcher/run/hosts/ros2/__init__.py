"""Checks that a ROS 2 robot is fit for a mission.

``listening`` gathers a survey, and pure functions turn it into findings.
"""
