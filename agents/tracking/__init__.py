"""Tracks where each person is and is going, and who is in the building.

Start with :mod:`agents.tracking.tracker`. The filter itself is in :mod:`agents.tracking.particle_filter`.
"""
