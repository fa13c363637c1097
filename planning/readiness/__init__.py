"""Measures how ready a team is for the agent's next moves.

For each position to which one robot could drive, it computes what happens during the drive, and how far the team then
is from a chain.
"""
