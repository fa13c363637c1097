"""Brings an operator's order to every robot, with or without a leader.

The ledger itself is in :mod:`protocol.orders`. A voter reads it through :mod:`agents.belief.team.standing_orders`.
"""
