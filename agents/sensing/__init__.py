"""Where can the person be, given ranges and walls?

Start with :mod:`agents.sensing.shared_estimate`.
"""
