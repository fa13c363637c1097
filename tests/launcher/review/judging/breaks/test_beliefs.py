"""What a team went by, from records whose distances are known."""

from __future__ import annotations

import pytest
from msgspec import structs

from launcher.review.judging.breaks.beliefs import TeamBelief, belief_at, describe_belief
from launcher.review.trace.mission_trace import MissionTrace
from tests.agents.conftest import make_mission
from tests.launcher.review.judging.locating.estimate_traces import an_estimate, around
from tests.launcher.review.judging.made_traces import decide, tracks


def test_the_latest_estimate_and_decision_before_the_moment_count() -> None:
    """The agent is at (t, 5), the middle of its set 0.3 m beside that, and relays are sent to (1, 1)."""
    records = [*tracks("agent", lambda time_s: (time_s, 5.0)), *tracks("robot1", lambda time_s: (1.0, 6.0 - time_s))]
    records += [*tracks("robot2", (1.1, 1.0)), (3.0, "base", an_estimate(3.0)), (4.0, "base", an_estimate(4.0))]
    records += [decide(2.0, 1, ("robot1", "robot2")), decide(5.0, 2, ())]
    trace = MissionTrace.of(records, structs.replace(make_mission(), motion="stages"))
    assert belief_at(trace, 1.0) is None
    believed = belief_at(trace, 3.0)
    assert believed is not None
    assert (believed.region_m2, believed.off_m, believed.planned_s) == (4.0, pytest.approx(0.3), 1.0)
    assert (believed.relays, believed.missing) == (2, {"robot1": pytest.approx(2.0)})
    assert describe_belief(believed) == (
        "the estimate covered 4.0 m² and contained the person (its centre was 0.3 m off); "
        "relays had not yet reached the positions ordered 1.0 s earlier: robot1 (2.0 m)"
    )
    arrived = belief_at(trace, 4.9)
    assert arrived is not None and arrived.missing == {}
    assert describe_belief(arrived).endswith("all relays were at the positions ordered 2.9 s earlier")
    alone = belief_at(trace, 6.0)
    assert alone == TeamBelief(region_m2=4.0, off_m=pytest.approx(2.0224, abs=1e-4), inside=True, planned_s=1.0)
    assert describe_belief(alone).endswith("the leader had ordered no relay for the last 1.0 s")
    assert describe_belief(TeamBelief(region_m2=1.0)).endswith("; no leader had planned yet")


@pytest.mark.parametrize(("near_x", "said"), [(3.0, "contained"), (13.0, "missed")])
def test_a_region_whose_middle_is_far_may_contain_the_agent_or_not(near_x: float, said: str) -> None:
    pieces = an_estimate(3.0, center=(23.0, 5.0), rings=(around(near_x, 5.0), around(43.0, 5.0)))
    records = [*tracks("agent", lambda time_s: (time_s, 5.0)), (3.0, "base", pieces)]
    believed = belief_at(MissionTrace.of(records, make_mission()), 3.0)
    assert believed is not None
    assert f"and {said} the person (its centre was 20.0 m off)" in describe_belief(believed)
