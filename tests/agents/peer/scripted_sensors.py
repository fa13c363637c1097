"""Sensors that answer as a test tells them, and a scenario that names them."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any, ClassVar

import pytest
from msgspec import structs

from agents.core.role import Woken
from agents.hardware import checked_sensor
from agents.mission import Mission
from agents.peer import peer_sensors
from agents.peer.peer_sensors import PeerSensors, Sensed
from agents.sensor import SensorTeam
from launcher.describe.scenario_file.drivers import checked_drivers
from launcher.describe.scenario_file.preparation import make_mission
from launcher.describe.scenario_file.scenario import parse_scenario
from launcher.describe.scenario_file.sensor_lines import check_sensor_options, sensors_of

SCENARIO = f"""
map = "office"
[base]
position = [5.0, 10.0]
sensors.card = {{ driver = "{__name__}:Card", address = "AA:01" }}
[robots]
count = 2
sensors.radio = {{ driver = "{__name__}:Radio", height_m = 0.3, port = "usual" }}
sensors.card = {{ driver = "{__name__}:Card" }}
[robots.robot2]
sensors.radio = {{ port = "other" }}
sensors.card = false
[agent]
start = [8.0, 10.0]
simulated = false
sensors.radio = {{ driver = "{__name__}:Radio", height_m = 1.8, offset_m = 0.4, address = 7 }}
"""
HERE = Woken((2.0, 3.0))


class Scripted:
    answers: ClassVar[dict[str, Any]] = {}

    def say(self, method: str) -> Any:
        answer = self.answers.get(method)
        return answer() if callable(answer) else answer


class Radio(Scripted):
    def __init__(self, name: str, *, port: str = "", team: SensorTeam) -> None:
        self.answers[name] = port, team

    def ranges(self) -> Any:
        return self.say("ranges")

    def trouble(self) -> Any:
        return self.say("trouble")


class Card(Scripted):
    def __init__(self, name: str) -> None:
        self.answers[f"card of {name}"] = True

    def signal_strengths(self) -> Any:
        return self.say("signals")

    def neighbours(self) -> Any:
        return self.say("neighbours")

    def air_pressure(self) -> Any:
        return self.say("pressure")


def mission_of(text: str, file: Path = Path("lab.toml")) -> Mission:
    scenario = parse_scenario(text, file)
    mission = make_mission(scenario, ((2.0, 3.0), (3.0, 3.0)), None, checked_drivers(file, scenario), None)
    mission = structs.replace(mission, sensors=sensors_of(file, scenario))
    check_sensor_options(file, scenario, mission)
    return mission


@pytest.fixture
def answers(monkeypatch: pytest.MonkeyPatch) -> Iterator[dict[str, Any]]:
    """The answers of all sensors. The clock stands, and every look is waited for."""
    take = checked_sensor.CheckedSensor.take
    monkeypatch.setattr(checked_sensor.CheckedSensor, "take", lambda self, _: take(self, Scripted.answers["waits_s"]))
    monkeypatch.setattr(peer_sensors, "LOOKS_EVERY_S", 0.0)
    for module in (checked_sensor, peer_sensors):
        monkeypatch.setattr(module, "monotonic", lambda: Scripted.answers["now_s"])
    Scripted.answers |= {"waits_s": 30.0, "now_s": 1.0}
    yield Scripted.answers
    Scripted.answers.clear()


def opened(name: str, text: str = SCENARIO) -> PeerSensors:
    mission = mission_of(text)
    return PeerSensors(mission, name, mission.sensors[name])


def said(sensed: Sensed) -> str:
    return " ".join(one.text for one in sensed.mishaps)
