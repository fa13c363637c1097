"""The kernels with which a policy is trained at thousands of steps a second.

:mod:`~planning.training.driving` moves the robots of the fast world, and :mod:`~planning.training.surroundings`
describes what each robot has around it.
"""
