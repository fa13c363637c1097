"""Puts a mission's figures into words: the verdict, the tables, and the list of events.

Start with :mod:`launcher.review.judging.text.verdict`.
"""
