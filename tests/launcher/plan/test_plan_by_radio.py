"""``plan`` answers for links that pass walls."""

from __future__ import annotations

import json

import numpy as np
import pytest
from typer.testing import CliRunner

import maps
from launcher.cli import app
from launcher.describe.scenario_file.radio_table import radio_model
from launcher.describe.starter.radios import RADIOS
from planning.environment import Environment
from planning.radio.coverage import PLANNED_SHARE, Coverage

PLACES = ("office", "--base", "1.5,11", "--agent", "34,20")


def plan(*words):
    return CliRunner().invoke(app, ["plan", *words])


@pytest.mark.parametrize("radio", ["2.4ghz", "5ghz"])
def test_the_chain_is_shorter_than_by_sight_and_each_link_carries(radio):
    by_sight, by_radio = (json.loads(plan(*PLACES, "--json", *more).stdout) for more in ((), ("--radio", radio)))
    assert (by_sight["links_by"], by_radio["links_by"]) == ("sight", "radio")
    assert by_radio["relays_needed"] < by_sight["relays_needed"]
    office = Environment.load(maps.path("office"))
    p, q = np.transpose(by_radio["links"], (1, 0, 2))
    assert not office.line_of_sight(p, q).all()
    assert Coverage(radio_model(RADIOS[radio].table), office).shares(p, q).min() > PLANNED_SHARE


def test_a_scenario_brings_its_radio_unless_the_option_names_another():
    kinds = [json.loads(plan("walls", "--json", *more).stdout)["links_by"] for more in ((), ("--radio", "sight"))]
    assert kinds == ["radio", "sight"]


def test_robots_are_sent_to_their_places_and_no_link_is_claimed_to_be_certified():
    answer = json.loads(plan(*PLACES, "--radio", "2.4ghz", "--robot", "3,11", "--robot", "3,13", "--json").stdout)
    assert len(answer["relays"]) == 2
    assert (answer["motion"]["arrives"], answer["motion"]["certified"]) == (True, True)
    assert answer["motion"]["joined"] == ["base"]


@pytest.mark.parametrize("words", [("--placements", "cells"), ("--weights", "radio")])
def test_what_knows_only_lines_of_sight_is_refused_with_a_remedy(words):
    done = plan(*PLACES, "--radio", "2.4ghz", *words)
    assert done.exit_code != 0
    assert "--radio sight" in " ".join(done.output.split())
