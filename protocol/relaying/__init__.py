"""Gets each message to the peers that need it, over a radio that loses frames and has little capacity.

:mod:`~protocol.relaying.relaying_bus` stands between a peer and its network, and :mod:`~protocol.relaying.relay` is its
pure core. A message in transit is a *parcel* (:mod:`~protocol.relaying.parcels`). A parcel takes these steps from one
peer to the next:

1. The table of :mod:`protocol.messages.traffic` names the peers that need the message
   (:mod:`~protocol.relaying.audiences`). The sender signs and compresses the message's JSON.
2. The peer groups these addressees by the first hop of their routes (:mod:`~protocol.relaying.routes`).
3. On the link to each first hop (:mod:`~protocol.relaying.link`), the message waits in the queue of its urgency. If
   only the latest message of its kind counts, the message replaces an older one in the queue. The message waits up to
   0.1 s, so that other messages can share its frame. Orders, maydays and voice never wait.
4. The frame (:mod:`~protocol.relaying.frames`) has at most 1,400 bytes, and is encrypted for this neighbour. A key
   expression or a certificate travels in full only until the neighbour has it.
5. zenoh sends the frame as one UDP datagram (:mod:`protocol.buses.datagrams`).
6. The neighbour drops a frame that is forged or replayed. If the frame is valid, the neighbour delivers the messages
   that are addressed to it, and goes on with step 2.
7. The neighbour's next frame acknowledges this frame. A lost message is repeated until it expires.
"""
