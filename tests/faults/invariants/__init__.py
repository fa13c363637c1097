"""The rules that a simulated mission must never break.

The rules inspect the peers of a simulation after every event. Start with :mod:`tests.faults.invariants.invariants`.
"""
