"""A mission along a corridor with bends."""

from functools import cache

from agents.mission import Scripted
from agents.peer.composition import Casting
from planning.environment import Environment
from tests.missions import make_mission

BENDS = Environment([(0, 0), (10, 0), (10, 7), (18, 7), (18, 10), (7, 10), (7, 3), (0, 3)], name="bends")
"""A corridor that turns left, then right."""

BASE = (0.5, 1.5)
GOAL = (16.0, 7.5)
MISSION = make_mission(
    BASE, (3.0, 2.3), [(2.5, 0.7), (1.7, 0.7), (0.9, 0.7)], behaviour=Scripted(goals=(GOAL,), start_after_s=2.0)
)


@cache
def casting():
    return Casting(MISSION, BENDS)
