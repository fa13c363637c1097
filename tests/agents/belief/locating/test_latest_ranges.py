"""What a robot's own ranges tell of the gap between it and the agent."""

import pytest
from msgspec import structs

from agents.belief.locating.sighted_set import AgentSight
from agents.hardware.path_follower import Leg
from agents.mission import brief
from agents.thesis.stages.right_of_way import RightOfWay
from estimation.measurements.learned_bounds import LATE_M
from planning.environment import Environment
from tests.agents.belief.locating.estimate_team import AGENT_RADIUS_M, CORNER, make_estimate, make_mission, settle
from tests.agents.thesis.stages.floors import floor_of
from tests.missions import hazard_finder, steered_body


@pytest.mark.parametrize(("needs_sight", "least_m"), [(True, 1.9), (False, 1.9 - LATE_M)])
def test_the_gap_has_the_radios_bound_but_no_pose_error(needs_sight, least_m):
    mission = make_mission(0, needs_sight=needs_sight)
    sight = AgentSight(CORNER, CORNER.inflated(AGENT_RADIUS_M), 0.15, mission.ranging)
    estimate = make_estimate(mission, "base", 0, sight)
    assert estimate.receding((9.0, 1.0), 0.0) is None

    for step, range_m in enumerate([2.0, 2.0, 2.0, 5.0]):
        estimate.measured((9.0, 1.0), range_m, 0.1 + 0.15, 0.25 * step)
    assert estimate.receding((9.0, 1.0), 0.8).least_m == pytest.approx(least_m)  # the last range is an outlier
    assert estimate.receding((9.0, 1.0), 1.6) is None


@pytest.mark.long
@pytest.mark.parametrize(("outlier_m", "round_trip_s"), [(0.0, 0.0), (2.0, 0.0), (0.0, 0.25)])
@pytest.mark.parametrize("walks_m_s", [0.0, 1.0])
def test_neither_an_outlier_nor_a_late_answer_lets_a_robot_drive_into_the_agent(outlier_m, round_trip_s, walks_m_s):
    """They come straight at each other, and all ranges read long."""
    hall = Environment([(0, 0), (20, 0), (20, 20), (0, 20)])
    mission = make_mission(0, needs_sight=True)
    mission = structs.replace(mission, pose_error_m=0.15, robot_speed_m_s=1.4, agent_speed_m_s=1.0)
    sight = AgentSight(hall, hall.inflated(AGENT_RADIUS_M), 0.15, mission.ranging, 1.0)
    for start_m in (5.0, 5.15, 5.3, 5.45):
        estimate = make_estimate(mission, "base", 0, sight)
        x = 2.0
        agent_x = start_m
        speed_m_s = 0.0
        asked = []
        rule = RightOfWay(steered_body(mission), brief(mission).rates, floor_of(hall), hazard_finder(mission, estimate))
        wrong_m = outlier_m
        for step in range(80):
            now_s = 0.05 * step
            is_near = agent_x - x < 1.3
            if step % 5 == 0:
                asked.append((now_s, (x, 10.0), agent_x - x + 0.1 + wrong_m * is_near))
                wrong_m *= not is_near
            if asked and now_s >= asked[0][0] + round_trip_s - 1e-9:
                estimate.measured(*asked.pop(0)[1:], 0.1 + round_trip_s + 0.15, now_s)
                settle(estimate, now_s)
            if step > 20 and step % 2:
                speed_m_s = rule.grant(Leg((1.4, 0.0), 9.0), (x, 10.0), now_s).velocity[0]
            x, agent_x = x + 0.05 * speed_m_s, agent_x - 0.05 * walks_m_s * (step > 20 and agent_x - x > 0.3)
            assert speed_m_s == 0.0 or agent_x - x > mission.robot_radius_m + AGENT_RADIUS_M
        assert x > 2.5
