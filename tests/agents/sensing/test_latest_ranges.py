"""What a robot's own ranges tell of the gap between it and the agent."""

import pytest

from agents.sensing.shared_estimate import SharedEstimate
from agents.sensing.sighted_set import AgentSight
from estimation.measurements.learned_bounds import LATE_M
from tests.agents.sensing.estimate_team import AGENT_RADIUS_M, CORNER, make_mission


@pytest.mark.parametrize(("needs_sight", "least_m"), [(True, 1.9), (False, 1.9 - LATE_M)])
def test_the_gap_has_the_radios_bound_but_no_pose_error_and_no_long_outlier(needs_sight, least_m):
    mission = make_mission(0, needs_sight=needs_sight)
    sight = AgentSight(CORNER, CORNER.inflated(AGENT_RADIUS_M), 0.15, mission.ranging)
    estimate = SharedEstimate(mission, "base", 0, sight)
    assert estimate.least_distance(0.0) is None
    for step, range_m in enumerate([2.0, 2.0, 2.0, 5.0]):
        estimate.measured((9.0, 1.0), range_m, 0.1 + 0.15, 0.25 * step)
    assert estimate.least_distance(0.8) == pytest.approx((least_m, 0.75))
    assert estimate.least_distance(1.5) is None
