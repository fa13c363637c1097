"""Merges and reads a mission's recordings, and stores the mission and its breaks in them.

Start with :mod:`launcher.review.judging.storage.recordings`.
"""
