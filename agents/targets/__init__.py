"""Where is the person, and where may they go next?

Start with :mod:`agents.targets.target`, the one form in which planners are told of the person.
"""
