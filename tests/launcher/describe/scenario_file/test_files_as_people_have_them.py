"""Scenarios as other computers save them, and levels of their maps."""

from __future__ import annotations

from pathlib import Path

import pytest
from msgspec import structs

from launcher.describe.scenario_file.scenario import ScenarioFault, find_map, read_scenario


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_scenario_as_windows_saves_it_is_the_same(tmp_path: Path, encoding: str) -> None:
    text = 'map = "office"\nbase = { position = [1, 2] }\nagent = { start = [2, 2] }\nrobots = { count = 2 }\n'
    plain = tmp_path / "plain.toml"
    saved = tmp_path / "saved.toml"
    plain.write_text(text, encoding="utf-8")
    saved.write_bytes(text.replace("\n", "\r\n").encode(encoding))
    assert structs.replace(read_scenario(saved), name="plain") == read_scenario(plain)


def test_a_scenario_names_a_level_of_its_map(tmp_path: Path) -> None:
    (tmp_path / "hotel.building.yaml").write_text("levels: {}\n")
    assert find_map("hotel.building.yaml#L2", tmp_path) == tmp_path / "hotel.building.yaml#L2"
    with pytest.raises(ScenarioFault, match=r"no map motel\.building\.yaml#L2"):
        find_map("motel.building.yaml#L2", tmp_path)
