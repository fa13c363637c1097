"""The levels of an Open-RMF building as storeys, with its lifts."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import shapely
import yaml

from launcher.describe.scenario_file.ground import read_with_map
from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.rmf_buildings import ROOMS, level
from tests.planning.map_files.storeys.buildings import can_climb, can_walk, is_floor, read_building, said, storeys_of
from tests.planning.polygons import SHARED

LIFT = {
    "x": 423.0,
    "y": 120.0,
    "yaw": np.pi / 2,
    "width": 2.0,
    "depth": 2.0,
    "reference_floor_name": "G",
    "doors": {"west": {"x": 0, "y": 1.05, "width": 1.2, "motion_axis_orientation": 0}},
    "level_doors": {"G": ["west"], "L1": ["west"], "B": []},
}
"""Outside the east wall, around (21.15, -6), and turned so that its door looks west."""


def write(folder: Path, lifts: dict[str, Any] | None = None, **levels: Any) -> Path:
    levels = levels or {
        "G": level() | {"elevation": 0},
        "L1": level(turn=complex(0.5 * np.exp(0.3j)), shift=70 - 20j) | {"elevation": 4},
        "B": level() | {"elevation": -3},
    }
    file = folder / "lab.building.yaml"
    file.write_text(yaml.safe_dump({"levels": levels, "lifts": lifts or {}}, sort_keys=False))
    return file


def test_all_levels_lie_in_one_frame_and_a_lift_is_entered_where_its_doors_open(tmp_path: Path) -> None:
    floor = read_building(write(tmp_path, {"east": LIFT}))
    assert storeys_of(floor) == [("G", 0), ("B", -3), ("L1", 4)]
    assert all(storey.polygon.symmetric_difference(ROOMS).area < 0.8 for storey in floor.drawn)
    assert can_walk(floor, 0, (1, -1), (21.15, -6))
    assert can_walk(floor, 2, (1, -1), (21.15, -6))
    assert not is_floor(floor, 21.15, -6, 1)
    assert not is_floor(floor, 20.0, -6.8, 0)
    assert floor.building.lifts[0].storeys == (0, 2)
    assert "fiducials" not in said(floor)


def test_a_lift_whose_door_looks_away_is_left_out(tmp_path: Path) -> None:
    floor = read_building(write(tmp_path, {"east": LIFT | {"yaw": -np.pi / 2}}))
    assert not floor.building.lifts
    assert re.search(r"left out: the lift at \[21.[12], -6.0\], as no door joins", said(floor))


def test_named_levels_keep_their_order_and_one_level_points_to_the_building(tmp_path: Path) -> None:
    file = write(tmp_path)
    assert storeys_of(read_building(file, "L1, G")) == [("L1", 4), ("G", 0)]
    single = Environment.load(f"{file}#L1")
    assert single.building is None
    assert single.assumptions[-1] == "one of 3 levels; lab.building.yaml#all gives the building"
    with pytest.raises(UnreadableMap, match="it has no level 'L9'"):
        read_building(file, "G,L9")
    assert Environment.load(f"{write(tmp_path, G=level())}#all").building is None


def test_too_many_levels_are_refused_before_any_is_read(tmp_path: Path) -> None:
    file = write(tmp_path, **{f"L{number}": {"elevation": 3 * number} for number in range(11)})
    with pytest.raises(UnreadableMap, match=r"11 levels, .* at most 10 storeys: name some .*yaml#L0,L1,L2$"):
        read_building(file)


def test_levels_without_elevations_are_refused_and_those_without_fiducials_are_named(tmp_path: Path) -> None:
    with pytest.raises(UnreadableMap, match="lack elevations"):
        read_building(write(tmp_path, G=level(), L1=level()))
    floor = read_building(write(tmp_path, G=level(), L1=level() | {"elevation": 3, "fiducials": []}))
    assert "the drawings of L1 have their upper left corner where" in said(floor)


def test_a_scenario_adds_stairs_and_keeps_the_lifts(tmp_path: Path) -> None:
    write(tmp_path, {"east": LIFT})
    (file := tmp_path / "s.toml").write_text(
        'map = "lab.building.yaml#all"\n[[stairs]]\nends = [[2.0, -2.0, "G"], [7.0, -2.0, "L1"]]\n'
        '[base]\nposition = [5.0, -8.0, "L1"]\n[agent]\nstart = [7.0, -8.0, "L1"]\n[robots]\ncount = 2\n'
    )
    floor = read_with_map(file)[1].environment
    assert can_climb(floor, (21.15, -6), (21.15, -6))
    assert len(floor.building.lifts) == 1


@pytest.mark.long
@pytest.mark.parametrize(("name", "elevations_m", "lifts"), [("hotel", [0, 8, 16], 2), ("clinic", [0, 10], 4)])
def test_public_buildings_have_all_their_lifts(name: str, elevations_m: list[float], lifts: int) -> None:
    if not (file := SHARED / "maps" / "buildings" / f"{name}.building.yaml").is_file():
        pytest.skip(f"shared data not present: no {file} (set SIGHTLINE_DATA)")
    floor = read_building(file)
    assert [height_m for _, height_m in storeys_of(floor)] == elevations_m
    assert len(floor.building.lifts) == lifts
    for number, (storey, _) in enumerate(storeys_of(floor)):
        assert can_walk(floor, number, *(lift.middle for lift in floor.building.lifts))
        assert shapely.difference(Environment.load(f"{file}#{storey}").polygon, floor.drawn[number].polygon).area < 0.5
