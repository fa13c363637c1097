"""What does a leader do during its term?

Start with :mod:`agents.leading.steered_term`.
"""
