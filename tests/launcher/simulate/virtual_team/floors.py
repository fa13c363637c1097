"""Floors that several tests of whole missions share."""

from __future__ import annotations

from planning.environment import Environment

ROOMS = Environment(
    [(0, 0), (8, 0), (8, 2), (5.6, 2), (5.6, 2.2), (9, 2.2), (9, 6), (2, 6), (2, 2.2), (4.4, 2.2), (4.4, 2), (0, 2)]
)
"""A corridor, and a room behind a door of 1.2 m."""


SNAKE = Environment(
    [(0, 0), (15, 0), (15, 8), (0, 8)],
    [[(4, 0.01), (4.2, 0.01), (4.2, 6), (4, 6)], [(9, 2), (9.2, 2), (9.2, 7.99), (9, 7.99)]],
    name="snake",
)
