"""Teams of voters and an agent under faults of every kind, in virtual time."""

from __future__ import annotations

import math

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule

from protocol.core import PeerSaid
from protocol.election.election import (
    LEASE_S,
)
from protocol.messages import Vote
from tests.protocol.election.election_team import Peer, Team
from tests.protocol.election.one_voter import request, term


def test_memory_is_bounded_whatever_arrives() -> None:
    leader = led(Team(3, 0)).mind
    assert leader is not None
    now_s = 1e7
    for i in range(1000):
        vote = Vote(candidate="base", correlation=f"0.{i}", granted=True, promise=term(i), mark=f"9.{i}")
        leader.handle(PeerSaid(f"robot{i % 50}", i, vote), now_s + i * 0.01)
        leader.handle(PeerSaid("robot1", i, request(i)), now_s + i * 0.01)
    assert len(leader._marks) <= 3
    ballot = leader._ballot
    assert ballot is None or len(ballot._asked_s) <= 10


def led(team: Team) -> Peer:
    """The leader that a team has after a while."""
    team.run(2.0)
    (leader,) = team.leaders()
    return leader


@pytest.mark.parametrize("seed", range(4))
def test_the_base_station_leads_and_when_it_dies_a_robot_does(seed: int) -> None:
    team = Team(5, seed)
    team.run(1.6)
    assert [leader.name for leader in team.leaders()] == [team.terms[-1][1].leader]
    died_s = team.time.now_s
    team.kill(team.leaders()[0].name)
    team.run(1.5)
    (began_s, new), *others = [(time_s, term) for time_s, term in team.terms if time_s > died_s]
    assert others == []
    assert began_s - died_s < 1.3 * LEASE_S
    alive = [name for name, peer in team.peers.items() if peer.mind is not None]
    assert {team.obeys(name) for name in alive} == {new}
    assert team.taken > 15
    old = team.terms[0][1].leader
    team.start(old)
    team.run(3.0)
    assert team.terms[-1][1] == new, "who comes back does not push out who leads"
    assert team.obeys(old) == new


def test_mostly_the_base_station_is_elected_first() -> None:
    first = []
    for seed in range(12):
        team = Team(4, seed)
        team.run(1.3)
        first.append(team.terms[0][1].leader)
    assert first.count("base") >= 8


def test_a_leader_that_hangs_is_replaced_and_steps_down_when_it_goes_on() -> None:
    team = Team(3, 3)
    old = led(team).name
    team.pause(old)
    team.run(1.6)
    (new,) = team.leaders()
    assert new.name != old
    team.resume(old)
    assert [leader.name for leader in team.leaders()] == [new.name]
    assert team.peers[old].mind.term is None  # type: ignore[union-attr]
    team.run(0.5)
    assert team.obeys(old) == new.mind.term  # type: ignore[union-attr]


def test_the_minority_holds_and_follows_again_when_it_is_healed() -> None:
    team = Team(5, 1)
    led(team)
    team.part({"base", "robot1"})
    team.run(2.5)
    (leader,) = team.leaders()
    assert leader.name not in ("base", "robot1")
    assert team.obeys("base") is team.obeys("robot1") is None
    team.run(20.0)
    disks = [peer.disk for peer in team.peers.values()]
    team.heal()
    team.run(1.0)
    assert {team.obeys(name) for name in team.peers} == {leader.mind.term}  # type: ignore[union-attr]
    assert [peer.disk for peer in team.peers.values()][2:5] == disks[2:5], "the majority was not disturbed"


def test_halves_hold() -> None:
    team = Team(4, 2)
    led(team)
    team.part({"base", "robot1", "agent"})
    team.run(2.5)
    assert team.leaders() == []
    assert [team.obeys(name) for name in team.peers] == [None] * 5
    team.heal()
    team.run(1.5)
    assert len(team.leaders()) == 1


def test_a_leader_takes_a_higher_epoch_for_a_voter_that_has_promised_one() -> None:
    team = Team(3, 1)
    leader = led(team)
    straggler = next(name for name in team.roster.voters if name != leader.name)
    mind = team.peers[straggler].mind
    assert mind is not None
    mind._voter.promise = term(40, straggler)
    mind._voter.runs_until_s = -math.inf
    team.run(0.5)
    assert team.leaders() == [leader], "without an interruption"
    (before, now) = [began for _, began in team.terms[-2:]]
    assert (now.leader, now.epoch) == (before.leader, 41)
    assert team.obeys(straggler) == now


def test_a_third_of_all_messages_lost_costs_no_term() -> None:
    team = Team(5, 0)
    team.loss = 0.3
    team.run(30.0)
    assert len(team.terms) <= 2
    held = sum(team.obeys(name) is not None for _ in range(40) if team.run(0.25) is None for name in team.peers)  # type: ignore[func-returns-value]
    assert held / (40 * 6) > 0.95


class Faults(RuleBasedStateMachine):
    """Any faults in any order break no rule; when they stop, one leads within three leases and all obey it."""

    @initialize(voters=st.sampled_from([3, 4, 5]), seed=st.integers(0, 2**16))
    def begin(self, voters: int, seed: int) -> None:
        self.team = Team(voters, seed)
        self.team.run(1.5)

    @rule(seconds=st.sampled_from([0.01, 0.3, 1.1]))
    def wait(self, seconds: float) -> None:
        self.team.run(seconds)

    @rule(number=st.integers(0, 5), lose_disk=st.booleans(), seconds=st.sampled_from([0.0, 0.2]))
    def kill(self, number: int, lose_disk: bool, seconds: float) -> None:
        self.team.kill(self._name(number), lose_disk)
        self.team.run(seconds)

    @rule(number=st.integers(0, 5), seconds=st.sampled_from([0.0, 0.2]))
    def start(self, number: int, seconds: float) -> None:
        self.team.start(self._name(number))
        self.team.run(seconds)

    @rule(number=st.integers(0, 5), seconds=st.sampled_from([0.1, 1.2]))
    def stop(self, number: int, seconds: float) -> None:
        self.team.pause(self._name(number))
        self.team.run(seconds)

    @rule(number=st.integers(0, 5), seconds=st.sampled_from([0.0, 0.2]))
    def go_on(self, number: int, seconds: float) -> None:
        self.team.resume(self._name(number))
        self.team.run(seconds)

    @rule(numbers=st.sets(st.integers(0, 5), min_size=1), seconds=st.sampled_from([0.2, 1.2]))
    def part(self, numbers: set[int], seconds: float) -> None:
        self.team.part({self._name(number) for number in numbers})
        self.team.run(seconds)

    @rule(pair=st.tuples(st.integers(0, 5), st.integers(0, 5)), seconds=st.sampled_from([0.2, 1.2]))
    def cut_one_way(self, pair: tuple[int, int], seconds: float) -> None:
        self.team.cut.add((self._name(pair[0]), self._name(pair[1])))
        self.team.run(seconds)

    @rule(
        loss=st.sampled_from([0.0, 0.3, 0.7]),
        delay_s=st.sampled_from([0.005, 0.3, 2.5]),
        disk_s=st.sampled_from([0.005, 1.5]),
    )
    def worsen(self, loss: float, delay_s: float, disk_s: float) -> None:
        self.team.loss = loss
        self.team.delay_s = (0.0, delay_s)
        self.team.disk_s = (0.0, disk_s)
        self.team.run(0.4)

    def _name(self, number: int) -> str:
        names = self.team.roster.names
        return names[number % len(names)]

    def teardown(self) -> None:
        if not hasattr(self, "team"):
            return
        team = self.team
        team.heal()
        team.run(3.0 * LEASE_S)
        (leader,) = team.leaders()
        assert {team.obeys(name) for name in team.peers} == {team.terms[-1][1]}
        assert team.terms[-1][1].leader == leader.name


TestFaults = Faults.TestCase


TestFaults.settings = settings(max_examples=12, stateful_step_count=20, deadline=None)
