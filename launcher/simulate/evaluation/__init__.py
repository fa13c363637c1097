"""Compares policies and estimators over maps, behaviours and team sizes.

Start with :mod:`launcher.simulate.evaluation.evaluate`.
"""
