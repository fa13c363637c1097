"""Repeats the thesis' experiments with Sightline's own algorithms.

Each study is one command, ``sightline study NAME``. It writes figures, the CSV files that they are drawn from, and a
summary.
"""
