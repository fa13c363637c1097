"""Runs the filters on data sets of measured ranges."""
