"""The kernels with which a policy is trained at thousands of steps a second.

:mod:`~planning.training.driving` moves the robots of the fast world, :mod:`~planning.training.joining` finds their
routes to the base station, and :mod:`~planning.training.surroundings` describes what each robot has around it. Each
kernel takes a batch of teams on one floor.
"""
