"""The simulated bodies: their drives, poses, scanners, batteries and collisions.

Start with :mod:`agents.simulated.bodies.disc`.
"""
