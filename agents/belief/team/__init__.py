"""Who is present, who leads, what has each peer reported, and which orders are in force?

Start with :mod:`agents.belief.team.election`.
"""
