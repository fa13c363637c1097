"""A scenario for the checks of a kit, and readers of their findings."""

from __future__ import annotations

from pathlib import Path

from msgspec import structs

from launcher.describe.scenario_file.drivers import checked_drivers
from launcher.describe.scenario_file.preparation import make_mission
from launcher.describe.scenario_file.scenario import parse_scenario
from launcher.describe.scenario_file.sensor_lines import sensors_of
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.starts import Starts
from launcher.run.hosts.kit.survey import ProcessorSurvey
from planning.environment import Environment
from tests.launcher.run.hosts.kit import devices

HALL = [(0, 0), (12, 0), (12, 6), (0, 6)]
OPEN = Environment(HALL)
WALLED = Environment(HALL, [[(4, 1), (4, 5), (4.2, 5), (4.2, 1)]])
IDLE = ProcessorSurvey(cores=4, busy=0.0, speed=1.0)
SCENARIO = f"""
map = "office"
[base]
position = [1.0, 3.0]
sensors.card = {{ driver = "{devices.__name__}:Card", address = "AA:01" }}
sensors.air = {{ driver = "{devices.__name__}:Barometer" }}
[robots]
starts = [[3.0, 3.0]]
sensors.uwb = {{ driver = "{devices.__name__}:Radio", height_m = 0.3 }}
sensors.card = {{ driver = "{devices.__name__}:Card" }}
[agent]
start = [5.0, 3.0]
simulated = false
sensors.uwb = {{ driver = "{devices.__name__}:Radio", height_m = 1.8, address = 7 }}
[ranging]
tag = "helmet"
"""


def starts_of(text: str = SCENARIO, floor: Environment = OPEN) -> Starts:
    file = Path("lab.toml")
    scenario = parse_scenario(text, file)
    mission = make_mission(scenario, ((3.0, 3.0),), None, checked_drivers(file, scenario), None)
    return Starts(structs.replace(mission, sensors=sensors_of(file, scenario)), floor, bool(scenario.robots.starts))


def worst(found: list[Finding]) -> tuple[str, str]:
    one = max(found, key=lambda one: ("good", "note", "wrong").index(one.grade))
    return one.grade, f"{one.text}: {one.remedy}"
