"""The link between a peer and its body: checks of users' drivers and sensors, and the built-in simulated bodies.

Start with :mod:`agents.hardware.checked_driver`.
"""
