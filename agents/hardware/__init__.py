"""How are real devices reached? A user's drivers and sensors run here, and all their results are checked.

Start with :mod:`agents.hardware.checked_driver`.
"""
