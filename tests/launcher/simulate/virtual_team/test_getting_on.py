"""Staged rings on which the robots do not leave an agent who needs them, and the agent gets on."""

import numpy as np
import pytest

from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from tests.places import ROOT

pytestmark = pytest.mark.long

FURNISHED_RING = ROOT / "tests" / "figures" / "floors" / "floor12_as_it_is.json"

FAR_END = """
base.position = [25.9, 1.3]
robots = { starts = [[29.7, 21.0], [29.4, 6.3]], profile = "jackal", scanner = true }
radio = { model = "path-loss", links = "radio", power_dbm = 9, wall_db = 6.5 }
world.radio = { model = "traced", wall_db = 18, shadowing_db = 0 }
[agent]
start = [20.0, 21.0]
behaviour = "script"
goals = [[4.2, 14.0]]
announces = false
heeds = true
speed_m_s = 1.3
"""
"""The team's formula takes the ring's core for one thin wall, so it predicts a link from the rooms south of it."""

AGENTS = {
    "person": '[ranging]\ntag = "helmet"\nsimulated.model = "building"',
    "robot": 'kind = "robot"\nradius_m = 0.3',
}

NARROW_RING = Environment(
    [(0, 0), (38.6, 0), (38.6, -0.2), (32, -0.2), (32, -8), (40, -8), (40, 14), (0, 14)],
    [[(1.8, 1.8), (1.8, 12.2), (38.2, 12.2), (38.2, 1.8)]],
)
"""A ring with a room behind its south-eastern corner. A dead Jackal leaves no room for another in these corridors."""

WRECK = """
base.position = [1.0, 0.9]
robots = { starts = [[34.0, 0.9], [14.0, 0.9], [10.0, 0.9]], profile = "jackal", scanner = true }
radio = { model = "path-loss", links = "radio", wall_db = 20 }
faults = [{ kind = "kill", who = "robot1", at_s = 3.5 }]
[agent]
start = [37.0, 0.9]
behaviour = "script"
goals = [[36.0, -3.0]]
announces = false
heeds = true
speed_m_s = 1.0
"""

WIDE_RING = Environment([(0, 0), (32, 0), (32, 22), (0, 22)], [[(4, 4), (4, 19), (29, 19), (29, 4)]])

BY_SIGHT = """
base.position = [16.0, 2.0]
radio.model = "sight"
agent = { start = [2.0, 6.0], behaviour = "script", goals = [[24.0, 20.5]], announces = false, speed_m_s = 1.3 }
[robots]
starts = [[2.0, 2.0], [2.0, 4.0], [18.0, 2.0], [20.0, 2.0], [22.0, 2.0]]
speed_m_s = 1.5
radius_m = 0.17
scanner = true
"""


@pytest.fixture
def run(tmp_path):
    def run(floor, text, duration_s):
        floor.save(tmp_path / "floor.json")
        (tmp_path / "ring.toml").write_text(f'map = "floor.json"\n{text}')
        ready = prepare(tmp_path / "ring.toml", lambda _: None)
        faults = Timetable(faults=ready.scenario.faults)
        trace = simulate(ready.mission, ready.environment, casting=ready.casting, duration_s=duration_s, faults=faults)

        metrics = measure(trace, ready.environment)
        assert not metrics.failures and not metrics.first_errors
        times_s = np.arange(0.0, duration_s, 0.5)
        return trace, metrics, {one.peer: one.positions_at(times_s) for one in trace.trails}

    return run


@pytest.mark.parametrize("agent", AGENTS)
def test_the_last_relay_stays_for_an_agent_at_the_far_end_of_a_ring(run, agent):
    trace, metrics, tracks = run(Environment.load(FURNISHED_RING), FAR_END + AGENTS[agent], 28.0)
    advice = [one for _, one in trace.persons["agent"].advised]

    assert any(one.source == "failed_link" for one in advice), "the link has come to its end"
    assert tracks["robot1"][:, 1].min() > 18.0
    assert max((one.lasted_s for one in metrics.chain_breaks), default=0.0) < 5.0


def test_the_robots_drive_up_to_a_wreck_in_a_corridor_and_the_person_walks_on(run):
    _, metrics, tracks = run(NARROW_RING, WRECK, 24.0)

    assert metrics.holding["agent"].held_s > 1.0, "the death has held the person"
    assert tracks["robot2"][:, 0].min() > 13.0 and tracks["robot2"][-1, 0] > 28.0
    assert tracks["agent"][-1] == pytest.approx((36.0, -3.0), abs=0.5)


def test_spares_that_are_left_behind_meet_the_person_from_the_other_side(run):
    _, _, tracks = run(WIDE_RING, BY_SIGHT, 15.0)
    ends = np.array([tracks[name][-1] for name in ("robot3", "robot4", "robot5")])

    assert tracks["agent"][-1, 1] > 17.0, "the person has come to the northern corridor"
    assert (ends[:, 0] > 28.0).sum() == 2, "one spare holds the south-eastern corner, and one has gone round it"
    assert ends[:, 1].max() > 8.0
