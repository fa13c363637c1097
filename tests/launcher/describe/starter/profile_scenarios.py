"""Scenarios whose robots have a profile."""

from __future__ import annotations

from pathlib import Path

from agents.ros2.options import Ros2Options
from launcher.describe.scenario_file.drivers import checked_drivers
from launcher.describe.scenario_file.scenario import Scenario, parse_scenario
from launcher.describe.starter.kinds import KINDS
from launcher.describe.starter.scenario_text import write_scenario

FILE = Path("trial.toml")
HEAD = (
    'map = "floor.json"\nbase.position = [1, -1]\nagent = { start = [9, -1], speed_m_s = 1.3 }\n[robots]\ncount = 3\n'
)


def read(robots: str) -> Scenario:
    return parse_scenario(HEAD + robots, FILE)


def options_of(scenario: Scenario) -> list[Ros2Options]:
    return [Ros2Options(name, **choice.options) for name, choice in checked_drivers(FILE, scenario).items()]


def with_one_line(profile: str) -> Scenario:
    text = write_scenario("room1", (5.0, 10.0), (8.0, 10.0), KINDS[profile], 1)
    return parse_scenario(text.replace("[robots]\n", '[robots]\ndriver = "ros2"\n'), FILE)
