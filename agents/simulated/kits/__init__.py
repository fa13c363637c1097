"""What plays a ranging kit while the person is simulated?

A stand-in speaks the kit's wire format behind a pseudo-terminal (:mod:`agents.peer.stand_in`), so a live peer uses the
same driver as with hardware.
"""
