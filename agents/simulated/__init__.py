"""What is true in a simulation, whatever the team believes? No part of a voter's mind can reach it.

Start with :mod:`agents.simulated.ground_truth`.
"""
