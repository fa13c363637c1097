"""Batteries: each robot says its charge, and the leader relieves robots in time to charge.

See docs/reference/batteries.md.

Start with :mod:`agents.leading.batteries.rota`, which decides who charges when.
"""
