"""Cost terms for tests, and a hall in which a person stands."""

import sys

import numpy as np

from agents.core.plug_ins import PolicyChoice
from agents.peer.composition import Casting
from agents.policies.onset import Onset
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.missions import make_mission
from tests.plan_requests import make_request

HERE = __name__

HALL = Environment([(0, 0), (20, 0), (20, 8), (0, 8)])
BASE = (1.0, 4.0)
PERSON = (16.0, 4.0)

PLANNERS = {
    "policy": {"robot_speed_m_s": 1.5},
    "posts": {"robot_speed_m_s": 0.4, "radio": RadioModel(model="path-loss", links="radio")},
}
"""The source of a team's tasks → settings of a mission whose robots get their goals from that planner."""


def plan_in_hall(planner, options, robots=((6.0, 4.0),)):
    """The result of the first plan for robots at these positions."""
    choice = PolicyChoice(policy="foresight", options=options)
    team = Casting(make_mission(BASE, PERSON, robots, policy=choice, **PLANNERS[planner]), HALL)
    places = {f"robot{number}": position for number, position in enumerate(robots, 1)}
    result = team.team_planner().plan(make_request(team, Onset(0, 0, 0, {"base": BASE, **places}), [PERSON]))
    assert {task.source for task in result.tasks} == {planner}
    return result


class Eastward:
    """Each metre to the east is worth a metre of driving."""

    def __init__(self, site):
        self.site = site

    def cost(self, positions, _robot, _situation):
        return self.price(positions)

    def price(self, positions):
        return -positions[:, 0]


class Northward(Eastward):
    def price(self, positions):
        return -positions[:, 1]


class Gathering(Eastward):
    def price(self, positions):
        return 1e3 * np.hypot(*(positions - (7.0, 4.0)).T)


class ApartByName(Eastward):
    def cost(self, positions, robot, situation):
        assert situation.agent == PERSON and self.site.base == BASE
        north_m = positions[:, 1] - situation.robots[robot][1]
        return (-north_m if robot == "robot1" else north_m).tolist()


class Scribbling(Eastward):
    def price(self, positions):
        positions[:] = 0.0
        return positions[:, 0]


class Raising(Eastward):
    def price(self, _positions):
        raise KeyError("no such room")


class Unbuildable(Eastward):
    def __init__(self, _site):
        raise OSError("no such file")


class RaisingLater(Eastward):
    def cost(self, positions, _robot, situation):
        return np.zeros(len(positions) // (situation.time_s < 1.0))


class Exiting(Eastward):
    def price(self, _positions):
        sys.exit(3)


class Silent(Eastward):
    def price(self, _positions):
        return None


class Scalar(Eastward):
    def price(self, _positions):
        return 1.0


class Column(Eastward):
    def price(self, positions):
        return positions[:, :1]


class Undefined(Eastward):
    def price(self, positions):
        return np.full(len(positions), np.nan)


class Forbidding(Eastward):
    def price(self, positions):
        return np.where(positions[:, 0] > 7.0, np.inf, 0.0)


class Demanding(Eastward):
    def __init__(self, site, room): ...
