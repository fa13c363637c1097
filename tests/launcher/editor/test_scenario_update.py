"""The editor's choices in a scenario that a user has written."""

from __future__ import annotations

import itertools
import tomllib
from pathlib import Path

import pytest

from launcher.describe.scenario_file.scenario import parse_scenario
from launcher.describe.starter.kinds import KINDS
from launcher.describe.starter.radios import RADIOS
from launcher.describe.starter.scenario_text import write_scenario
from launcher.editor.draft import EditRefused
from launcher.editor.saving import ScenarioCopy
from launcher.editor.scenario_update import update_scenario
from planning.environment import Environment

FILE = Path("hall.toml")

OWN = """# My trial
map = "hall.json"
duration_s = 40  # enough
base = { position = [1, 2.00001] }
robots.starts = [[2, 1], [2, 3]]  # by the wall
robots.speed_m_s = 1.4

[agents.anna]
start = [6, 2]  # at the desk

[agents.ben]
start = [8, 2]

[ranging]
tag = "body"
"""


def fresh(robot="generic", radio="sight", count=2, base=(1, 2), start=(6, 2), **choices):
    return write_scenario("hall.json", base, start, KINDS[robot], count, radio=RADIOS[radio], **choices)


def updated(text, **choices):
    floor = Environment([[0, 0], [12, 0], [12, 6], [0, 6]])
    return update_scenario(ScenarioCopy(str(FILE), text.encode()), fresh(**choices).encode(), FILE, floor).decode()


CHOICES = [
    {},
    {"robot": "turtlebot4", "radio": "5ghz", "north_deg": 0.0},
    {"robot": "jackal", "radio": "2.4ghz", "count": 5, "heeds": True, "suggested": True},
    {"radio": "2.4ghz", "base": (3, 3), "start": (9, 1), "north_deg": 90.0, "suggested": True},
]


@pytest.mark.parametrize(("before", "after"), list(itertools.product(CHOICES, repeat=2)))
def test_an_unedited_scenario_becomes_what_the_editor_would_write(before, after):
    text = updated(fresh(**before), **after)
    assert tomllib.loads(text) == tomllib.loads(fresh(**after))
    assert text.splitlines()[:2] == fresh(**after).splitlines()[:2]
    assert ("walls block" in text) == ("radio" not in after)


def test_a_scenario_with_the_same_choices_stays_as_it_is():
    for text in (OWN, "\ufeff" + OWN.replace("\n", "\r\n")):
        assert updated(text) == text


def test_only_the_chosen_key_changes():
    assert updated(OWN, start=(7, 3)) == OWN.replace("[6, 2]", "[7.0, 3.0]")
    assert tomllib.loads(updated(OWN, count=3))["robots"] == {"count": 3, "speed_m_s": 1.4}


def test_a_value_of_the_user_outlasts_what_only_follows_from_a_choice():
    text = updated(OWN, robot="turtlebot4", radio="5ghz", north_deg=90.0)
    scenario = parse_scenario(text, FILE)
    assert (scenario.robots.profile, scenario.radio.frequency_ghz, scenario.north_deg) == ("turtlebot4", 5.2, 90)
    assert (scenario.duration_s, scenario.ranging.tag, len(scenario.robots.starts)) == (40, "body", 2)
    assert all(comment in text for comment in ("# My trial", "# enough", "# by the wall", "# at the desk"))


def test_north_replaces_the_bearing_of_an_anchor():
    text = fresh() + "[anchor]\nlatitude_deg = 50\nlongitude_deg = 8\nbearing_deg = 10\n"
    assert updated(text, north_deg=100.0) == text
    assert parse_scenario(updated(text, north_deg=120.0), FILE).anchor.bearing_deg == 30


def test_a_choice_that_contradicts_a_key_of_the_user_is_refused():
    with pytest.raises(EditRefused, match=r"hall\.toml: .*robot2"):
        updated(fresh() + "[robots.robot2]\nspeed_m_s = 0.5\n", count=1)
