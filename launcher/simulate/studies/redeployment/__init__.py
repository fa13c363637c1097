"""Measures how much the exact search saves over the thesis' searches."""
