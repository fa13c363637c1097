"""A robot on wheels that drives in stages follows a walking person, and drives into nobody who turns round."""

import numpy as np
import pytest

from agents.core.wheel_limits import OFF_M, braking_m, braking_s
from agents.leader.foresight import cost_terms
from agents.leader.foresight.cost_term import CostTerm
from agents.mission import RangingModel, Replay, Scripted
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.guard.tracks import PERSON_M_S2
from tests.further import further_but
from tests.missions import make_mission

CORRIDOR = Environment([(0, 1.2), (30, 1.2), (30, 2.8), (0, 2.8)])
WHEELS = {"body": "differential", "robot_speed_m_s": 1.5, "agent_speed_m_s": 1.3, "robot_radius_m": 0.17}
WHEELS |= {"tracking_error_m": OFF_M, "braking_s": braking_s(1.5), "braking_m": braking_m(1.5)}
WHEELS |= {"pose_noise_m": 0.02, "pose_error_m": 0.06, "ranging": RangingModel(needs_sight=True), "motion": "stages"}


class Tailgate(CostTerm):
    """Sends the robot straight at the person, so that only the right of way keeps it off."""

    name = "tailgate"

    def cost(self, robot):
        return 30.0 * np.abs(robot.goals[:, 1] - 2.0) - 20.0 * robot.goals[:, 0]


def turn_round(at_s, gain_m_s2):
    """A person who heeds nobody: east, and from some time on back again at 1.3 m/s.

    At the greatest speed from the start, the replay would lag behind its track, and then turn round in no time.
    """
    times_s = np.arange(0.0, 10.0, 0.05)
    speeds_m_s = np.clip(1.25 - gain_m_s2 * (times_s - at_s), -1.3, 1.25)
    track = np.column_stack([times_s, 5.0 + 0.05 * np.cumsum(speeds_m_s), np.full(len(times_s), 2.0)])
    return Replay(track=tuple(map(tuple, track.tolist())))


@pytest.mark.long
@pytest.mark.parametrize("announces", [False, True])
@pytest.mark.parametrize("person", ["simulated", "recorded"])
@pytest.mark.parametrize("seed", further_but([0], range(3)))
def test_a_robot_close_behind_stands_before_a_person_who_turns_round_reaches_it(monkeypatch, seed, person, announces):
    """Today's simulated person turns in no time, but stops before a robot. The recorded one walks through it."""
    monkeypatch.setattr(cost_terms, "COST_TERMS", (Tailgate, *cost_terms.COST_TERMS))
    at_s = 7.0 + 0.083 * seed
    behaviour = Scripted(goals=((5.0 + 1.3 * at_s, 2.0), (5.0, 2.0)), pause_s=0.0, start_after_s=0.0)
    if person == "recorded":
        behaviour = turn_round(at_s, PERSON_M_S2)
    mission = make_mission((1.0, 2.0), (5.0, 2.0), [(3.3, 2.0)], behaviour=behaviour, announces=announces, **WHEELS)
    trace = simulate(mission, CORRIDOR, duration_s=9.5, seed=seed)
    before_s = np.linspace(at_s - 2.0, at_s, 21)
    ahead, behind = (np.interp(before_s, trail.times_s, trail.positions[:, 0]) for trail in trace.trails[1:])
    assert 1.2 < np.mean(ahead - behind) < 2.5
    assert measure(trace, CORRIDOR).robot_drove == ()
