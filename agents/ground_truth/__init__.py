"""What is true in a simulation, whatever the team believes?

Start with :mod:`agents.ground_truth.ground_truth`. Only :mod:`agents.composition` imports this folder, and no part of a
voter's mind can reach its values, except the simulated radio that is made here
(``tests/agents/test_ground_truth.py``).
"""
