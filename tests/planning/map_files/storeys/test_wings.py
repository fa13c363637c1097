"""Parts of one level that only stairs or lifts join are storeys of their own."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest
import shapely

from planning.environment.building_floor import BuildingFloor
from planning.map_files.map_file import read_map
from planning.plane import PITCH_M
from tests.planning.map_files.storeys.buildings import can_climb, can_walk, read_building, said, storeys_of
from tests.planning.map_files.storeys.geojson_buildings import corridor, door, steps, towers, write


def doubts_of(floor: BuildingFloor) -> list[list[str]]:
    return [[doubt.kind for doubt in storey.doubts] for storey in floor.drawn]


def test_each_tower_is_a_storey_with_its_flight_its_rooms_and_its_doubts(tmp_path: Path) -> None:
    office, store = (
        (shapely.box(x, -4, x + 4, 0), {"indoor": "room", "level": "1", "name": name})
        for x, name in ((16, "Office"), (31, "Store"))
    )
    floor = read_building(write(tmp_path, *towers(3), office, store, door(18, 0, "1")))
    assert storeys_of(floor) == [("0", 0), ("1", 3.5), ("1 part 2", 3.5), ("1 part 3", 3.5)]
    assert sorted(it.head for it in floor.building.flights) == [1, 2, 3]
    assert all(can_climb(floor, (1, 1), (it.path[0][0], 1), k) for k, it in enumerate(floor.building.flights))
    assert [[room.name for room in it.rooms] for it in floor.drawn] == [[], ["Office"], [], []]
    assert doubts_of(floor) == [[], [], [], ["door"]]
    assert [len(it.cut_off) for it in floor.drawn] == [0, 0, 0, 1]
    floor.save(tmp_path / "saved.json")
    assert read_map(tmp_path / "saved.json").polygon.equals(floor.polygon)


def test_platforms_without_indoor_tags_are_wings_or_doubts(tmp_path: Path) -> None:
    hall, *others = towers(3)
    platforms = [(shape, {"railway": "platform", "level": "1"}) for shape, _ in others[::2]]
    floor = read_building(write(tmp_path, hall, *platforms, *others[1:4:2]))
    assert storeys_of(floor) == [("0", 0), ("1", 3.5), ("1 part 2", 3.5)]
    assert doubts_of(floor) == [[], [], ["apart"]]


def test_a_position_in_a_wing_leaves_the_storeys_as_they_are(tmp_path: Path) -> None:
    file = write(tmp_path, *towers(2))
    around = read_map(Path(f"{file}#all"), np.array([16.0 + 2 * PITCH_M, 1.0]))
    assert around.polygon.equals(read_building(file).polygon)


@pytest.mark.long
def test_towers_beyond_the_limit_of_storeys_are_doubts_at_their_places(tmp_path: Path) -> None:
    floor = read_building(write(tmp_path, *towers(10)))
    assert (len(floor.building.storeys), len(floor.building.flights)) == (10, 9)
    doubts = [doubt for storey in floor.drawn for doubt in storey.doubts]
    assert [(it.kind, 135 < it.position[0] < 147) for it in doubts] == [("flight", True), ("apart", True)]
    assert "at most 10 storeys" in doubts[0].text


def test_a_lift_leads_to_a_wing(tmp_path: Path) -> None:
    cabin = shapely.box(20, 10, 22, 12), {"indoor": "room", "room": "elevator", "level": "0;1"}
    tower = corridor("1", shapely.box(15, 5, 27, 10))
    floor = read_building(write(tmp_path, *towers(2)[:3], tower, cabin, door(21, 10, "0;1")))
    assert [it.storeys for it in floor.building.lifts] == [(0, 2)]
    assert can_walk(floor, 2, (16, 6), (21, 11))
    assert doubts_of(floor) == [[], [], []]


def test_a_second_flat_has_its_stairs_and_one_doubt(tmp_path: Path) -> None:
    flats = corridor("0;1", shapely.box(0, 0, 14, 10)), corridor("0;1", shapely.box(14.4, 0, 27, 10))
    floor = read_building(write(tmp_path, *flats, *(steps((x, 5), (x + 5, 5), incline="up") for x in (3, 18))))
    assert [(it.foot, it.head) for it in floor.building.flights] == [(0, 1), (2, 3)]
    assert doubts_of(floor) == [[], [], ["storey"], []]


@pytest.mark.parametrize("tower", [shapely.box(22, 3, 26, 7), shapely.box(15, 5.35, 27, 10)])
def test_no_storey_is_made_of_a_shut_landing_or_of_a_part_that_its_stairs_miss(
    tmp_path: Path, tower: shapely.Polygon
) -> None:
    features = towers(2)
    floor = read_building(write(tmp_path, *features[:3], corridor("1", tower), features[-1]))
    assert storeys_of(floor) == [("0", 0), ("1", 3.5)]
    assert doubts_of(floor) == [["flight"], ["apart"]]
    assert "part 2" not in said(floor)
