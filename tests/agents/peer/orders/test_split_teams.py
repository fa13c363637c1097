"""Orders need no majority, outlast restarts, spread when parts meet, and never come back: teams in virtual time."""

from __future__ import annotations

from itertools import combinations

import pytest
from shapely import box

from agents.belief.map_areas import area_of
from agents.leader.operator_instructions import OperatorDesk
from agents.mapping.team_map import TeamMap
from agents.mission import brief
from agents.peer.orders.objections import MOST_AREA_ORDERS
from planning.radio.radio_model import RadioModel
from protocol.election.promises import add_instructions, encode_promise, read_instructions
from protocol.messages import Authority, Instructed, Instruction, Term
from protocol.orders.ledger import KEPT, Ledger
from tests.agents.peer.orders.settings import CORRIDOR
from tests.agents.peer.orders.split_team import ROBOTS, VOTERS, WALKS, SplitTeam
from tests.further import further


def is_open(team, voter):
    return team.tables(voter).world.free.line_of_sight((1.5, 1.5), (11.0, 1.5))


def test_a_hold_binds_a_minority_outlasts_a_restart_and_spreads_when_the_parts_meet():
    team = SplitTeam().split("base", "robot1").run(0.5)
    reply = team.order("hold")
    assert (reply.accepted, reply.reason) == (False, "")
    assert (reply.confirmed, reply.unconfirmed) == (VOTERS[:2], VOTERS[2:])
    team.split("robot1").peers["robot1"].kill()
    team.peers["robot1"].start()
    assert "robot1" in team.held(), "it has never voted, and hears nobody"
    assert team.heal().run(1.5).held() == [*VOTERS]
    assert [(one.order.what, one.unconfirmed) for one in team.chain.orders] == [("hold", ())]


def test_a_go_on_in_one_part_ends_the_hold_everywhere_and_a_returning_robot_revives_nothing():
    team = SplitTeam(robots=ROBOTS[:2]).run(1.0)
    assert team.order("hold").confirmed == VOTERS[:3]
    team.peers["robot2"].kill()
    assert team.split("base").order("go_on").confirmed == ("base",)
    assert team.held() == ["robot1"]
    team.heal().peers["robot2"].start()
    for _ in range(50):
        assert "base" not in team.run(0.02).held()
    assert team.held() == []


@pytest.mark.long
@pytest.mark.parametrize("motion", ["steering", *further("stages")])
def test_a_robot_without_a_leader_stops_when_it_is_held_and_does_not_retreat(motion):
    def moves(*, is_held):
        settings = {"motion": motion, "retreat_after_s": 1.0 if motion == "stages" else 10.0}
        team = SplitTeam(robots=ROBOTS[2:], behaviour=WALKS, radio=RadioModel(model="sight"), **settings).run(5.0)
        for one, other in combinations(team.peers, 2):
            team.cut(one, other)
        assert not is_held or team.order("hold", for_s=1.5).confirmed == VOTERS[:3]
        before = team.run(0.0 if is_held else 1.5).places("robot1", "robot2")
        return team.run(3.0).places("robot1", "robot2") != before

    assert moves(is_held=False) and not moves(is_held=True)


def test_an_earlier_program_is_obeyed_without_a_leader_and_gets_no_reply_that_it_would_misread():
    team = SplitTeam(robots=ROBOTS[:2]).split("base").run(0.3)
    assert team.order("hold", is_earlier_program=True) is None
    assert team.order("meet", place=(1.5, 5.0), is_earlier_program=True) is None
    assert team.order("go_on", is_earlier_program=True) is None
    assert team.orders("base").instructions == (Instruction(what="hold"),), "all repetitions end one order"
    assert "inside a wall" in team.order("meet", place=(9.0, 9.0), is_earlier_program=True).reason


def test_a_go_on_that_names_an_order_ends_that_one():
    team = SplitTeam(robots=ROBOTS[:2]).run(1.0)
    assert team.order("meet", place=(1.5, 3.0)).accepted and team.order("hold").accepted
    meet, _ = team.run(0.5).chain.orders
    assert team.order("go_on", ends=meet.ids).accepted
    assert team.orders("robot2").instructions == (Instruction(what="hold"),)
    assert "can name the orders" in team.order("hold", ends=meet.ids).reason
    assert "another run" in team.order("go_on", run="team-1.000000").reason


@pytest.mark.long
def test_a_closed_area_binds_without_a_leader_becomes_a_revision_and_stays_open_once_it_is_opened():
    team = SplitTeam().split("base", "robot1").run(0.5)
    reply = team.order("close", area=CORRIDOR, for_s=2.0)
    assert (reply.accepted, reply.confirmed) == (False, VOTERS[:2])
    assert [is_open(team, voter) for voter in VOTERS] == [False, False, True, True, True]
    assert team.tables("robot1").world.is_revised and team.peers["robot1"].part(TeamMap).revision == (0, 0)
    assert [one.area for one in team.chain.orders] == [CORRIDOR]
    team.heal().run(3.0)
    assert all(team.peers[voter].part(TeamMap).revised.areas for voter in VOTERS) and not team.chain.orders
    team.split("base", "robot1").run(1.5)
    assert team.order("close", area=((9.0, 1.0), (10.0, 1.0), (10.0, 2.0)), for_s=2.0).confirmed == VOTERS[:2]
    assert team.order("open", area=((5.0, -2.0), (11.0, -2.0), (11.0, 5.0), (5.0, 5.0)), for_s=2.0).confirmed
    assert not team.chain.orders
    assert [is_open(team, voter) for voter in VOTERS] == [True, True, False, False, False]
    team.heal().run(3.0)
    assert not any(team.tables(voter).corrections.areas for voter in VOTERS), "and no wall has gone with it"


@pytest.mark.long
def test_a_closed_area_outlasts_the_restart_of_all_voters():
    team = SplitTeam(robots=ROBOTS[:2]).run(1.0)
    assert team.order("close", area=CORRIDOR, for_s=3.0).accepted
    for voter in VOTERS[:3]:
        team.peers[voter].kill()
    team.peers["robot1"].start()
    assert not is_open(team.run(0.3), "robot1")
    team.peers["base"].start()
    assert team.run(4.0).peers["base"].part(TeamMap).revised.areas


def test_a_voter_puts_areas_of_its_own_on_top_of_each_revision_and_publishes_none():
    team = SplitTeam(robots=ROBOTS[:2]).run(1.0)
    crate = area_of("obstacle", box(1.0, 4.0, 2.0, 5.0))
    team.peers["base"].part(TeamMap).add([crate])
    assert team.order("close", area=CORRIDOR, for_s=3.0).accepted
    assert [[one.kind for one in team.tables(voter).corrections.areas] for voter in VOTERS[:2]] == [
        ["closed", "obstacle"],
        ["closed"],
    ]


def test_a_run_refuses_areas_beyond_its_limit_and_still_opens_and_holds(monkeypatch):
    monkeypatch.setitem(MOST_AREA_ORDERS, "close", 1)
    team = SplitTeam(robots=ROBOTS[:2]).run(1.0)
    assert team.order("close", area=CORRIDOR, for_s=0.5).confirmed
    assert "no further 'close'" in team.order("close", area=CORRIDOR).reason
    assert team.order("open", area=CORRIDOR, for_s=0.5).confirmed and team.order("hold").accepted


def test_a_voter_without_a_term_notes_that_a_freed_robot_is_back():
    team = SplitTeam(robots=ROBOTS[:2]).split("base").run(0.3)
    assert team.order("free", robot="robot2").unconfirmed == ("robot1",)
    told = brief(team.mission)
    desk = OperatorDesk(told.team, told.planning, team.orders("base"))
    desk.note_return(["robot2"])
    assert desk.excused == ("robot2",)
    assert team.heal().run(1.0).orders("robot1").instructions == (Instruction(what="leave", robot="robot2"),)


def test_a_robot_with_a_full_disk_obeys_and_confirms_only_when_it_has_stored_the_order():
    team = SplitTeam(robots=ROBOTS[:2]).run(1.0)
    team.peers["robot2"].disk.full = True
    reply = team.order("hold")
    assert (reply.accepted, reply.unconfirmed, team.held()) == (True, ("robot2",), [*VOTERS[:3]])
    team.peers["robot2"].disk.full = False
    assert team.run(1.7).chain.orders[0].unconfirmed == ()


def test_the_instructions_in_a_file_of_schema_1_stand_and_can_be_ended():
    team = SplitTeam(robots=ROBOTS[:2])
    standing = Instruction(what="go", robot="robot2", place=(1.5, 5.0)), Instruction(what="hold")
    instructed = Instructed(authority=Authority(epoch=1, leader="base", sequence=7), instructions=standing)
    for voter in VOTERS[:2]:
        promise = encode_promise(Term(epoch=1, leader="base", incarnation=0), team="team", voter=voter, incarnation=0)
        team.peers[voter].disk.content = add_instructions(promise, instructed)
        team.peers[voter].incarnation = 0
    assert team.peers["base"].disk.content.startswith(b'{"schema":1,')
    assert {team.run(0.4).orders(voter).instructions for voter in VOTERS[:3]} == {standing}
    assert team.order("go_on", for_s=3.0).accepted
    stored = read_instructions(team.peers["base"].disk.content)
    assert isinstance(stored, Ledger) and stored.instructions == standing[:1]


@pytest.mark.long
def test_orders_and_confirmations_pass_over_several_hops_and_then_cost_only_digests():
    team = SplitTeam(radio=RadioModel(model="sight"))
    row = "operator/ada", *VOTERS, "agent"
    for number, one in enumerate(row):
        for other in row[number + 2 :]:
            team.cut(one, other)
    assert team.mission.is_relayed and team.run(3.0).reports == []
    reply = team.order("go", robot="robot4", place=(1.5, 5.0), for_s=2.0)
    assert (reply.accepted, reply.unconfirmed) == (True, ())
    team.run(1.0).reports.clear()
    assert 0 < len(team.run(4.0).reports) <= 2 * len(VOTERS)
    assert not any(report.marks or report.entries for report in team.reports)


def test_a_hold_from_a_clock_that_is_far_behind_stops_the_team_however_full_the_ledger_is(monkeypatch):
    monkeypatch.setattr("protocol.orders.ledger.KEPT_RECENT", KEPT)
    team = SplitTeam(robots=ROBOTS[:1]).run(1.0)
    for what in ("hold", "go_on") * (KEPT // 2):
        team.order(what, for_s=0.25)
    assert team.held() == []
    team.order("hold", is_earlier_program=True, given_s=max(team.unix_s - 3600.0, 0.0))
    assert team.held() == [*VOTERS[:2]]
