"""How does a simulated person walk?

Start with :mod:`agents.simulated.person.tracked_agent`.
"""
