"""How does the team correct its map during a mission (docs/reference/mapping.md)?

Each revision of the map gets its own tables for belief, steering and planning, so this folder lies above those. Start
with :mod:`agents.mapping.team_map`.
"""
