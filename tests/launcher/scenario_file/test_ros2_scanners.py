"""A ROS 2 robot counts as one with a scanner only if it has a topic of scans."""

from pathlib import Path

import pytest

from launcher.scenario_file.drivers import checked_drivers
from launcher.scenario_file.scenario import ScenarioFault, parse_scenario

FILE = Path("team.toml")
TEAM = 'map = "room1"\n[base]\nposition = [5, 10]\n[agent]\nstart = [8, 10]\n[robots]\ncount = 2\ndriver = "ros2"\n'
STOCK, NO_SCANS = 'profile = "turtlebot4"\n', 'options = { scan = "" }\n'


def scanners(keys):
    scenario = parse_scenario(TEAM + keys, FILE)
    return [scenario.by_robot[name].robots.scanner for name in checked_drivers(FILE, scenario)]


@pytest.mark.parametrize(
    ("keys", "robot", "table"),
    [
        (STOCK + NO_SCANS, "robot1", "robots"),
        (f"{STOCK}[robots.robot2]\n{NO_SCANS}", "robot2", "robots.robot2"),
        ("scanner = true\n", "robot1", "robots"),
    ],
)
def test_a_scanner_without_a_topic_is_refused_with_the_remedy(keys, robot, table):
    sentence = rf"{robot} has a scanner.* no topic of scans.*; name .* scan, or set scanner = false in \[{table}\]$"
    with pytest.raises(ScenarioFault, match=sentence):
        scanners(keys)


@pytest.mark.parametrize(
    ("keys", "expected"),
    [
        (STOCK, [True, True]),
        ('scanner = true\noptions = { scan = "scan" }', [True, True]),
        (f"{STOCK}{NO_SCANS}scanner = false", [False, False]),
        (f"{STOCK}[robots.robot2]\n{NO_SCANS}scanner = false", [True, False]),
        ("", [False, False]),
    ],
)
def test_either_remedy_is_accepted(keys, expected):
    assert scanners(keys) == expected
