"""The default policy. It moves each robot so that the team is ready wherever the person goes in the next seconds.

Start with :mod:`agents.leader.foresight.foresight`. Its costs are listed in
:mod:`agents.leader.foresight.cost_terms`.
"""
