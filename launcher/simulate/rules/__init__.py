"""Which rules must a simulated mission never break?

The rules look into the peers of a simulation after every event. Start with :mod:`launcher.simulate.rules.invariants`.
"""
