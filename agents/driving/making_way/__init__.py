"""How does a robot get out of the way of a person who waits for it?

Start with :mod:`agents.driving.making_way.impasse`.
"""
