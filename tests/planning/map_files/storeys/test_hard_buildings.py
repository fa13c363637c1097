"""Buildings of the shared data: made-up files that each show one kind of trap, and models from CAD programs."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest

from planning.environment import Environment
from tests.places import SHARED
from tests.planning.map_files.storeys.buildings import can_walk, is_floor, read_building, storeys_of

pytestmark = pytest.mark.long


def shared(name: str, folder: str = "inputs/buildings") -> Path:
    if name.endswith(".ifc"):
        pytest.importorskip("ifcopenshell")
    if not (file := SHARED / folder / name).exists():
        pytest.skip(f"shared data not present: {file} (set SIGHTLINE_DATA)")
    return file


@pytest.mark.parametrize(
    ("name", "areas_m2", "flights", "lifts", "doubts"),
    [
        ("drop_is_floor/gallery.ifc", [235.4, 113], [(0, 1)], 0, ["drop"]),
        ("lift_is_floor/elev.ifc", [64, 64], [], 1, []),
        ("stairs_of_several_storeys/three.ifc", [103.4, 104.6, 103.4], [(0, 1), (1, 2)], 0, []),
        ("room_at_other_height/mezzanine.ifc", [195.4, 81.2], [(0, 1)], 0, []),
        ("wall_lost/layers.ifc", [105.6, 107.4], [(0, 1)], 0, []),
        ("wall_lost/tall.ifc", [110.2, 110.2, 110.2], [], 0, ["storey", "storey"]),
        ("short_flight/split.ifc", [48.9, 50.8], [(0, 1)], 0, []),
        ("unreachable_part_taken/attic.ifc", [395.4, 83.4], [(0, 1)], 0, ["door"]),
        ("storey_without_spaces/upper.ifc", [107.4, 107.4], [(0, 1)], 0, []),
        ("outdoors_is_floor/export.geojson", [114, 114], [(0, 1)], 0, []),
        ("level_spellings/comma.geojson", [114, 114], [(0, 1)], 0, []),
        ("open_stairwell/school.geojson", [110, 110], [(0, 1)], 0, ["entrance"]),
        ("several_buildings/campus.geojson", [114, 114], [(0, 1)], 0, []),
    ],
)
def test_a_building_has_its_floors_its_joints_and_no_other_doubts(
    name: str, areas_m2: list[float], flights: list[tuple[int, int]], lifts: int, doubts: list[str]
) -> None:
    """The area of a storey includes the first square metre of each of its flights."""
    floor = read_building(shared(name))
    assert [it.area for it in floor.layers[: len(floor.drawn)]] == pytest.approx(areas_m2, abs=0.4)
    assert ([(it.foot, it.head) for it in floor.building.flights], len(floor.building.lifts)) == (flights, lifts)
    assert [doubt.kind for storey in floor.drawn for doubt in storey.doubts] == doubts


@pytest.mark.parametrize(
    ("name", "chosen", "area_m2", "words"),
    [
        ("space_without_shape/annex.ifc", "", 71, "'Store 1'"),
        ("wall_lost/tall.ifc", "#V", 110.2, "one of 3 levels"),
        ("refusal_without_cause/rooms.osm", "", 60, "degrees"),
        ("svg_css_colours/themed.svg", "#scale=1:100", 192, "walls"),
    ],
)
def test_a_floor_has_its_area(name: str, chosen: str, area_m2: float, words: str) -> None:
    floor = Environment.load(f"{shared(name)}{chosen}")
    assert floor.area == pytest.approx(area_m2, abs=0.3)
    assert words in " ".join(floor.assumptions)


def test_winders_give_a_flight_from_the_first_step_to_the_last() -> None:
    (flight,) = read_building(shared("winding_stairs/half_turn.ifc")).building.flights
    assert np.array([flight.path[0], flight.path[-1]]) == pytest.approx(np.array([[4, 3], [5.2, 2.74]]), abs=0.01)


def test_an_office_from_archicad_has_all_its_stairs_and_no_doubt() -> None:
    floor = read_building(shared("20160414office_model_CV2_fordesign.ifc", "maps/storeys/developed"))
    assert [elevation_m for _, elevation_m in storeys_of(floor)] == [0, 3.2, 6.4, 9.6]
    assert [(it.foot, it.head, len(it.path)) for it in floor.building.flights] == [(0, 1, 4), (1, 2, 4), (2, 3, 4)]
    assert not any(it.doubts for it in floor.drawn)


def test_a_split_level_house_has_its_half_flights() -> None:
    floor = read_building(shared("House.ifc", "maps/storeys/developed"))
    assert sorted((it.foot, it.head) for it in floor.building.flights) == [(0, 2), (1, 0), (2, 3)]
    assert not is_floor(floor, 4.7, -3.5, 0)
    assert [it.kind for it in floor.drawn[2].doubts] == ["apart", "apart"]  # a wall of 0.6 m bars their doorway


def test_a_spiral_is_for_persons_only() -> None:
    floor = read_building(shared("AC20-FZK-Haus.ifc", "maps/storeys/developed"))
    assert ([it.kind for it in floor.building.lifts], floor.building.flights) == (["spiral stairs"], ())
    assert all(can_walk(floor, storey, (3, 3), floor.building.lifts[0].middle) for storey in range(2))


def test_no_room_is_lost_where_neighbours_draw_their_wall_twice() -> None:
    floor = read_building(shared("APBorig.osm", "maps/storeys/developed"), "2,3")
    assert is_floor(floor, -21.5, 1.7, 0)
    assert is_floor(floor, -6, -25.1, 1)
