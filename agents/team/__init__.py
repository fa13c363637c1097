"""A peer's knowledge of its team: who is present, who leads, the latest reports, and the state of the links.

Start with :mod:`agents.team.allegiance`.
"""
