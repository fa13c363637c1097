"""Schedules robots on given paths, by deciding which of them waits for which.

Start with :mod:`planning.scheduling.schedule`.
"""
