"""Whom does a fault hit, if it names a role? The answer is the same for simulated and live teams.

Start with :mod:`launcher.faults.true_roles`.
"""
