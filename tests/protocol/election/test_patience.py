"""Headroom decides among robots, and only when the team has no leader."""

import pytest

from tests.protocol.election.election_team import Team


def team_with(idle, seed):
    team = Team(5, seed)
    for name, peer in team.peers.items():
        peer.mind.load = 0.05 if name == idle else 0.8
    return team


@pytest.mark.parametrize("idle", ["robot1", "robot2", "robot3", "robot4"])
@pytest.mark.parametrize("seed", range(3))
def test_the_robot_with_the_most_headroom_succeeds_a_leader_but_deposes_none(idle, seed, monkeypatch):
    monkeypatch.setattr("tests.protocol.election.election_team.CLOCK_DRIFT", 1e-4)  # of a quartz
    team = team_with(idle, seed)
    team.run(4.0)
    assert [term.leader for _, term in team.terms] == ["base"]
    team.kill("base")
    team.run(1.5)
    assert [term.leader for _, term in team.terms] == ["base", idle]


@pytest.mark.parametrize("seed", range(5))
def test_equally_busy_robots_elect_one_of_them_as_quickly(seed):
    team = team_with(None, seed)
    team.run(2.0)
    team.kill(team.leaders()[0].name)
    team.run(1.5)
    assert len(team.leaders()) == 1


@pytest.mark.parametrize("seed", range(5))
def test_of_two_overloaded_robots_the_less_busy_one_wins_although_their_turns_are_long(seed):
    team = Team(3, seed)
    team.delay_s = 0.02, 0.12
    team.peers["robot1"].mind.load = 0.97
    team.peers["robot2"].mind.load = 0.8
    team.run(4.0)
    team.kill("base")
    team.run(3.0)
    assert [peer.name for peer in team.leaders()] == ["robot2"]


@pytest.mark.parametrize("seed", range(5))
def test_a_small_team_elects_a_leader_although_votes_take_longer_than_a_first_candidacy(seed):
    team = Team(3, seed)
    team.delay_s = (0.1, 0.12)
    team.disk_s = (0.16, 0.2)
    team.run(6.0)
    assert len(team.leaders()) == 1
