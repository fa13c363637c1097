"""How does the team correct its map? Start with :mod:`agents.mapping.team_map` (docs/reference/mapping.md)."""
