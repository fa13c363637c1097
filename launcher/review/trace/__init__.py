"""Reconstructs what happened in a mission, from its records alone.

A simulation and a finished run are read alike. Start with :mod:`launcher.review.trace.mission_trace`.
"""
