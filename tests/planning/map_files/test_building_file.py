"""Buildings of Open-RMF."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import numpy as np
import pytest
import yaml

from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.rmf_buildings import ROOMS, edge, level


def write(folder: Path, **levels: Any) -> Path:
    file = folder / "lab.building.yaml"
    file.write_text(yaml.safe_dump({"name": "building", "levels": levels}, sort_keys=False), encoding="utf-8")
    return file


def test_rooms_lie_where_robots_have_them_and_are_joined_by_the_door(tmp_path: Path) -> None:
    environment = Environment.load(write(tmp_path, L1=level()))
    assert environment.polygon.symmetric_difference(ROOMS).area < 1e-6
    assert environment.name == "lab"
    assert environment.assumptions == ("level L1: walls 0.1 m thick, doors open, no furniture",)
    assert environment.line_of_sight((1, -5.7), (19, -5.7))


def test_line_breaks_and_encodings_of_other_systems_are_the_same_building(tmp_path: Path) -> None:
    file = write(tmp_path, L1=level())
    text = file.read_text(encoding="utf-8")
    for end, encoding in (("\r", "utf-8"), ("\r\n", "utf-16")):
        file.write_bytes(text.replace("\n", end).encode(encoding))
        assert Environment.load(file).area == pytest.approx(ROOMS.area)


def test_a_door_opens_a_wall_that_is_drawn_through_it(tmp_path: Path) -> None:
    drawn = level()
    drawn["walls"] += [edge(5, 6), edge(3, 3)]
    assert Environment.load(write(tmp_path, L1=drawn)).polygon.symmetric_difference(ROOMS).area < 0.01


def test_other_levels_lie_in_the_frame_of_the_first(tmp_path: Path) -> None:
    file = write(tmp_path, ground=level(), L2=level(turn=complex(0.5 * np.exp(0.3j)), shift=70 - 20j))
    upper = Environment.load(f"{file}#L2")
    assert upper.polygon.symmetric_difference(ROOMS).area < 0.01
    assert upper.name == "lab L2"
    with pytest.raises(UnreadableMap, match=r"several levels: name one of ground, L2, as in lab.building.yaml#ground"):
        Environment.load(file)
    with pytest.raises(UnreadableMap, match=r"it has no level 'L3': name one of ground, L2"):
        Environment.load(f"{file}#L3")


def test_floors_bound_a_level_whose_outer_walls_are_open(tmp_path: Path) -> None:
    drawn = level()
    drawn["walls"] = drawn["walls"][6:]
    with pytest.raises(UnreadableMap, match="the walls of level L1 enclose nothing: add its floors"):
        Environment.load(write(tmp_path, L1=drawn))
    drawn["floors"] = [{"vertices": [0, 4, 7, 3]}, {"vertices": [4, 1, 2, 7]}]
    assert Environment.load(write(tmp_path, L1=drawn)).area == pytest.approx(20 * 12 - 0.1 * 10.5, abs=0.02)


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"walls": []}, "level L1 has no walls: draw them"),
        ({"measurements": []}, "level L1 has no measurement: add one"),
        ({"walls": [[0, 99, {}]]}, "this building is incomplete"),
        ({"vertices": [[0, "a", 0, ""]]}, "this building is incomplete"),
        ({"vertices": None}, "this building is incomplete"),
        ({"measurements": [[0, 0, {"distance": [3, 1.0]}]]}, "this building is incomplete"),
    ],
)
def test_what_is_missing_is_named(tmp_path: Path, changes: dict[str, Any], words: str) -> None:
    file = write(tmp_path, L1={**level(), **changes})
    with pytest.raises(UnreadableMap, match=words) as refusal:
        Environment.load(file)
    assert str(refusal.value).startswith(f"{file}: ")
    assert "\n" not in str(refusal.value)
