"""Where does each robot go in the next seconds, so that the team is ready wherever the person goes?

This is Sightline's own policy. Start with :mod:`agents.policies.foresight.foresight`. Its costs are listed in
:mod:`agents.policies.foresight.cost_terms`.
"""
