"""Runs a series of plans without a simulation."""

import numpy as np

from agents.peer.composition import Casting
from agents.policies.onset import Onset
from planning.paths.polyline import tail, walk
from tests.missions import make_mission
from tests.plan_requests import make_request

PERIOD_S = 0.5


def drive(floor, base, route, robots, plans, request=None, **settings):
    """The positions (1 + plans, members, 2) of the base station, the person and the robots, in a series of plans.

    Between two plans, the person walks on along an announced route at 1 m/s, and the robots drive towards their goals.
    ``request`` has further fields of each plan request, and ``settings`` those of the mission.
    """
    mission = make_mission(base, route[0], robots, without=("posts",), **settings)
    team = Casting(mission, floor)
    places = {f"robot{number}": one for number, one in enumerate(robots, 1)}
    positions = [[base, route[0], *robots]]
    fields = request or {}

    for step in range(plans):
        onset = Onset(0, 0, 0, {"base": base, **places})
        ahead = map(tuple, tail(route, PERIOD_S * step).tolist())
        result = team.team_planner().plan(make_request(team, onset, ahead, time_s=PERIOD_S * step, **fields))
        fields = {**fields, "previous": result.plan, "memory": result.memory}

        for one in result.plan.placements:
            path = team.roadmap.graph.geodesics.path(places[one.robot], one.position)
            places[one.robot] = tuple(walk(path, [PERIOD_S * mission.robot_speed_m_s])[0].tolist())
        positions.append([base, tail(route, PERIOD_S * (step + 1))[0], *places.values()])
    return np.array(positions)
