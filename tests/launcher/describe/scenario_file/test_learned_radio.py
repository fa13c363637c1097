"""What one mission has learned is what the next begins with, and a file that does not fit is named with a remedy."""

from __future__ import annotations

from dataclasses import replace

import pytest

from agents.belief.links.known_radio import message_of
from agents.simulated.scenery import Scenery
from launcher.describe.scenario_file.learned_radio import save_learned
from launcher.describe.scenario_file.radio_table import radio_model
from launcher.describe.scenario_file.scenario import ScenarioFault
from planning.radio.radio_model import RadioModel
from planning.space import ONE_FLOOR
from tests.launcher.describe.scenario_file.radio_scenario import read

KNOWN = replace(RadioModel().known, wall_db=11.5, places=((11.25, -0.75, 18.5), (123456.75, 0.75, -1.0)), readings=412)
BY_RADIO = '[radio]\nmodel = "path-loss"\nlinks = "radio"\n'


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("known", [KNOWN, RadioModel().known])
def test_a_saved_map_is_read_whole(tmp_path, encoding, known):
    file = tmp_path / "gebäude 3.toml"
    save_learned(file, message_of(known), 2.4, ONE_FLOOR)
    file.write_bytes(file.read_text(encoding="utf-8").replace("\n", "\r\n").encode(encoding))
    assert radio_model(read(tmp_path, f'{BY_RADIO}learned = "{file.name}"')).known == known


@pytest.mark.parametrize(
    ("tables", "message"),
    [
        (f'{BY_RADIO}learned = "none.toml"', "none.toml: cannot be read"),
        (f'{BY_RADIO}learned = "radios.toml"', "radios.toml: is not what a team has learned .* save it anew"),
        (f"{BY_RADIO}learned = true", "radio.learned is no path"),
        (
            f'{BY_RADIO}learned = "saved.toml"\nfrequency_ghz = 5.2',
            "at 2.4 GHz, and radio.frequency_ghz is 5.2",
        ),
        (f'{BY_RADIO}learned = "saved.toml"\nfrequency_ghz = "5"', "radio.frequency_ghz is"),
        ('[radio]\nmodel = "path-loss"\nlearned = "saved.toml"', "no effect on links by sight"),
    ],
)
def test_each_fault_is_a_sentence_with_its_remedy(tmp_path, tables, message):
    save_learned(tmp_path / "saved.toml", message_of(KNOWN), 2.4, ONE_FLOOR)
    with pytest.raises(ScenarioFault, match=message):
        read(tmp_path, tables)


def test_a_simulation_takes_the_learned_walls_for_true_unless_the_world_says_otherwise():
    believed = RadioModel(learned=replace(KNOWN, offset_db=3.0))
    assert Scenery().true_radio(believed) == RadioModel(wall_db=11.5, power_dbm=12.0)
    assert Scenery(radio={"wall_db": 20.0}).true_radio(believed).wall_db == 20.0
