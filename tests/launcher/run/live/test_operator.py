"""Goals are for agents that a process plays."""

from __future__ import annotations

import pytest
from msgspec import structs

from agents.mission import Mission
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.operator import send_goal


def test_a_person_without_a_program_cannot_be_sent(mission: Mission) -> None:
    with pytest.raises(ScenarioFault, match="follows a real person, who takes no goals; tell them yourself"):
        send_goal(structs.replace(mission, agent_simulated=False), (1.0, 1.0))
