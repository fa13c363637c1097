"""The thesis' methods, as reference implementations. A team loads them only if its scenario asks for one.

Start with :mod:`agents.thesis.policy`.
"""
