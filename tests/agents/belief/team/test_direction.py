"""Who acts in a part without a leader, and whose tasks each voter follows."""

from itertools import permutations
from random import Random

import networkx as nx
import pytest

from agents.core.role import Woken
from protocol.messages import ActingTasks, Authority, GroundReport, State, Term
from tests.agents.belief.team.parted_team import BEAT, VOTERS, PartedTeam, Voter, heard, tasks_of

NEAR = VOTERS[:2]
FAR = VOTERS[2:]
WOKEN = Woken((0.0, 0.0))


def offer(giver, sequence, members=VOTERS, incarnation=0):
    return heard(giver, ActingTasks(sequence=sequence, members=members, tasks=tasks_of(giver)), incarnation)


def settled(*parts, seed=0):
    """A team that has begun as a whole, and has then split."""
    team = PartedTeam(seed)
    team.run(4.0)
    team.split(*parts)
    team.run(4.0)
    return team


def test_the_first_voter_acts_once_an_election_has_had_its_time():
    team = PartedTeam()
    assert not any(acting for acting, _ in team.run(2.4))
    assert all(acting == {"base"} for acting, _ in team.run(3.0))
    assert {*team.sources.values()} == {"base"}


def test_nobody_acts_or_follows_one_who_does_in_a_team_that_does_not_drive_in_parts():
    team = PartedTeam(drives_in_parts=False)
    team.elect("robot2")
    team.run(3.0)
    assert {*team.sources.values()} == {"robot2"}
    team.elect(None)
    team.split(NEAR, FAR)
    assert not any(acting for acting, _ in team.run(0.9))
    team.voters["robot1"].handle(offer("base", 1), team.now_s)
    assert all(step == (set(), dict.fromkeys(VOTERS)) for step in team.run(6.0))
    assert team.voters["robot1"].direction.granter().leader == "robot2"


@pytest.mark.parametrize("seed", range(20))
def test_after_any_history_each_part_has_one_that_acts_and_all_follow_it(seed):
    team = PartedTeam(seed)
    chance = Random(seed)
    team.run(4.0)
    for epoch in range(1, 5):
        team.links = {link for link in permutations(VOTERS, 2) if chance.random() < 0.6}
        team.loss, name = chance.choice([0.0, 0.4]), chance.choice(VOTERS)
        team.elect(chance.choice([None, None, *VOTERS]), epoch)
        if chance.random() < 0.3:
            team.voters[name] = Voter(name, team.now_s, incarnation=epoch)
        team.run(chance.uniform(0.2, 4.0))
    radio = nx.relabel_nodes(nx.gnp_random_graph(len(VOTERS), 0.3, seed), dict(enumerate(VOTERS)))
    parts = [*nx.connected_components(radio)]
    team.loss = 0.0
    team.split(*parts)  # messages are relayed
    team.elect(None)
    team.run(7.0)
    steps = team.run(4.0)
    assert all(step == steps[0] for step in steps), "it has come to rest"
    for part in parts:
        (actor,) = team.acting & part
        assert {team.sources[name] for name in part} == {actor}
        assert {team.voters[name].direction.granter().leader for name in part} == {actor}


@pytest.mark.parametrize("seed", range(20))
def test_links_that_carry_one_way_leave_nobody_waiting(seed):
    team = settled(VOTERS, seed=seed)
    chance = Random(seed)
    team.links = {link for link in permutations(VOTERS, 2) if chance.random() < 0.5}
    assert all(None not in sources.values() for _, sources in team.run(10.0))
    for name, source in team.sources.items():
        assert source in team.acting
        assert source == name or {(source, name), (name, source)} <= team.links


def test_the_first_voter_beyond_a_gap_acts_before_the_last_tasks_expire():
    team = settled(VOTERS)
    team.split(NEAR, FAR)
    for acting, sources in team.run(4.0):
        assert None not in sources.values()
        assert acting <= {"base", "robot2"}
    assert team.sources == dict.fromkeys(NEAR, "base") | dict.fromkeys(FAR, "robot2")


@pytest.mark.parametrize("leader", VOTERS)
def test_a_leader_that_loses_its_lease_goes_on_without_a_gap(leader):
    team = PartedTeam()
    team.elect(leader)
    team.run(4.0)
    team.elect(None)
    for acting, sources in team.run(6.0):
        assert acting <= {leader}
        assert {*sources.values()} == {leader}
    assert team.voters[leader].direction.term == Term(epoch=0, leader=leader, incarnation=0)


def test_one_that_acts_yields_to_a_leader_at_once_and_releases_its_members():
    team = settled(NEAR, FAR)
    actor = team.voters["robot2"]
    member = team.voters["robot3"]
    actor.obey(Term(epoch=1, leader="robot1", incarnation=0), team.now_s + 0.8)
    (last,) = actor.handle(WOKEN, team.now_s)
    assert (actor.direction.acts, actor.source(team.now_s), last.members) == (False, "robot1", ())
    member.handle(offer("robot4", 1), team.now_s)
    assert member.source(team.now_s) == "robot2"
    member.handle(heard("robot2", last), team.now_s)
    assert member.source(team.now_s) == "robot4"


@pytest.mark.parametrize("seed", range(4))
def test_when_parts_meet_the_later_voter_yields_after_three_seconds(seed):
    team = settled(NEAR, FAR, seed=seed)
    team.split(VOTERS)
    assert all(acting == {"base", "robot2"} and sources["robot4"] == "robot2" for acting, sources in team.run(3.0))
    assert all(None not in sources.values() for _, sources in team.run(0.9))
    assert (team.acting, {*team.sources.values()}) == ({"base"}, {"base"})


def test_a_link_that_comes_and_goes_changes_nothing():
    team = settled(NEAR, FAR)
    before = team.acting, team.sources
    for parts in [[VOTERS], [NEAR, FAR]] * 4:
        team.split(*parts)
        assert all(step == before for step in team.run(1.5))


def test_a_voter_keeps_to_its_source_until_that_has_been_silent_for_a_second():
    voter = Voter("robot4")
    voter.handle(offer("robot2", 1), 0.0)
    for sequence, (now_s, source) in enumerate([(0.1, "robot2"), (0.95, "robot2"), (1.05, "base")]):
        voter.handle(offer("base", sequence), now_s)
        assert voter.source(now_s) == source


def test_tasks_expire_two_seconds_after_they_have_arrived():
    voter = Voter("robot4")
    voter.handle(offer("base", 1), 0.25)
    voter.handle(WOKEN, 1.0)
    assert voter.direction.current(1.0)[1] == pytest.approx(1.25)
    assert [voter.source(now_s) for now_s in (2.24, 2.26)] == ["base", None]
    assert voter.direction.last.tasks == tasks_of("base")


def test_acting_tasks_never_override_a_deployment_in_force():
    voter = Voter("robot4")
    voter.obey(Term(epoch=1, leader="robot3", incarnation=0), 5.0)
    for sequence in range(1, 14):
        voter.handle(offer("base", sequence), now_s := 0.4 * sequence)
        assert voter.source(now_s) == voter.direction.granter().leader == ("robot3" if now_s < 5.0 else "base")


def test_nobody_follows_tasks_that_do_not_name_it_or_are_of_no_voter():
    voter = Voter("robot4")
    voter.handle(offer("base", 1, members=NEAR), 0.1)
    voter.handle(heard("agent", ActingTasks(sequence=1, members=VOTERS)), 0.1)
    assert voter.direction.current(0.1) is None


def test_only_a_later_message_or_one_of_a_later_process_renews_tasks():
    voter = Voter("robot4")
    voter.handle(offer("base", 5, incarnation=1), 0.0)
    for old in (offer("base", 5, incarnation=1), offer("base", 4, (), incarnation=1), offer("base", 9)):
        voter.handle(old, 0.5)
        assert voter.direction.current(0.5)[1] == pytest.approx(1.5)
    voter.handle(offer("base", 1, incarnation=2), 0.6)
    directive, left_s = voter.direction.current(0.6)
    assert (directive.term.incarnation, left_s) == (2, pytest.approx(2.0))


@pytest.mark.parametrize("seed", range(3))
def test_copies_of_old_messages_change_nothing(seed):
    def history(echoes):
        team = PartedTeam(seed)
        steps = []
        team.echoes = echoes
        for parts in ([VOTERS], [NEAR, FAR], [VOTERS[::2], VOTERS[1::2]], [VOTERS]):
            team.split(*parts)
            steps += team.run(5.0)[-5:]
        return steps

    assert history(5) == history(0)


@pytest.mark.parametrize(
    ("incarnation", "hears", "acts"), [(0, "robot2", False), (0, "base", True), (1, "robot2", True)]
)
def test_a_robot_that_is_switched_on_before_its_base_station_waits_unless_it_has_restarted(incarnation, hears, acts):
    voter = Voter("robot1", incarnation=incarnation)
    voter.handle(heard(hears, BEAT), 10.0)
    voter.handle(WOKEN, 10.0)
    assert voter.direction.acts == acts


def test_a_member_of_a_part_knows_that_it_is_heard_until_its_radio_sends_nothing():
    team = settled(NEAR, FAR)
    member = team.voters["robot3"].direction
    assert member.is_heard(team.now_s)
    team.links = {link for link in team.links if link[0] != "robot3"}
    team.run(1.5)
    for _ in range(40):
        team.run(0.1)
        assert not member.is_heard(team.now_s)


@pytest.mark.parametrize(("keeper", "is_heard"), [("robot2", True), ("robot4", False)])
def test_one_that_acts_is_heard_only_while_a_member_answers_its_grants(keeper, is_heard):
    team = settled(NEAR, FAR)
    actor = team.voters["robot2"]
    ground = GroundReport(heard=Authority(epoch=0, leader=keeper, sequence=1))
    state = State(position=(4.0, 1.0), velocity=(0.0, 0.0), mode="holding", ground=ground)
    actor.handle(heard("robot3", state), team.now_s)
    assert actor.direction.is_heard(team.now_s) == is_heard
    assert not actor.direction.is_heard(team.now_s + 1.0)
