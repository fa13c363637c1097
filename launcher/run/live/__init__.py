"""How do the processes of a team run?

Start with :mod:`launcher.run.live.run`.
"""
