"""How is a peer put together, and how does it run as a process?

Start with :mod:`agents.peer.voter_factory`.
"""
