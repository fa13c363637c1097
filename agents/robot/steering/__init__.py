"""A robot's own steering. The robot chooses a motion by cost terms, and drives it as fast as is safe.

:mod:`agents.robot.steering.pilot` is the local planner, without any I/O. :mod:`agents.robot.steering.steered_robot`
connects it with the messages of the robot's process.
"""
