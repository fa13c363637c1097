"""Repeats the thesis' experiments with Sightline's own algorithms.

Each study is one command, ``sightline study NAME``. A study writes figures, CSV files with the figures' data, and a
summary.
"""
