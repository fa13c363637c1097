"""The leader reserves an area for each robot to drive in, so that no two robots collide.

Start with :mod:`agents.leader.reservations.reserved_areas`.
"""
