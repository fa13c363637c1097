"""Runs many missions at once, on this machine or on a cluster.

Start with :mod:`launcher.simulate.workers.machines`.
"""
