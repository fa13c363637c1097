"""The tables ``[routers.NAME]`` become peers without a vote, or one sentence says what to change."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from agents.core.briefing import RouterTraits
from agents.mission import brief
from launcher.describe.scenario_file.preparation import make_mission
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault, parse_scenario

TEAM = """
map = "office"
base.position = [2.0, 3.0]
agents.anna.start = [3.0, 3.0]
robots.count = 1
radio.routers = [[5.0, 5.0]]
"""


def read(lines: str) -> Scenario:
    return parse_scenario(TEAM + lines, Path("site.toml"))


def test_planners_know_the_placed_routers_and_no_router_votes() -> None:
    scenario = read('routers.router2.position = [7.0, 3.0]\nrouters.spare.carried_by = "robot1"')
    briefing = brief(make_mission(scenario, ((4.0, 3.0),), None, {}, None))
    team = briefing.team
    assert briefing.radio.routers == {"router1": (5.0, 5.0), "router2": (7.0, 3.0)}
    assert team.routers == {"router2": RouterTraits(position=(7.0, 3.0)), "spare": RouterTraits(carried_by="robot1")}
    assert team.peers == ("base", "anna", "robot1", "router2", "spare")
    assert team.voters.voters == ("base", "robot1")
    assert team.starts["spare"] == (4.0, 3.0)


@pytest.mark.parametrize(
    ("lines", "sentence"),
    [
        ("routers = [[1.0, 2.0]]", "a list of positions belongs in [radio]"),
        ("[routers.hall]", '[routers.hall] has no position; add position = [8.0, 6.5], or carried_by = "anna"'),
        ('routers.hall = { position = [1, 2], carried_by = "anna" }', "has both position and carried_by"),
        ('routers.hall.carried_by = "base"', "no person or robot of the team; choose one of anna, robot1"),
        ("routers.hall.positon = [1, 2]", "unknown key 'positon' in [routers.hall]; did you mean 'position'"),
        ("routers.hall.position = [1]", "routers.hall.position has 1 number"),
        ("routers.Hall.position = [1, 2]", "'Hall' in [routers] cannot name a router"),
        ("routers.robot7.position = [1, 2]", "a name that Sightline gives to others"),
        ("routers.anna.position = [1, 2]", "has the name of a person"),
        ("routers.router1.position = [1, 2]", "has the name of a router in radio.routers"),
        pytest.param("".join(f"routers.r{n}.position = [1, 2]\n" for n in range(20)), "has 21 routers", id="many"),
    ],
)
def test_a_faulty_table_is_refused(lines: str, sentence: str) -> None:
    with pytest.raises(ScenarioFault, match=re.escape(sentence)):
        read(lines)
