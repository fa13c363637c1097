"""Where can the person be? The feasible set has all positions that agree with the ranges and the walls.

Start with :mod:`agents.belief.locating.shared_estimate`.
"""
