"""The simulated person: their goals, their walk, their reaction to advice, and their phone.

Start with :mod:`agents.simulated.person.tracked_agent`.
"""
