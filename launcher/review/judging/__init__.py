"""Measures a recorded mission, explains its breaks of contact, and words its verdict.

Start with :mod:`launcher.review.judging.report`, which measures a mission. :mod:`launcher.review.judging.recordings`
merges and reads what its processes recorded.
"""
