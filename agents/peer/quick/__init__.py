"""How is a team put together for a quick tour, which has no messages, no election, and one estimate?

Start with :mod:`agents.peer.quick.quick_minds`.
"""
