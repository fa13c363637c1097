"""A refusal offers no remedy that is refused in turn."""

from pathlib import Path

import pytest

from launcher.describe.scenario_file.scenario import ScenarioFault, parse_scenario

PLACES = 'map = "office"\nbase = { position = [1.5, 11.0] }\n'
REAL_PERSON = """
agent = { start = [4.5, 10.5], simulated = false, device = true, steps = true, sensors.wifi = {} }
radio = { model = "path-loss", links = "radio" }
"""


def refusal_of(text):
    with pytest.raises(ScenarioFault) as caught:
        parse_scenario(PLACES + text, Path("a.toml"))
    return str(caught.value)


def test_a_team_without_a_kit_is_not_told_to_remove_the_radio_that_it_needs():
    assert refusal_of(REAL_PERSON).endswith("network.hosts, or remove [radio]")
    assert refusal_of(f"{REAL_PERSON}ranging.kit = false").endswith("name the device's host in network.hosts")


@pytest.mark.parametrize("key", ["own", "owns", "xyzzy"])
def test_the_refused_key_own_is_never_offered(key):
    _, _, remedy = refusal_of(f"agent.start = [4.5, 10.5]\n{key}.robot1.speed_m_s = 1.0").partition("; ")
    assert remedy
    assert "own" not in remedy
