"""Starts, supervises and observes the processes of a live team.

Start with :mod:`launcher.run.live.run`.
"""
