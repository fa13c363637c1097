"""The trace of a robot that drives into a bystander."""

import numpy as np

from agents.simulated.bystanders import bystanders_of
from agents.simulated.changing_floor import ChangingFloor
from agents.simulated.scenery import Scenery
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from tests.launcher.review.judging.two_storeys import walks
from tests.missions import make_mission

HALL = Environment([(-10, -10), (10, -10), (10, 10), (-10, 10)])
ROBOT = {"scanner": True, "body": "differential", "braking_s": 0.6, "robot_speed_m_s": 1.5}


def ramming_trace(**settings):
    """The robot drives straight at the walking bystander of a scenery."""
    scenery = Scenery(bystanders=1, starts=((-9.0, -9.0),))
    (one,) = bystanders_of(ChangingFloor(HALL), scenery, 0)
    sets_off_s = next(tenth / 10 for tenth in range(100) if one.place(tenth / 10) != one.place(0.0))
    start, there = (np.array(one.place(sets_off_s + after_s)) for after_s in (1.0, 2.0))
    records = walks(sets_off_s + 2.0, robot1=lambda t: tuple(there - 0.2 * (there - start) * (t - sets_off_s - 2.0)))
    mission = make_mission((-9, -9), (9, 9), [(0, 0)], **ROBOT | settings)
    return MissionTrace.of(records, mission, None, HALL, scenery)
