"""What is around a robot? Its senses become the scene of its guard (:mod:`planning.guard`) here.

:mod:`agents.scene.scene_maker` puts the parts together. Nothing here knows what the robot's pilot wishes.
"""
