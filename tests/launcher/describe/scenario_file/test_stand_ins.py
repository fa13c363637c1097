"""A scenario for real hosts is simulated with a simulated person."""

from pathlib import Path

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.scenario_file.scenario import find_contradiction, parse_scenario
from launcher.describe.scenario_file.stand_ins import with_stand_ins

FILE = Path("hall.toml")
TEAM = """
map = "hall.json"
base.position = [1.0, 1.0]
"""
HOSTS = """
radio = { model = "path-loss", links = "radio" }
ranging.kit = false
network = { keys = "keys", hosts.agent = "10.0.0.20" }
"""
PERSON = "[agent]\nstart = [3.0, 3.0]\nsimulated = false\ndevice = true\nsteps = true\n"
WIFI = "sensors.wifi = {}\n"


@pytest.mark.parametrize(
    ("keys", "simulated"),
    [
        (HOSTS + PERSON, [True]),
        (PERSON + WIFI, [True]),
        (PERSON.replace("agent", "agents.anna") + WIFI + PERSON.replace("agent", "agents.ben"), [True, True]),
        ('base.driver = "zenoh"\n' + PERSON, [False]),
    ],
    ids=["host", "sensor", "crew", "drivers alone"],
)
def test_a_person_on_a_host_or_with_sensors_is_replaced_and_that_is_said(keys, simulated):
    said = []
    scenario = with_stand_ins(FILE, parse_scenario(TEAM + keys, FILE), said.append)
    assert [person.simulated for person in scenario.persons.values()] == simulated
    assert sum("who is real, a simulated person tours" in line for line in said) == sum(simulated)
    assert not find_contradiction(scenario)


@pytest.mark.long
def test_the_command_takes_a_scenario_for_hosts(tmp_path):
    (tmp_path / "hall.json").write_text('{"units": "metres", "outer": [[0, 0], [10, 0], [10, 6], [0, 6]], "holes": []}')
    (file := tmp_path / FILE).write_text(TEAM + HOSTS + PERSON + WIFI)
    result = CliRunner().invoke(app, ["simulate", str(file), "--duration", "2"])
    assert (result.exit_code, "In the place of the person" in result.stdout) == (0, True), result.output
