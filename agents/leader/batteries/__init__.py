"""Batteries: each robot reports its charge, and the leader relieves robots in time for them to charge.

See docs/reference/batteries.md.

Start with :mod:`agents.leader.batteries.charging_schedule`, which decides which robot charges when.
"""
