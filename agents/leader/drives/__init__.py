"""What the leader's planners ask about one robot's drive: which path it takes, and whether it keeps the links.

Start with :mod:`agents.leader.drives.kept_links`.
"""
