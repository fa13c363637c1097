"""How is a policy tried a hundred times as fast as in the whole simulation?

The *fast world* has kinematic robots, and a person who ignores advice and walks through them. It has no messages, scans
or guard. Start with :mod:`~launcher.simulate.fast_world.mission`.
"""
