"""Checks the radios, barometers and processors of all hosts.

Start with :mod:`launcher.run.hosts.kit.checks`. Each host makes a :mod:`~launcher.run.hosts.kit.survey`, and ``doctor``
judges them all together.
"""
