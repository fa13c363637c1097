"""Divides a map into convex cells, and finds which of them see each other completely.

Start with :mod:`planning.cells.decomposition` (thesis §3.2); :mod:`planning.cells.mutual_visibility` makes a graph of
the cells.
"""
