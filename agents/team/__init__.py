"""Who is there, who is obeyed, what did the others say last, and which links has the team agreed on?

Start with :mod:`agents.team.allegiance`.
"""
