"""How does a robot steer itself? It chooses a motion by cost terms, and drives it as fast as its limits allow.

:mod:`agents.steering.pilot` is the pure core, and :mod:`agents.steering.steered_robot` makes it a part of a peer.
"""
