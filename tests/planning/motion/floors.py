"""A floor for robots of two sizes."""

from planning.environment import Environment

FLOOR = Environment(
    [(0, 0), (6, 0), (6, 2.6), (6.2, 2.6), (6.2, 0), (10, 0), (10, 6), (6.2, 6), (6.2, 3.4), (6, 3.4), (6, 6), (0, 6)]
)
"""Rooms of 36 m² and 22.8 m², with a door of 0.8 m between them."""
