"""Shortest paths among walls.

Start with :mod:`planning.paths.geodesic`; :mod:`planning.paths.polyline` measures given paths.
"""
