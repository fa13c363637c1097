"""What the base station says of itself, and what it records of the team's connectivity."""

from __future__ import annotations

import pytest
from msgspec import structs

from agents.core.records import Track
from agents.mission import Mission
from planning.environment import Environment
from protocol.messages import (
    Heartbeat,
    State,
)
from tests.agents.leader.led_team import START, Team, plan


def test_says_where_it_is_and_that_it_lives(team: Team) -> None:
    team.go_on(2.0)
    assert len(team.all_said(State)) == 21
    assert not team.all_said(Heartbeat), "whoever says where it is lives"
    assert sum(isinstance(record, Track) for record in team.records) == 21
    assert {body.position for _, body in team.all_said(State)} == {START}


def test_connectivity_is_true_line_of_sight_between_the_places_heard(team: Team) -> None:
    team.speaking = {"agent": (2.0, 9.0), "robot1": (9.0, 2.0), "robot2": (2.0, 2.0)}
    team.oracle.answer = plan((9.0, 2.0), (2.0, 2.0))
    team.go_on(0.5)
    seen = team.connectivity
    # Everybody sees everybody but agent and robot1: the complete graph less one link has λ2 = n − 2.
    assert len(seen.links) == 5
    assert ((2.0, 9.0), (9.0, 2.0)) not in seen.links
    assert (seen.agent_visible, seen.chain_connected, seen.team_connected) == (True, True, True)
    assert seen.lambda2 == pytest.approx(2.0)
    assert seen.tree_links == ((START, (9.0, 2.0)), ((9.0, 2.0), (2.0, 9.0)))


def test_visible_is_less_than_connected(mission: Mission, corner: Environment) -> None:
    base = structs.replace(mission.roster[0], start=(9.0, 4.0))
    team = Team(structs.replace(mission, roster=(base, *mission.roster[1:])), corner)
    team.driver = type(team.driver)((9.0, 4.0), 0.0)
    team.speaking = {"agent": (2.0, 9.0), "robot1": (4.0, 9.0), "robot2": (3.0, 9.0)}
    team.oracle.answer = plan((4.0, 9.0), (3.0, 9.0))
    team.go_on(0.5)
    seen = team.connectivity
    assert (seen.agent_visible, seen.chain_connected, seen.team_connected) == (True, False, False)
    assert seen.lambda2 == 0.0


def test_without_the_agent_nothing_is_connected(team: Team) -> None:
    team.go_on(0.5)
    team.allegiance.gone.add("agent")
    team.go_on(0.3)
    seen = team.connectivity
    assert (seen.agent_visible, seen.chain_connected, seen.team_connected) == (False, False, False)
