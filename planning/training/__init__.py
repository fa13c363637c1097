"""Which kernels let a policy be trained in thousands of steps a second?

:mod:`~planning.training.driving` moves the robots of the fast world, and :mod:`~planning.training.surroundings`
describes what each robot has around it.
"""
