"""The names to which ROS 2 robots range are checked against the team."""

from __future__ import annotations

from pathlib import Path

import pytest

from launcher.describe.scenario_file.drivers import checked_drivers
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario

ALONE = "[agent]\nstart = [8, 10]\nsimulated = false"
CREW = "[agents.anna]\nstart = [8, 10]\nsimulated = false\n[agents.ben]\nstart = [8, 11]\nsimulated = false"


@pytest.mark.parametrize(
    ("persons", "ranges", "sentence"),
    [
        (ALONE, '"uwb"', ""),
        (CREW, '{ topic = "uwb", tags = { 1 = "anna", 2 = "ben", 3 = "robot2", 4 = "base" } }', ""),
        (
            ALONE,
            "[]",
            "no driver's option ranges is to a person, so nothing measures ranges to the person; add options",
        ),
        (ALONE, '{ topic = "uwb", to = "robot2" }', "no driver's option ranges is to a person"),
        (CREW, '"uwb"', "robot1 give ranges to a person without a name; name one of anna, ben, base, robot1, robot2"),
        (CREW, '{ topic = "uwb", to = "ana" }', "give ranges to 'ana', who is not in the team; name one of anna, ben"),
        (ALONE, '{ topic = "uwb", unit = "ft" }', "cannot be used for robot1: ranges on 'uwb': unit = 'ft' is unknown"),
    ],
)
def test_targets_are_in_the_team_and_one_is_a_person(tmp_path: Path, persons: str, ranges: str, sentence: str) -> None:
    file = tmp_path / "ranges.toml"
    options = f'{{ zenoh_router = "tcp/127.0.0.1:7447", ranges = {ranges} }}'
    robots = f'[robots]\ncount = 2\ndriver = "ros2"\noptions = {options}'
    file.write_text(f'map = "room1"\n[base]\nposition = [5, 10]\n{persons}\n{robots}')
    if sentence:
        with pytest.raises(ScenarioFault, match=sentence):
            checked_drivers(file, read_scenario(file))
    else:
        assert list(checked_drivers(file, read_scenario(file))) == ["robot1", "robot2"]
