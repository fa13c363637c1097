"""The components with which the team corrects its map during a mission (docs/reference/mapping.md).

Start with :mod:`agents.mapping.team_map`.
"""
