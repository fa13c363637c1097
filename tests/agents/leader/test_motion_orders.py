"""What the leader lets robots do: revisions, releases, orders to hold, and robots that refuse or do not answer."""

from __future__ import annotations

from itertools import pairwise

from msgspec import structs

from agents.core.records import Ordered
from agents.mission import Mission
from agents.thesis.stages.dispatcher import PATIENCE_S, Dispatcher
from agents.thesis.stages.leader_term import AGAIN_S, PACE_S
from agents.thesis.stages.lost_robots import LostRobots
from protocol.messages import (
    Authority,
    DeploymentOrder,
    State,
    Term,
)
from tests.agents.leader.known_starts import KnownStarts
from tests.agents.leader.led_team import START, Team, plan


def test_between_two_plans_everybody_holds(team: Team) -> None:
    team.go_on(3.0)
    team.allegiance.gone.add("robot1")
    team.go_on(1.0)
    plans = [None if said.motion is None else said.motion.plan for _, said in team.all_said(DeploymentOrder)]
    assert list(dict.fromkeys(plans)) == [None, 0, 1]
    hold = plans.index(None, plans.index(0))
    assert plans[hold - 1] == 0
    assert plans[hold + 1] in (None, 1)


def test_a_robot_that_refuses_ends_the_plan_and_nothing_of_it_is_released(team: Team) -> None:
    team.go_on(1.0)
    team.deaf = {"robot2"}
    team.refusing = {"robot2": "it is too far"}
    team.oracle.answer = plan(spare=(4.0, 4.0))
    before = team.motions[-1]
    team.go_on(0.5)
    assert [line.text for line in team.logs if line.level == "warning"] == [
        "robot2 refused revision 1 of plan 0: it is too far: all robots hold, then a new plan begins"
    ]
    refused = [motion for motion in team.motions if motion.revision == 1]
    assert refused
    assert {motion.released for motion in refused} == {before.released}
    team.deaf = set()
    team.refusing = {}
    team.go_on(1.0)
    assert team.motions[-1].plan == 1
    assert team.speaking["robot2"] == (4.0, 4.0)


def test_a_robot_that_does_not_answer_is_asked_again_and_then_given_another_plan(team: Team) -> None:
    team.go_on(1.0)
    team.deaf = {"robot2"}
    team.oracle.answer = plan(spare=(4.0, 4.0))
    team.go_on(1.5)
    times_s = [time_s for time_s, said in team.deployments if said.motion and said.motion.revision == 1]
    assert max(b - a for a, b in pairwise(times_s)) <= AGAIN_S + 1e-6
    team.go_on(2.0)
    assert "robot2 has not accepted a revision for 2 s" in team.logs[-1].text


def test_releases_as_robots_progress_and_not_more_often_than_it_must(team: Team) -> None:
    team.go_on(10.0)
    times_s = [time_s for time_s, _ in team.all_said(DeploymentOrder)]
    assert min(b - a for a, b in pairwise(times_s)) >= PACE_S - 1e-6
    released = [motion.released for motion in team.motions]
    assert released == sorted(released)
    assert released[-1] == 1
    assert team.speaking["robot1"] == (2.0, 2.0)


def test_a_motion_that_leads_to_the_goals_is_not_planned_again(team: Team) -> None:
    team.go_on(5.0)
    assert team.oracle.asked[0].heading == {}
    assert team.oracle.asked[-1].heading == {"robot1": (2.0, 2.0), "robot2": (3.0, 3.0)}
    assert {motion.revision for motion in team.motions} == {0}
    assert sum(isinstance(record, Ordered) for record in team.records) == 1


def test_nothing_is_released_while_a_revision_is_planned(team: Team) -> None:
    team.planning_takes_s = 0.35
    relays = [(2.0, 2.0), (4.0, 4.0), (2.0, 4.0), (4.0, 2.0)]
    for relay in relays:
        team.oracle.answer = plan(relay=relay)
        team.go_on(1.0)
    for before, after in pairwise(team.motions):
        assert after.revision == before.revision or after.released == before.released


def test_who_is_heard_late_has_as_long_to_answer_the_order_to_hold(mission: Mission) -> None:
    starts = {"robot1": (1.0, 2.0), "robot2": (1.0, 2.0)}
    lost = LostRobots(starts, KnownStarts(starts), mission.robot_radius_m)
    dispatcher = Dispatcher("base", START, lost, 1)
    held = Authority(epoch=1, leader="base", sequence=1)
    dispatcher.note_order(held, 0.0)
    obeying = State(position=(1.0, 2.0), velocity=(0.0, 0.0), mode="waiting", obeying=held)
    silent = structs.replace(obeying, obeying=None)
    dispatcher.hear("robot1", obeying, 0.1)
    assert dispatcher.deaf(3.0) == ()
    dispatcher.hear("robot2", silent, 3.0)
    assert dispatcher.deaf(3.0) == dispatcher.deaf(3.0 + PATIENCE_S) == ()
    dispatcher.hear("robot2", silent, 4.0)
    assert dispatcher.deaf(3.1 + PATIENCE_S) == ("robot2",)
    dispatcher.lose("robot2", 5.0)
    dispatcher.hear("robot2", silent, 6.0)
    assert dispatcher.deaf(6.1) == ()


def test_a_robot_that_does_not_answer_the_order_to_hold_is_done_without(team: Team) -> None:
    team.go_on(1.0)
    team.mute = {"robot2"}
    team.allegiance.term = Term(epoch=7, leader="base", incarnation=0)
    team.go_on(PATIENCE_S + 0.5)
    assert "robot2 does not answer: the team continues without it" in [line.text for line in team.logs]
    assert set(team.oracle.asked[-1].onset.places) == {"base", "robot1"}
    team.mute = set()
    team.go_on(1.0)
    assert set(team.oracle.asked[-1].onset.places) == {"base", "robot1", "robot2"}


def test_everybody_holds_if_one_that_is_heard_again_drives_to_where_the_plan_does_not_expect_it(team: Team) -> None:
    """It may go back alone until it has heard that somebody leads."""
    team.allegiance.gone.add("robot2")
    team.go_on(3.0)
    team.mute = {"robot2"}
    team.before = None
    team.allegiance.gone.remove("robot2")
    team.go_on(0.3)
    assert team.all_said(DeploymentOrder)[-1][1].motion is not None
    team.speaking["robot2"] = (1.0, 3.5)
    team.go_on(0.2)
    assert team.all_said(DeploymentOrder)[-1][1].motion is None
    team.mute = set()
    team.go_on(1.0)
    assert (1.0, 3.5) in [question.onset.places.get("robot2") for question in team.oracle.asked]


def test_orders_that_the_leader_itself_may_not_take_are_not_said(team: Team) -> None:
    team.go_on(1.0)
    said = len(team.all_said(DeploymentOrder))
    team.allegiance.take = lambda *_: "stale"  # type: ignore[method-assign]
    team.go_on(1.0)
    assert len(team.all_said(DeploymentOrder)) == said
