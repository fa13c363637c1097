"""Points that stand for a region or for a probability: how to choose them, and how to sum them up.

Start with :mod:`planning.samples.clouds`.
"""
