"""Batteries: each robot says its charge, and the leader relieves robots in time to charge (docs/batteries.md).

Start with :mod:`agents.batteries.rota`, which decides who charges when.
"""
