"""What Sightline writes as TOML is read back as it was meant."""

import tomllib

from launcher.describe.scenario_file.toml_file import read_toml
from launcher.describe.scenario_file.toml_writing import make_rows, toml_text


def test_any_text_of_a_scenario_survives(tmp_path):
    says = [{"text": 'a "b"\n\\ \x1b\x7f\xa0🔥'}]
    raw = {"agent": {"says": says, "a.b": {}, "c\xa0d": 1}, "seed": 2**53, "x": [1e-9, True, {"y": [0.1, "z"]}]}
    (file := tmp_path / "any.toml").write_text(toml_text(raw), encoding="utf-8")
    assert read_toml(file, ValueError) == raw


def test_a_name_that_is_not_utf_8_gives_a_valid_file():
    assert tomllib.loads(toml_text({"map": "b\udcfcro.json"})) == {"map": "b?ro.json"}


def test_each_row_has_its_line_and_its_comment():
    text = toml_text({"places": make_rows("x and y", [((1.0, 2.0), "hall"), ((3.0, 4.0), "")])})
    assert text == "places = [ # x and y\n    [1.0, 2.0], # hall\n    [3.0, 4.0],\n]\n"
