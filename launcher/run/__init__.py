"""Runs a mission with real processes.

:mod:`~launcher.run.live` starts and supervises the peers, :mod:`~launcher.run.hosts` spreads them over several hosts,
and :mod:`~launcher.run.uwb` tries a ranging kit beforehand.
"""
