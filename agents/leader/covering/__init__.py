"""Chooses posts for robots that are too few or too slow to follow a person.

The posts cover most of the floor ahead of the person. Start with :mod:`agents.leader.covering.covering`.
"""
