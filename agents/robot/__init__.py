"""What does one robot see, and how does it steer?

:mod:`~agents.robot.perception` gives the guard its input, and :mod:`~agents.robot.steering` chooses the motion.
"""
