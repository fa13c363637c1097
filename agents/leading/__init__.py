"""What a leader does during its term: it plans, gives orders, and grants reserved areas.

Start with :mod:`agents.leading.steered_term`.
"""
