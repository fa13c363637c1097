"""Measures a recorded mission, explains its breaks of contact, and writes its verdict.

Start with :mod:`~launcher.review.judging.report`, which measures a mission. It gathers the results of
:mod:`~launcher.review.judging.safety`, :mod:`~launcher.review.judging.locating`, :mod:`~launcher.review.judging.breaks`
and :mod:`~launcher.review.judging.figures`. :mod:`~launcher.review.judging.text` puts them into words, and
:mod:`~launcher.review.judging.storage` reads the recordings.
"""
