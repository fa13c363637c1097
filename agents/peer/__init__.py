"""The factories that compose a peer, and the code that runs a peer as a process.

Start with :mod:`agents.peer.voter_factory`.
"""
