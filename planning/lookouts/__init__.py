"""Bounds the number of robots that keep contact whatever the agent does.

Start with :mod:`planning.lookouts.team_sizes`.
"""
