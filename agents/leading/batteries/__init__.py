"""Batteries: each robot reports its charge, and the leader relieves robots in time for them to charge.

See docs/reference/batteries.md.

Start with :mod:`agents.leading.batteries.rota`, which decides which robot charges when.
"""
