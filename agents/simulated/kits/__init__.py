"""Stand-ins for ranging kits, for live runs with a simulated person.

A stand-in speaks the kit's wire format behind a pseudo-terminal (:mod:`agents.peer.stand_in`), so a live peer uses the
same driver as with hardware.
"""
