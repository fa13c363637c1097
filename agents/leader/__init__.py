"""Who goes where, which area may each robot drive in, and what is the person advised?

Start with :mod:`agents.leader.steered_term`.
"""
