"""Works out where the person can be, from ranges and walls.

Start with :mod:`agents.sensing.shared_estimate`.
"""
