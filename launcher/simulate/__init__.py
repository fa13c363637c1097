"""Simulated missions, and the commands that rest on them.

:mod:`~launcher.simulate.virtual_team` runs one mission. :mod:`~launcher.simulate.workers` runs many missions, for
:mod:`~launcher.simulate.sizing` and :mod:`~launcher.simulate.evaluation`. :mod:`~launcher.simulate.studies` repeats the
experiments of the thesis. :mod:`~launcher.simulate.fast_world` tries a policy without peers, and
:mod:`~launcher.simulate.training` offers that world to libraries for reinforcement learning.
"""
