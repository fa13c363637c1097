"""How does a peer talk to its body, and what does it believe of what a driver says?

Start with :mod:`agents.hardware.checked_driver`.
"""
