"""How does the thesis do it? A team loads these reference implementations only if its scenario asks for one.

Start with :mod:`agents.thesis.policy`.
"""
