"""Which peers are there, which one leads, what did each report last, and which links has the team agreed on?

Start with :mod:`agents.team.allegiance`.
"""
