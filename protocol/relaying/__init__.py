"""How does a message reach the peers that need it, over a radio that loses frames and has little room?

:mod:`~protocol.relaying.relaying_bus` stands between a peer and its network, and :mod:`~protocol.relaying.relay` is its
core. A message gets its :mod:`~protocol.relaying.audiences`, and follows :mod:`~protocol.relaying.routes` as one of the
:mod:`~protocol.relaying.parcels`. Each :mod:`~protocol.relaying.link` sends them in :mod:`~protocol.relaying.frames`.
docs/radio.md follows a frame from one peer to the next.
"""
