"""The protocol by which the team's tree changes without losing a link that the team needs.

:mod:`protocol.tree.negotiation` is the leader's side, and :mod:`protocol.tree.held_tree` is every peer's side.
"""
