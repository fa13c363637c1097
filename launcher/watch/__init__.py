"""The interfaces through which people watch a mission and take part in it.

The operator has the :mod:`~launcher.watch.console` or :mod:`~launcher.watch.tak`, and the person has a
:mod:`~launcher.watch.device`.
"""
