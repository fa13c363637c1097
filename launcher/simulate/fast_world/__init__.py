"""The fast world, which tries a policy a hundred times as fast as the whole simulation.

It has kinematic robots, and a person who ignores advice and walks through the robots. This world has no messages, scans
or guard. Start with :mod:`~launcher.simulate.fast_world.mission`.
"""
