"""Authenticates the sender of each message, and checks that this sender may publish it.

:mod:`protocol.credentials.identity` seals and checks messages for a bus; :mod:`protocol.credentials.key_folder` makes
and revokes the keys. docs/reference/keys.md says what they protect.
"""
