"""A floor with one corner, and a walk round it."""

from planning.environment import Environment

CORNER = Environment([(0, 0), (24, 0), (24, 25), (21, 25), (21, 3), (0, 3)])
BASE = (1.0, 1.5)
GOAL = (22.5, 24.0)
