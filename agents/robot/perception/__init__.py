"""Turns a robot's map and sensor data into the *scene*: all that its guard (:mod:`planning.guard`) knows.

:mod:`agents.robot.perception.scene_maker` puts the parts together. Nothing here knows the commands that the robot's
pilot (its local planner) proposes.
"""
