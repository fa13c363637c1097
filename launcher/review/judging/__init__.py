"""Measures a recorded mission, explains its breaks of contact, and writes its verdict.

Start with :mod:`launcher.review.judging.report`, which measures a mission. :mod:`launcher.review.judging.recordings`
merges and reads what the mission's processes recorded.
"""
