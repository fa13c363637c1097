"""Planners, plans and a corridor for the tests of the leader's planning job."""

from functools import cache

from msgspec import structs

from agents.peer.composition import Casting
from protocol.messages import Placement, Plan
from tests.agents.thesis.stages.planned_motions import HALL, make_planner
from tests.plan_requests import make_request


def corridor(width_m):
    """It ends in a hall at x = 20 m."""
    return [(0, 0), (26, 0), (26, 6), (20, 6), (20, width_m), (0, width_m)]


@cache
def cast(**settings):
    return Casting(structs.replace(make_planner(HALL)[1], **settings), HALL)


def plan(team, onset, *target, **fields):
    return team.team_planner().plan(make_request(team, onset, *target, **fields))


def plan_of(goals, spares=(), **fields):
    placements = tuple(Placement(robot=name, position=goal, spare=name in spares) for name, goal in goals.items())
    return Plan(**{"placements": placements, "edges": (), "cost": 0.0, "relays_needed": 1} | fields)
