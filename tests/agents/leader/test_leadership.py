"""When the leader plans, what it decides, and how it proposes trees."""

from __future__ import annotations

from itertools import pairwise

import pytest
from msgspec import structs

from agents.core.records import Planned
from agents.leader.leadership import GRACE_S
from agents.leader.plan_timer import DRIVING_S
from agents.leader.term import PACE_S, REPEAT_S
from agents.thesis.stages.setbacks import LONGEST_S, REST_S
from planning.paths.polyline import distance
from protocol.messages import (
    DeploymentOrder,
    Envelope,
    Term,
    decode,
    encode,
)
from tests.agents.leader.led_team import CHAIN, START, Refused, Team, plan


def test_first_deployment_goes_out_as_soon_as_everybody_is_heard(team: Team) -> None:
    team.go_on(0.3)
    hold = team.all_said(DeploymentOrder)[0]
    first = team.deployments[0]
    assert hold[1].motion is None
    assert hold[0] == 0.0
    assert first[0] == pytest.approx(PACE_S)  # everybody has said by then that it stands
    question = team.oracle.asked[0]
    assert question.target.announced_path == ((8.0, 2.0),)
    assert question.onset.places == {"base": START, "robot1": (1.0, 2.0), "robot2": (1.0, 3.0)}
    assert question.lost == {}


def test_first_deployment_waits_for_latecomers_but_not_for_ever(team: Team) -> None:
    del team.speaking["robot2"]
    team.go_on(3.0)
    assert team.deployments[0][0] == pytest.approx(GRACE_S, abs=0.13)
    assert set(team.oracle.asked[0].onset.places) == {"base", "robot1"}
    # It may stand where it is to start from.
    assert {name: way.tolist() for name, way in team.oracle.asked[0].lost.items()} == {"robot2": [[1.0, 3.0]]}


def test_nothing_is_planned_without_an_agent(team: Team) -> None:
    del team.speaking["agent"]
    team.go_on(5.0)
    assert not team.oracle.asked
    assert not team.deployments


def test_a_decision_that_stands_is_repeated_with_a_rising_sequence(team: Team) -> None:
    team.go_on(10.0)
    assert len(team.decisions) == 1
    times_s = [time_s for time_s, _ in team.deployments]
    assert max(b - a for a, b in pairwise(times_s)) <= REPEAT_S + 1e-6
    sequences = [deployment.authority.sequence for _, deployment in team.deployments]
    assert sequences == sorted(set(sequences))
    assert {deployment.decision for _, deployment in team.deployments} == {1}
    assert len(team.oracle.asked) == pytest.approx(10.0 / DRIVING_S, abs=1), "the person stands"
    assert sum(isinstance(record, Planned) for record in team.records) == len(team.oracle.asked)


def test_the_plan_before_is_given_to_the_planner(team: Team) -> None:
    team.go_on(1.2)
    assert [asked.previous for asked in team.oracle.asked[:2]] == [None, team.oracle.answer]


def test_spares_that_move_are_no_new_decision(team: Team) -> None:
    team.go_on(1.0)
    team.oracle.answer = plan(spare=(4.0, 4.0))
    team.go_on(1.0)
    assert len(team.decisions) == 1
    assert team.deployments[-1][1].placements == team.oracle.answer.placements
    assert team.deployments[-1][1].reason == team.deployments[0][1].reason


def test_a_relay_that_moves_is_a_decision_and_a_new_link_changes_the_topology(team: Team) -> None:
    team.go_on(1.0)
    team.oracle.answer = plan(relay=(4.0, 4.0))
    team.go_on(1.0)
    team.oracle.answer = plan(relay=(4.0, 4.0), edges=(("base", "robot1"), ("base", "agent")))
    team.go_on(1.0)
    assert [decision.topology_changed for decision in team.decisions] == [False, False, True]
    assert [decision.deployment.decision for decision in team.decisions] == [1, 2, 3]


def test_robots_that_exchange_places_leave_the_topology_as_it_is(team: Team) -> None:
    team.go_on(1.0)
    exchanged = tuple(
        structs.replace(place, robot={"robot1": "robot2", "robot2": "robot1"}[place.robot])
        for place in plan().placements
    )
    team.oracle.answer = structs.replace(plan(edges=(("base", "robot2"), ("robot2", "agent"))), placements=exchanged)
    team.go_on(1.0)
    assert [decision.topology_changed for decision in team.decisions] == [False, False]


def test_plans_at_once_when_the_agent_has_a_new_goal(team: Team) -> None:
    team.go_on(5.2)
    before = len(team.oracle.asked)
    team.goal = (9.0, 1.0)
    team.go_on(0.1)
    assert len(team.oracle.asked) == before + 1
    assert team.oracle.asked[-1].target.announced_path == ((8.0, 2.0), (9.0, 1.0))


def test_plans_without_a_robot_that_is_lost_and_with_it_when_it_is_back(team: Team) -> None:
    team.go_on(5.2)
    place = team.speaking.pop("robot1")
    team.allegiance.gone.add("robot1")
    team.go_on(0.3)
    question = team.oracle.asked[-1]
    assert set(question.onset.places) == {"base", "robot2"}
    assert (question.onset.plan, question.onset.revision) == (1, 0)
    assert distance(question.lost["robot1"], place) == 0.0
    assert not team.connectivity.team_connected
    team.speaking["robot1"] = place
    team.allegiance.gone.clear()
    team.go_on(0.4)
    assert set(team.oracle.asked[-1].onset.places) == {"base", "robot1", "robot2"}
    assert team.oracle.asked[-1].lost == {}
    assert team.motions[-1].plan == 1, "the other one need not stop for it"


def test_one_job_at_a_time_however_long_it_takes(team: Team) -> None:
    team.planning_takes_s = 0.35
    for step in range(20):
        team.goal = (9.0, 1.0 + 0.1 * step)
        team.go_on(0.1)
    assert len(team.oracle.asked) <= 7


def test_a_failed_plan_is_logged_and_the_last_deployment_stands(team: Team) -> None:
    team.go_on(1.0)
    team.fails = "ValueError: no"
    team.go_on(2.0)
    assert {line.text for line in team.logs if line.level == "error"} == {
        "planning failed, so the last deployment stays in force: ValueError: no"
    }
    assert team.deployments[-1][0] > 2.0
    assert len(team.decisions) == 1


def test_a_plan_that_does_not_serve_is_said_once(team: Team) -> None:
    team.go_on(1.0)
    team.oracle.answer = structs.replace(plan(edges=CHAIN[:1]), relays_needed=3)
    team.go_on(2.0)
    team.oracle.answer = plan()
    team.go_on(1.0)
    assert [line.level for line in team.logs] == ["warning", "info"]


def test_a_plan_without_a_chain_can_be_said(team: Team) -> None:
    team.oracle.answer = plan(edges=())
    team.go_on(0.5)
    assert (team.deployments[0][1].total_cost_m, team.deployments[0][1].lower_bound_m) == (None, None)
    envelope = Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=0.0, body=team.deployments[0][1])
    assert decode(encode(envelope)) == envelope


def test_a_decision_carries_its_cost_and_the_bound(team: Team) -> None:
    team.oracle.answer = structs.replace(plan(), total_cost_m=7.5, lower_bound_m=7.0)
    team.go_on(0.5)
    (decision,) = team.decisions
    assert (decision.deployment.total_cost_m, decision.deployment.lower_bound_m) == (7.5, 7.0)


def test_nothing_is_said_out_of_office_and_what_was_planned_in_it_is_dropped(team: Team) -> None:
    team.go_on(1.0)
    team.planning_takes_s = 0.35
    team.oracle.answer = plan(relay=(4.0, 4.0))
    team.go_on(0.2)
    assert team.jobs
    team.allegiance.term = None
    said = len(team.all_said(DeploymentOrder))
    team.go_on(2.0)
    assert len(team.all_said(DeploymentOrder)) == said
    assert len(team.decisions) == 1
    assert not team.jobs


def test_the_next_term_holds_first_and_goes_on_from_what_was_said_before(team: Team) -> None:
    team.go_on(1.0)
    before = team.deployments[-1][1]
    team.allegiance.term = Term(epoch=7, leader="base", incarnation=0)
    team.go_on(1.0)
    hold, *_ = [said for _, said in team.all_said(DeploymentOrder) if said.authority.epoch == 7]
    assert (hold.motion, hold.placements, hold.edges) == (None, before.placements, before.edges)
    asked = [question for question in team.oracle.asked if question.onset.plan == 0][-1]
    assert asked.previous is not None
    assert asked.previous.placements == before.placements
    motion = team.motions[-1]
    assert (motion.plan, motion.revision) == (0, 0)
    assert {said.decision for _, said in team.all_said(DeploymentOrder)[1:]} == {1}
    assert len(team.decisions) == 1, "the same links and places are the same decision"


def test_nothing_is_asked_while_nothing_can_be_proposed_and_at_once_when_it_can(team: Team) -> None:
    team = Team(structs.replace(team.mission, planning_period_s=100.0), team.corner)
    team.tree.collecting = True
    team.go_on(1.0)
    assert not team.oracle.asked
    team.tree.collecting = False
    team.go_on(0.1)
    assert len(team.oracle.asked) == 1


@pytest.mark.parametrize("period_s", [0.05, 0.5, 100.0])
def test_a_tree_that_is_refused_at_once_is_proposed_again_after_longer_and_longer(team: Team, period_s: float) -> None:
    team = Team(structs.replace(team.mission, planning_period_s=period_s), team.corner, Refused())
    team.go_on(12.0)
    times_s = team.tree.proposed_s
    gaps_s = [b - a for a, b in pairwise(times_s)]
    assert 6 <= len(times_s) <= 11
    assert gaps_s[0] < 0.8
    # A long wait is as long as it may be, and until the next plan.
    assert all(gap_s <= LONGEST_S + min(period_s, 1.0) + 0.1 for gap_s in gaps_s)
    assert all(gap_s >= min(REST_S * 2**n, LONGEST_S) - 1e-6 for n, gap_s in enumerate(gaps_s))


def test_another_tree_does_not_wait_for_one_that_was_refused(team: Team) -> None:
    team = Team(team.mission, team.corner, Refused())
    team.go_on(5.0)
    refused = len(team.tree.proposed_s)
    team.oracle.answer = plan(edges=(("base", "robot2"), ("robot2", "agent")))
    team.go_on(0.7)
    assert len(team.tree.proposed_s) > refused
    assert frozenset(("base", "robot2")) in team.tree.last
