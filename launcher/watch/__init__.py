"""How do people watch a mission, and take a hand in it?

The operator has the :mod:`~launcher.watch.console` or :mod:`~launcher.watch.tak`, and the person has a
:mod:`~launcher.watch.device`.
"""
