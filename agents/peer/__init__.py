"""How is a peer put together, run as a process, and reached by the operators' orders?

Start with :mod:`agents.peer.voter_factory`. The process begins in :mod:`agents.peer.runtime`.
"""
