"""The key ``profile``: what it sets, what overrides it, and which doors its robots pass."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from launcher.scenario_file.ground import Ground
from launcher.scenario_file.preparation import make_mission, prepare
from launcher.scenario_file.scenario import Scenario, ScenarioFault, parse_scenario
from tests.launcher.starter.test_places import offices
from tests.places import ROOT

FILE = Path("trial.toml")
HEAD = (
    'map = "floor.json"\nbase.position = [1, -1]\nagent = { start = [9, -1], speed_m_s = 1.3 }\n[robots]\ncount = 3\n'
)


def read(robots: str) -> Scenario:
    return parse_scenario(HEAD + robots, FILE)


def test_a_robots_keys_go_before_its_profile_and_that_before_the_teams() -> None:
    scenario = read(
        'profile = "jackal"\nspeed_m_s = 1.2\n[robots.robot2]\nprofile = "turtlebot3"\n'
        '[robots.robot3]\nprofile = "turtlebot4"\nspeed_m_s = 0.46\n'
    )
    mission = make_mission(scenario, ((1.0, 1.0), (2.0, 1.0), (3.0, 1.0)), None, {}, None)
    robots = [mission.for_robot(f"robot{number}") for number in (1, 2, 3)]
    assert [(one.robot_radius_m, one.robot_speed_m_s) for one in robots] == [(0.334, 1.2), (0.105, 0.22), (0.175, 0.46)]
    assert robots[2].braking_m == pytest.approx(0.46 * 0.14 + 0.46**2 / (2 * 0.9))


def test_a_profile_fits_robots_with_and_without_drivers() -> None:
    assert read('[robots.robot2]\nprofile = "turtlebot4"\ndriver = "ros2"\n').body == "differential"
    assert read('profile = "jackal"\ndriver = "ros2"\ndeceleration_m_s2 = 1\n').robots.deceleration_m_s2 == 1.0


@pytest.mark.parametrize(
    ("robots", "said"),
    [
        ('profile = "turtlebot"', "robots.profile is 'turtlebot'; did you mean 'turtlebot"),
        ('[robots.robot1]\nprofile = "husky"', "robots.robot1.profile is 'husky'; choose one of turtlebot3,"),
        ("profile = [1]", "robots.profile is a list"),
        ('profile = "jackal"\ndeceleration_m_s2 = 9', "no robot has a driver"),
    ],
)
def test_faults_are_named(robots: str, said: str) -> None:
    with pytest.raises(ScenarioFault, match=re.escape(said)):
        read(robots)


def test_robots_pass_the_doors_that_the_manual_names_and_no_narrower_ones() -> None:
    page = (ROOT / "docs" / "fleets.md").read_text(encoding="utf-8")
    rows = re.findall(r'^\| `"(\w+)"` \|.* \| ([\d.]+) m \| ([\d.]+) m \|$', page, re.MULTILINE)
    assert len(rows) == 3
    for profile, *doors_m in rows:
        for scanner, door_m in zip(("true", "false"), map(float, doors_m), strict=True):
            radius_m = read(f'profile = "{profile}"\nscanner = {scanner}').clear_radius_m
            for more_m in (-0.01, 0.01):
                free = offices(door_m + more_m, rooms=1).inflated(radius_m, containing=(1.0, -1.0))
                assert free.contains([(3.0, 3.0)])[0] == (more_m > 0.0)


def test_a_team_that_is_much_slower_than_the_person_is_warned_of() -> None:
    scenario = read('profile = "turtlebot4"\nscanner = true')
    (warning,) = prepare(FILE, lambda _: None, (scenario, Ground(FILE, offices(0.8)))).warnings
    assert "no robot drives faster than 0.306 m/s" in warning and "agent.heeds = true" in warning
