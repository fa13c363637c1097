"""Computes how far a person has walked, from the motion sensors that they carry.

:mod:`estimation.steps.detector` finds steps in raw readings, and :mod:`estimation.steps.reckoning` adds them up.
"""
