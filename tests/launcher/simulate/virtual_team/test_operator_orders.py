"""What operators order, teams do, whoever leads: whole missions in virtual time."""

from __future__ import annotations

import pytest

from agents.mission import RobotBuild
from planning.environment import Environment
from tests.launcher.simulate.virtual_team.operated_team import CORNER, Trial


@pytest.mark.parametrize("what", ["close", "open"])
def test_a_team_that_drives_in_stages_refuses_to_change_its_map(what: str) -> None:
    reply = Trial(motion="stages").ask("one", what=what, area=((6.0, 0.5), (7.0, 0.5), (7.0, 1.5)))
    assert not reply.accepted and "remove planning.motion" in reply.reason


def test_all_hold_until_they_may_go_on_whoever_leads() -> None:
    trial = Trial()
    trial.run(4.0)
    assert {"moving", "yielding"} & {*trial.modes.values()}, "they are on their way"
    assert trial.ask("a", what="hold").accepted
    leader, _ = trial.replies[0]
    trial.team.peers[leader].kill()  # as soon as it has said yes
    trial.run(0.5)
    stand = trial.places()
    trial.run(3.0)
    assert trial.team.leader() not in (None, leader)
    trial.team.peers[leader].start()
    trial.run(2.5)
    assert trial.places() == stand
    assert trial.order is not None and [order.what for order in trial.order.instructions] == ["hold"]
    assert trial.ask("b", what="go_on").accepted
    assert trial.order.instructions == ()
    trial.run(2.0)
    assert trial.places() != stand


def test_a_team_whose_processes_all_restart_still_holds() -> None:
    trial = Trial()
    trial.run(4.0)
    assert trial.ask("a", what="hold").accepted
    voters = [peer for name, peer in trial.team.peers.items() if name != "agent"]
    for peer in voters:
        peer.kill()
    trial.run(1.0)
    stand = trial.places()
    for peer in voters:
        peer.start()
    trial.run(6.0)
    assert trial.team.leader() is not None
    assert trial.places() == stand
    assert trial.order is not None and [order.what for order in trial.order.instructions] == ["hold"]


def test_a_leader_without_a_majority_says_neither_yes_nor_no() -> None:
    trial = Trial()
    trial.run(2.0)
    assert trial.team.leader() == "base"
    for name in trial.places():
        trial.team.peers[name].kill()
    with pytest.raises(AssertionError, match="nobody answers"):
        trial.ask("a", what="hold")
    trial.team.peers["robot1"].start()
    trial.team.peers["robot2"].start()
    assert trial.ask("a", what="hold").accepted


@pytest.mark.long
def test_a_robot_leaves_the_team_and_comes_back() -> None:
    trial = Trial()
    trial.run(6.0)
    assert trial.order is not None
    relay = next(place.robot for place in trial.order.placements if not place.spare)
    assert trial.ask("a", what="leave", robot=relay).accepted
    trial.run(0.5)
    stands = trial.places()[relay]
    trial.run(4.0)
    assert trial.places()[relay] == stands
    assert relay not in {place.robot for place in trial.order.placements}
    assert any(not place.spare for place in trial.order.placements), "another one does its work"
    assert trial.ask("b", what="go_on", robot=relay).accepted
    trial.run(3.0)
    assert relay in {place.robot for place in trial.order.placements}


@pytest.mark.long
def test_a_robot_goes_where_it_is_sent_and_stays_while_the_others_hold_the_chain() -> None:
    trial = Trial()
    trial.run(3.0)
    place = (2.5, 5.0)
    assert trial.ask("a", what="go", robot="robot3", place=place).accepted
    trial.run(9.0)
    assert trial.places()["robot3"] == pytest.approx(place, abs=1e-3)
    assert trial.order is not None
    assert "robot3" not in {end for edge in trial.order.edges for end in edge}
    assert any(not other.spare for other in trial.order.placements)
    assert (
        trial.ask("b", what="go", robot="robot2", place=(2.5, 5.1)).reason
        == "robot3 has already been sent to that position"
    )
    assert "no robot can reach (6.0, 6.0) m" in trial.ask("c", what="go", robot="robot2", place=(6.0, 6.0)).reason


@pytest.mark.long
def test_a_robot_stays_sent_when_its_goal_is_closed() -> None:
    trial = Trial(start_after_s=99.0)
    assert trial.ask("a", what="go", robot="robot3", place=(11.0, 1.5)).accepted
    assert trial.ask("b", what="close", area=((9.5, -1.0), (13.0, -1.0), (13.0, 4.0), (9.5, 4.0))).accepted
    trial.run(3.0)
    task = trial.task_of("robot3")
    assert task.source == "operator"
    assert task.goal == pytest.approx((9.25, 1.5), abs=0.25)


def test_a_robot_is_not_sent_through_a_door_that_is_too_narrow_for_it() -> None:
    """A door of 0.7 m leads from the corridor into a room."""
    floor = Environment(
        [(0, 0), (3, 0), (3, 4), (3.2, 4), (3.2, 0), (8, 0), (8, 8), (3.2, 8), (3.2, 4.7), (3, 4.7), (3, 12), (0, 12)]
    )
    small, wide = (RobotBuild(robot_radius_m=radius_m, robot_speed_m_s=1.0) for radius_m in (0.2, 0.45))
    trial = Trial(start_after_s=99.0, floor=floor, fleet={"robot1": small, "robot2": small, "robot3": wide})
    refused = trial.ask("a", what="go", robot="robot3", place=(6.0, 2.0))
    assert not refused.accepted
    assert refused.reason == "robot3 is too wide to reach (6.0, 2.0) m: send a smaller robot"
    assert trial.ask("b", what="go", robot="robot1", place=(6.0, 2.0)).accepted
    assert trial.ask("c", what="go", robot="robot3", place=(1.5, 2.0)).accepted


@pytest.mark.long
def test_the_team_waits_where_it_is_to_meet_the_agent_and_follows_it_from_there() -> None:
    """The agent, of which only ranges tell, begins to walk around the corner when the team is there."""
    trial = Trial((1.5, 11.7), start_after_s=9.5, agent_speed_m_s=2.0, announces=False)
    trial.run(2.0)
    place = (10.0, 1.5)
    assert trial.ask("a", what="meet", place=place).accepted
    trial.run(7.2)
    assert trial.order is not None
    assert [order.what for order in trial.order.instructions] == ["meet"]
    relay = next(other for other in trial.order.placements if not other.spare)
    assert trial.places()[relay.robot] == pytest.approx(relay.position, abs=1e-3)
    assert CORNER.line_of_sight(relay.position, place) and CORNER.line_of_sight(relay.position, (1.5, 11.0))
    trial.run(10.0)
    assert trial.order.instructions == (), "they have met"
    assert "agent" in trial.order.edges[-1]


def test_an_order_that_cannot_be_followed_is_answered_with_why_and_the_same_again() -> None:
    trial = Trial()
    trial.run(1.0)
    unknown = trial.ask("a", what="hold", robot="robot9")
    assert not unknown.accepted
    assert unknown.reason == "robot9 is not a robot of this team: choose one of robot1, robot2, robot3"
    assert "needs a robot" in trial.ask("b", what="leave").reason
    back = trial.ask("c", what="come_back", robot="robot1")
    assert (back.accepted, back.reason[:32]) == (False, "Invalid enum value 'come_back' -")
    assert back.reason.endswith("go_on, close or open, with 'robot', 'agent', 'place' and 'area' where needed")
    assert "$.body.place" in trial.ask("d", what="meet", place="the door").reason
    trial.replies.clear()
    assert trial.ask("a", what="hold", robot="robot9") == unknown
