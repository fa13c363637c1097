"""Rooms with two doors, and dead robots that block them."""

from functools import cache

from agents.policies.fleet import RobotKind
from planning.environment import Environment
from planning.placements.compiled_map import CompiledMap

ROOMS = Environment(
    [(0, 0), (6, 0), (6, 1), (6.4, 1), (6.4, 0), (12, 0), (12, 8), (6.4, 8), (6.4, 7), (6, 7), (6, 8), (0, 8)],
    [[(6, 2), (6.4, 2), (6.4, 6), (6, 6)]],
)
"""Two rooms, and two doors of 1 m between them."""
WEST = (4.0, 1.5)
EAST = (8.0, 1.5)
RADIUS_M = 0.2


def dead(x, y):
    return x, y, x, y, 0.25


SOUTH_DOOR = dead(6.2, 1.5)
NORTH_DOOR = dead(6.2, 6.5)


@cache
def kind():
    graph = CompiledMap(ROOMS, "inflection", RADIUS_M, containing=WEST).point_placements(None)
    return RobotKind(1.0, RADIUS_M, 0.0, graph)
