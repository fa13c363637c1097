"""What is known of a peer that is heard no more: which way it came, where it goes, and what others have heard."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec import UNSET, structs

from agents.belief.team.latest_reports import PASSES_S, UNHEARD_S, LatestReports
from agents.core.role import Heard, Woken
from protocol.keys import Address
from protocol.messages import Envelope, Intent, Point, Progress, State, Term

CORNERS: tuple[Point, ...] = ((0.0, 0.0), (2.0, 0.0), (2.0, 3.0), (5.0, 3.0))


class Attendance:
    """Says who is there."""

    def __init__(self, *there: str) -> None:
        self.there = set(there)
        self.name = "base"
        self.followed = None

    def is_there(self, peer: str, _incarnation: int) -> bool:
        return peer in self.there


def state(position: Point, path: tuple[Point, ...] = (), *, plan: int = 1, retreat: int | None = None) -> State:
    progress = Progress(epoch=1, plan=plan, revision=0, finished=0, retreat=retreat)
    return State(position=position, velocity=(0.0, 0.0), mode="moving", target=None, path=path, progress=progress)


def heard(*said: tuple[str, State], there: tuple[str, ...] = ()) -> LatestReports:
    attendance: Any = Attendance(*there)
    collection = LatestReports(attendance, "agent")
    for sequence, (name, body) in enumerate(said):
        envelope = Envelope(sender=name, incarnation=0, sequence=sequence, sent_at_s=0.0, body=body)
        assert not list(collection.handle(Heard(Address("team", name, "state"), envelope), 0.0))
    return collection


ON_ITS_WAY = (
    ("robot1", state(CORNERS[0], CORNERS)),
    ("robot1", state((1.0, 0.0), ((1.0, 0.0), *CORNERS[1:]))),
    # words between are lost: it has gone round two corners
    ("robot1", state((3.0, 3.0), ((3.0, 3.0), CORNERS[3]))),
)


def test_the_waypoints_are_known_that_a_robot_has_passed_since_it_said_its_way() -> None:
    assert heard(*ON_ITS_WAY).behind("robot1") == ((2.0, 3.0), (2.0, 0.0))
    told = ("robot1", structs.replace(ON_ITS_WAY[0][1], behind=((0.0, 9.0),)))
    assert heard(told, *ON_ITS_WAY[1:]).behind("robot1") == ((2.0, 3.0), (2.0, 0.0), (0.0, 9.0))


def test_who_stops_has_come_from_where_it_was() -> None:
    stands = State(position=(4.0, 3.0), velocity=(0.0, 0.0), mode="holding")
    assert heard(*ON_ITS_WAY, ("robot1", stands)).behind("robot1")[0] == (3.0, 3.0)
    arrived = structs.replace(stands, position=CORNERS[3])
    assert heard(ON_ITS_WAY[0], ("robot1", arrived)).behind("robot1") == (CORNERS[2], CORNERS[1])


def test_going_back_adds_none() -> None:
    turned = state((2.5, 3.0), ((2.5, 3.0), (2.0, 3.0), (2.0, 0.0)), retreat=2)
    further = state((2.0, 1.0), ((2.0, 1.0), (2.0, 0.0)), retreat=1)
    reports = heard(*ON_ITS_WAY, ("robot1", turned), ("robot1", further))
    assert reports.behind("robot1") == ((2.0, 3.0), (2.0, 0.0))


def test_nothing_is_known_of_who_was_never_heard() -> None:
    assert heard().behind("robot1") == ()


def test_a_robot_that_does_not_know_where_it_is_counts_as_lost_where_it_was() -> None:
    elsewhere = structs.replace(state((9.0, 9.0)), lost=True)
    reports = heard(*ON_ITS_WAY, ("robot1", elsewhere), there=("robot1",))
    assert reports.state("robot1") is None
    assert reports.heard_at("robot1") == (3.0, 3.0)
    assert reports.behind("robot1") == ((2.0, 3.0), (2.0, 0.0))
    reports = heard(*ON_ITS_WAY, ("robot1", elsewhere), ("robot1", state((4.0, 3.0))), there=("robot1",))
    assert reports.state("robot1") == state((4.0, 3.0))


def test_an_agent_that_is_not_heard_any_more_goes_on_as_it_said() -> None:
    said = Intent(position=(0.0, 0.0), velocity=(0.5, 0.0), mode="moving", path=((0.0, 0.0), (2.0, 0.0), (2.0, 3.0)))
    envelope = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=0.0, body=said)
    attendance: Any = Attendance("agent")
    reports = LatestReports(attendance, "agent")
    assert reports.agent_way(0.0) == ()
    list(reports.handle(Heard(Address("team", "agent", "intent"), envelope), 10.0))
    assert reports.agent_way(11.0) == said.path
    attendance.there.clear()
    assert reports.agent_way(12.0) == ((1.0, 0.0), (2.0, 0.0), (2.0, 3.0))
    assert reports.agent_way(16.0) == ((2.0, 1.0), (2.0, 3.0))
    assert reports.agent_way(60.0) == ((2.0, 3.0),)


WALKS = Intent(position=(0.0, 0.0), velocity=(0.5, 0.0), mode="moving", path=CORNERS)


def voter(*there, staged=("robot1", "robot2")):
    attendance = Attendance(*there)
    return LatestReports(attendance, "agent", start=(9.0, 9.0), staged_robots=staged), attendance


def hear(reports, sender, body, now_s, sequence=0, incarnation=0):
    envelope = Envelope(sender=sender, incarnation=incarnation, sequence=sequence, sent_at_s=0.0, body=body)
    reports.handle(Heard(Address("team", sender, "state"), envelope), now_s)


def tell(reports, passed_on, now_s):
    hear(reports, "robot2", structs.replace(state((7.0, 7.0)), passed_on=passed_on), now_s)


def test_a_leader_that_never_heard_the_person_learns_their_way_from_a_robot():
    robot, attendance = voter("agent")
    leader, _ = voter()
    hear(robot, "agent", WALKS, 10.0)
    assert robot.pass_on(11.0) is UNSET, "the person speaks for themselves"
    attendance.there.clear()
    assert leader.agent_way(100.0) == ((9.0, 9.0),)
    tell(leader, robot.pass_on(12.0), 100.0)
    assert leader.agent_way(104.0) == robot.agent_way(16.0) == ((2.0, 1.0), *CORNERS[2:])
    assert leader.intent() is None, "they are still not heard"


def test_a_new_leader_learns_where_a_staged_robot_was_lost_and_which_way_it_came():
    robot, attendance = voter()
    leader, _ = voter()
    hear(leader, *ON_ITS_WAY[0], 0.0)
    for sequence, said in enumerate(ON_ITS_WAY):
        hear(robot, *said, float(sequence), sequence)
    assert robot.pass_on(9.0) is UNSET, "nobody has been elected since"
    attendance.followed = Term(epoch=2, leader="base", incarnation=0)
    tell(leader, robot.pass_on(10.0), 10.0)
    assert leader.last_state("robot1") == ON_ITS_WAY[-1][1]
    assert leader.behind("robot1") == ((2.0, 3.0), (2.0, 0.0))
    assert robot.pass_on(10.0 + PASSES_S) is UNSET


@pytest.mark.parametrize(
    ("own", "there", "staged", "is_taken"),
    [
        ((0, 4), (), ("robot1",), True),
        ((0, 6), (), ("robot1",), False),  # the leader's own report is later
        ((1, 0), (), ("robot1",), False),  # and so is one of a later process
        ((0, 4), ("robot1",), ("robot1",), False),  # nobody speaks for a robot that is heard
        ((0, 4), (), (), False),  # or for one that steers itself
    ],
)
def test_only_a_later_report_of_a_silent_peer_is_taken(own, there, staged, is_taken):
    robot, attendance = voter()
    leader, _ = voter(*there, staged=staged)
    attendance.followed = Term(epoch=2, leader="base", incarnation=0)
    hear(robot, "robot1", state((5.0, 3.0)), 0.0, 5)
    hear(leader, "robot1", state((1.0, 0.0)), 0.0, own[1], own[0])
    tell(leader, robot.pass_on(10.0), 10.0)
    assert leader.heard_at("robot1") == ((5.0, 3.0) if is_taken else (1.0, 0.0))


def test_the_intent_of_a_robot_agent_ends_with_its_poses_although_its_peer_stays() -> None:
    attendance: Any = Attendance("agent")
    reports = LatestReports(attendance, "agent", robot_agents=["agent"])
    intent = Intent(position=CORNERS[0], velocity=(0.5, 0.0), mode="moving", path=CORNERS)
    envelope = Envelope(sender="agent", incarnation=0, sequence=0, sent_at_s=0.0, body=intent)
    said = Heard(Address("team", "agent", "intent"), envelope)
    woken = Woken((9.0, 9.0))
    for event, now_s, expected in (
        (woken, 0.0, None),
        (said, 0.0, intent),
        (woken, UNHEARD_S, intent),
        (woken, 2.0, None),
    ):
        reports.handle(event, now_s)
        assert reports.intent() == expected
    assert reports.agent_way(2.0) == ((1.0, 0.0), *CORNERS[1:]), "it is supposed to have driven on"
    reports.handle(said, 3.0)
    assert reports.intent() == intent
