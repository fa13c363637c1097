"""Teams with the full planner whose words need the chain."""

import networkx
import pytest
from msgspec import structs

from agents.mission import Scripted
from launcher.describe.scenario_file.fault_timetable import Kill, Timetable
from launcher.review.judging.report import measure
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from tests.further import further_but
from tests.missions import make_mission

SIGHT = RadioModel(model="sight")

STAIRS = Environment(
    [(0, 0), (9, 0), (9, 8), (17, 8), (17, 16), (25, 16), (25, 17), (16, 17), (16, 9), (8, 9), (8, 1), (0, 1)]
)
"""A narrow corridor with four corners."""


@pytest.mark.long
@pytest.mark.parametrize("seed", further_but([0], range(3)))
def test_over_four_hops_a_lost_leader_is_replaced_within_two_seconds(seed):
    corners = [(8.5, 0.5), (8.5, 8.5), (16.5, 8.5), (16.5, 16.5)]
    mission = make_mission((0.5, 0.5), (24.5, 16.5), [(2.0, 0.5), *corners], radio=SIGHT)
    faults = Timetable(faults=(Kill(at_s=2.0 + 0.1 * seed, who="leader"),))
    trace = simulate(mission, STAIRS, duration_s=5.0, seed=seed, faults=faults)
    robots = [trail.positions[-1] for trail in trace.trails if trail.role == "robot"]
    assert networkx.diameter(networkx.from_numpy_array(STAIRS.visibility_matrix(robots))) == 4
    figures = measure(trace, STAIRS)
    assert not figures.failures
    (takeover,) = figures.takeovers
    assert takeover.took_s < 2.0


@pytest.mark.parametrize("motion", ["steering", "stages"])
def test_the_chain_is_made_to_an_announcing_agent_that_starts_where_nobody_hears_it(motion):
    mission = make_mission((0.5, 0.5), (8.5, 7.0), [(5.0, 0.5)], radio=SIGHT, motion=motion)
    robot = simulate(mission, STAIRS, duration_s=7.0).trails[2].positions[-1]
    assert STAIRS.line_of_sight(robot, [(0.5, 0.5), (8.5, 7.0)]).all()


@pytest.mark.long
@pytest.mark.parametrize("motion", ["steering", "stages"])
def test_a_slow_robot_drives_on_after_an_announcing_agent_has_walked_out_of_hearing(motion):
    walk = {
        "behaviour": Scripted(goals=((8.5, 7.0),), start_after_s=0.5),
        "agent_speed_m_s": 1.3,
        "robot_speed_m_s": 0.5,
    }
    mission = make_mission((0.5, 0.5), (7.0, 0.5), [(3.0, 0.5)], radio=SIGHT, motion=motion, **walk)
    robot = simulate(mission, STAIRS, duration_s=15.0).trails[2].positions[-1]
    assert STAIRS.line_of_sight(robot, [(0.5, 0.5), (8.5, 7.0)]).all()


def test_an_agent_that_stays_unheard_is_warned_of():
    mission = make_mission((0.5, 0.5), (24.5, 16.5), [(5.0, 0.5)], radio=SIGHT)
    logs = simulate(structs.replace(mission, control_hz=2.0), STAIRS, duration_s=12.0).logs
    assert any(line.level == "warning" and "no signal from the person yet" in line.text for _, _, line in logs)


@pytest.mark.long
def test_the_search_at_the_start_is_no_warning():
    mission = make_mission((0.5, 0.5), (24.5, 16.5), [(5.0, 0.5)], radio=SIGHT, announces=False)
    logs = simulate(structs.replace(mission, control_hz=2.0), STAIRS, duration_s=12.0).logs
    assert [line.level for _, _, line in logs if "out of sight" in line.text] == ["info"]
