"""How does a message reach the peers that need it, over a radio that loses frames and has little room?

:mod:`~protocol.relaying.relaying_bus` stands between a peer and its network, and :mod:`~protocol.relaying.relay` is its
core. A message gets its :mod:`~protocol.relaying.audiences`, and follows :mod:`~protocol.relaying.routes` as one of the
:mod:`~protocol.relaying.parcels`. Each :mod:`~protocol.relaying.link` sends them in :mod:`~protocol.relaying.frames`.
A message takes these steps from one peer to the next:

1. The table of :mod:`protocol.messages.traffic` names the peers that need it. Its origin signs and packs its JSON.
2. The peer splits those peers by the neighbours with which their routes begin.
3. On each of these links, the message waits by its urgency, and replaces an older one of which only the latest counts.
   It waits up to 0.1 s for others to share its frame. Orders, maydays and voice never wait.
4. The frame has at most 1,400 bytes, and is encrypted for this neighbour. A key expression or a certificate travels in
   full only until the neighbour has it.
5. zenoh sends the frame as one UDP datagram (:mod:`protocol.buses.datagrams`).
6. The neighbour drops what is forged or replayed, delivers the message if it needs it, and goes on with step 2.
7. The neighbour's next frame acknowledges this one. What is lost is repeated while it is young.
"""
