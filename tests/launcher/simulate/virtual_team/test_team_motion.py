"""A team that drives in stages, in virtual time: discs stay apart and all are one network, whoever is lost or late.

Bodies are looked at fifty times a second, between what they record too.
"""

from __future__ import annotations

import pytest
import shapely

from agents.core.records import Ordered, TermChange
from launcher.describe.scenario_file.fault_timetable import Fault, Kill, Partition
from launcher.simulate.virtual_team import simulate
from tests.further import further
from tests.launcher.simulate.virtual_team.staged_missions import Stage, mission, office


def test_nobody_touches_anybody_and_the_network_is_certified() -> None:
    stage = Stage(3)
    stage.run(15.0)
    assert stage.nearest_m > 0.4 - 1e-6
    metrics = stage.measure()
    assert not metrics.failures
    assert (metrics.plans, metrics.errors) == (1, 0)
    assert metrics.motions > 10
    assert metrics.total_distance_m > 10.0
    assert metrics.certified is not None
    assert metrics.certified.team > 0.95
    assert metrics.certified.agent <= metrics.certified.team <= metrics.certified.chain
    assert metrics.since_first_deployment is not None
    assert metrics.since_first_deployment.chain_connected > 0.97


CUT_OFF = Partition(at_s=6.0, for_s=7.0, group=("robot2",))
"""Nobody hears it any more, nor it anybody."""
CRASH = Kill(at_s=6.0, for_s=7.0, who="robot2")
"""The mind is gone, and the body stands when its last command has run out."""


@pytest.mark.long
@pytest.mark.parametrize("harm", [CUT_OFF, *further(CRASH)])
def test_a_robot_that_is_lost_is_in_nobodys_way_and_taken_in_again(harm: Fault) -> None:
    stage = Stage(4, harm)
    stage.run(17.0)
    assert stage.nearest_m > 0.4 - 1e-6
    orders = [(time_s, record.motion) for time_s, _, record in stage.records if isinstance(record, Ordered)]
    members = [(motion.plan, {way.member for way in motion.ways if way.scheduled}) for _, motion in orders]
    taken = dict.fromkeys((plan, "robot2" in among) for plan, among in members)
    assert [*taken] == [(0, True), (1, False), (1, True)], "the others need not stop for it"
    assert any(way.member == "robot2" and not way.scheduled for _, motion in orders for way in motion.ways)
    metrics = stage.measure()
    assert metrics.errors == 0
    assert not metrics.failures


@pytest.mark.long
@pytest.mark.parametrize("deaths", [*further(1), 2])
def test_a_leader_that_dies_in_motion_is_replaced_and_the_team_drives_on(deaths: int) -> None:
    """Nobody touches anybody, the chain holds all the same, and each epoch's plans begin from a standstill."""
    faults = [Kill(at_s=at_s, for_s=1.0, who="leader") for at_s in (5.0, 9.0)[:deaths]]
    stage = Stage(4, *faults)
    stage.run(20.0)  # until the agent has left the lobby again
    assert stage.nearest_m > 0.4 - 1e-6
    terms = {record.leads.epoch for _, _, record in stage.records if isinstance(record, TermChange) and record.leads}
    assert len(terms) >= 1 + len(faults)
    metrics = stage.measure()
    assert metrics.errors == 0
    assert not metrics.failures
    assert metrics.plans >= len(terms)
    assert metrics.since_first_deployment is not None
    assert metrics.since_first_deployment.chain_connected > 0.9
    driven = [time_s for time_s, _, record in stage.records if isinstance(record, Ordered) and record.motion.revision]
    assert max(driven) > faults[-1].at_s + 2.0


@pytest.mark.long
def test_the_chain_follows_an_agent_that_is_only_measured() -> None:
    stage = Stage(3, announces=False)
    stage.run(8.0)
    assert stage.nearest_m > 0.4 - 1e-6
    metrics = stage.measure()
    assert not metrics.failures
    assert metrics.agent_distance_m > 2.0
    assert metrics.since_first_deployment is not None
    assert metrics.since_first_deployment.chain_connected > 0.9
    assert metrics.estimate is not None
    assert metrics.estimate.contained == 1.0
    assert metrics.estimate.area_median_m2 is not None
    assert metrics.estimate.area_median_m2 < 5.0
    casting = stage.casting
    shared = (casting.environment, casting.certain_sight, casting.sight.environment, casting.sight.room)
    assert not any(shapely.is_prepared(ground.polygon) for ground in shared), "in a live run several threads ask them"


@pytest.mark.long
@pytest.mark.parametrize("loss", [*further(0.1), 0.3])
def test_messages_may_be_lost(loss: float) -> None:
    """Who has not heard of a release or of another's progress waits for the next time that it is said."""
    stage = Stage(5, loss=loss)
    stage.run(12.0)
    assert stage.nearest_m > 0.4 - 1e-6
    metrics = stage.measure()
    assert metrics.errors == 0
    assert metrics.total_distance_m > 4.0
    assert metrics.since_first_deployment is not None
    assert metrics.since_first_deployment.chain_connected > 0.9


@pytest.mark.long
def test_a_trace_knows_its_motions() -> None:
    trace = simulate(mission(6), office(), duration_s=4.0)
    assert trace.motions
    times_s = [time_s for time_s, _ in trace.motions]
    assert times_s == sorted(times_s)
