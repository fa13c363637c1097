"""A team that the base station leads."""

from __future__ import annotations

import pytest

from agents.mission import Mission
from planning.environment import Environment
from tests.agents.leader.led_team import Team


@pytest.fixture
def team(mission: Mission, corner: Environment) -> Team:
    return Team(mission, corner)
