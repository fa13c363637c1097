"""``[radio]`` reaches the mission, and contradictions are named with a remedy."""

from __future__ import annotations

from pathlib import Path

import pytest

from launcher.describe.scenario_file.radio_table import radio_model
from launcher.describe.scenario_file.scenario import ScenarioFault
from planning.radio.radio_model import RadioModel
from tests.launcher.describe.scenario_file.radio_scenario import read


def test_the_table_becomes_the_model(tmp_path: Path) -> None:
    assert radio_model(read(tmp_path, "")) == RadioModel()
    said = '[radio]\nmodel = "path-loss"\nfrequency_ghz = 5.2\nwall_db = 9'
    assert radio_model(read(tmp_path, said)) == RadioModel(model="path-loss", frequency_ghz=5.2, wall_db=9.0)
    routed = read(tmp_path, '[radio]\nmodel = "sight"\nrouters = [[3, 4.5]]')
    assert radio_model(routed) == RadioModel(model="sight", routers=((3.0, 4.5),))
    weighed = read(tmp_path, '[planning]\nweights = "radio"\n[radio]\npower_dbm = 5')
    assert radio_model(weighed) == RadioModel(power_dbm=5.0)


@pytest.mark.parametrize(
    ("tables", "message"),
    [
        ('[radio]\nmodel = "sigth"', "radio.model is 'sigth'; did you mean 'sight'"),
        ('[radio]\nmodel = "sight"\nwall_db = 3', "radio.wall_db is given and radio.model is 'sight'; set model = "),
        ("[radio]\nfrequency_ghz = 900", "radio.frequency_ghz"),
        ("[radio]\nrouters = [3, 4]", r"radio.routers\[0\] is a whole number; it must be a list"),
        (f"[radio]\nrouters = {[[1, 1]] * 21}", "radio.routers has 21 positions; a team can use at most 20"),
        ('[planning]\nweights = "radio"\nplacements = "cells"', "only points have links of known length"),
        ('[radio]\nmodel = "sight"\n[ranging.simulated]\nthrough_walls = true', "none would pass a wall"),
        ('[radio]\nmodel = "sight"\nlinks = "radio"', 'how far the radio carries; set model = "path-loss"'),
        ('[radio]\nmodel = "path-loss"\nlinks = "radio"\n[planning]\nmotion = "stages"', "knows only lines of sight"),
        ('[ranging]\ntag = "body"\nthrough_walls = false', "ranging.through_walls is false and ranging.tag"),
        ('[ranging.simulated]\nmodel = "building"\nthrough_walls = false', "simulated.through_walls is false"),
        ("[world.radio]\nwall_db = 12", "world.radio.wall_db is given and radio.model is 'ideal'"),
        ("[world.radio]\nwal_db = 12", r"unknown key 'wal_db' in \[world.radio\]; did you mean 'wall_db'"),
        ("[[world.things]]\nbox = [0, 0, 1, 1]\nloss_db = 20", r"world.things\[0\].loss_db is given"),
        ('[radio]\nmodel = "path-loss"\n[world.radio]\ngives_signal = false', "no effect on links by sight"),
    ],
)
def test_each_fault_is_a_sentence_with_its_remedy(tmp_path: Path, tables: str, message: str) -> None:
    with pytest.raises(ScenarioFault, match=message):
        read(tmp_path, tables)
