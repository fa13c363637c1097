"""Who speaks, and may they say that?

:mod:`protocol.credentials.identity` seals and judges messages for a bus; :mod:`protocol.credentials.key_folder` makes
and revokes the keys. docs/reference/keys.md says what they protect.
"""
