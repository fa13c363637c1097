"""What does only a simulation have? Its ground truth: floor, bodies, people and radios.

No component of a voter's role can read it. Start with :mod:`agents.simulated.ground_truth`.
"""
