"""In IFC the geometry decides, whatever the names and the storeys of the elements say."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from tests.planning.map_files.storeys.buildings import can_climb, can_walk, is_floor, read_building, said, storeys_of
from tests.planning.map_files.storeys.ifc_models import BACK, LANDING, UP, ModelFile, raised

pytestmark = pytest.mark.long

U = [*UP, LANDING, *BACK]


def read(model: ModelFile, folder: Path) -> BuildingFloor:
    return read_building(model.write(folder / "house.ifc"))


def read_floor(model: ModelFile, folder: Path, chosen: str = "") -> Environment:
    return Environment.load(f"{model.write(folder / 'house.ifc')}{chosen}")


def doubts_of(floor: Environment, area: shapely.Polygon) -> list[tuple[str, bool]]:
    """The kind of each doubt, and whether it lies in an area."""
    return [(it.kind, area.contains(shapely.Point(it.position))) for it in floor.doubts]


@pytest.mark.parametrize("is_hole", [True, False])
def test_no_floor_lies_over_a_hole_or_beyond_the_edge_of_a_gallery(tmp_path: Path, is_hole: bool) -> None:
    model = ModelFile()
    model.hall("G", 0)
    if is_hole:
        model.cut(model.hall("U", 3), (1, 1, 2.7, 11, 7, 3.1))
    else:
        model.storey("U", 3)
        model.add("IfcSpace", (0, 0, 3, 12, 8, 5.8))
        model.add("IfcSlab", (0, 0, 2.8, 4.5, 8, 3))
    upper = read_floor(model, tmp_path, "#U")
    assert upper.area == pytest.approx(36)
    assert doubts_of(upper, shapely.box(4.5, 1, 11, 7)) == [("drop", True)]


def test_rooms_of_a_model_without_slabs_are_floor_in_doubt(tmp_path: Path) -> None:
    model = ModelFile()
    model.storey("G", 0)
    model.add("IfcSpace", (0, 0, 0, 12, 8, 2.8))
    floor = read_floor(model, tmp_path)
    assert (floor.area, [it.kind for it in floor.doubts]) == (pytest.approx(96), ["unsupported"])


def test_a_room_stands_on_a_slab_under_its_screed_and_not_under_a_low_roof(tmp_path: Path) -> None:
    model = ModelFile()
    model.storey("G", 0)
    model.add("IfcSpace", (0, 0, 0, 12, 8, 2.8))
    model.add("IfcSlab", (0, 0, -0.6, 12, 8, -0.4))
    model.add("IfcRoof", (0, 0, 1.1, 2, 8, 1.3))
    floor = read_floor(model, tmp_path)
    assert (floor.area, floor.doubts) == (pytest.approx(80), ())


@pytest.mark.parametrize(
    ("name", "has_hole", "lifts"), [("ELEV", False, 1), ("R 7", True, 1), ("Lift lobby", False, 0)]
)
def test_a_lift_is_known_by_its_name_or_by_its_shaft(tmp_path: Path, name: str, has_hole: bool, lifts: int) -> None:
    model = ModelFile()
    for storey, z in (("G", 0), ("U", 3)):
        slab = model.hall(storey, z)
        model.add("IfcSpace", (8, 4, z, 10, 6, z + 2.8), name=name)
        sides = (7.8, 3.8, 10.2, 4), (7.8, 6, 10.2, 6.2), (10, 4, 10.2, 6), (7.8, 4, 8, 6)
        walls = [model.add("IfcWall", (x0, y0, z, x1, y1, z + 2.8)) for x0, y0, x1, y1 in sides]
        model.cut(walls[-1], (7.8, 4.5, z, 8, 5.5, z + 2.1), "IfcDoor")
        if has_hole and z:
            model.cut(slab, (8, 4, 2.7, 10, 6, 3.1))
    floor = read(model, tmp_path)
    assert [(it.middle, it.storeys) for it in floor.building.lifts] == lifts * [(pytest.approx((9, 5)), (0, 1))]
    assert can_walk(floor, 1, (2, 2), (9, 5))


@pytest.mark.parametrize("has_landing", [False, True])
def test_one_element_of_stairs_over_three_storeys_is_two_flights(tmp_path: Path, has_landing: bool) -> None:
    model = ModelFile()
    for name, z in (("V", 6), ("U", 3), ("G", 0)):
        model.hall(name, z)
    model.add("IfcStair", *U, *raised(U, 3), *[(0.8, 1, 2.8, 2, 3.2, 3)] * has_landing)
    floor = read(model, tmp_path)
    assert [(it.foot, it.head) for it in floor.building.flights] == [(0, 1), (1, 2)]
    assert all(can_climb(floor, (9, 6), (9, 6), number) for number in range(2))
    assert not any(it.doubts for it in floor.drawn)


def test_a_flight_under_a_longer_one_goes_on_over_the_slab_to_its_floor(tmp_path: Path) -> None:
    model = ModelFile()
    for name, z in (("V", 6), ("U", 3), ("G", 0)):
        model.hall(name, z)
    longer = [(x0 - 0.9 * (x0 < 4.05), y0, z0, x1 - 0.9 * (x1 < 4.15), y1, z1) for x0, y0, z0, x1, y1, z1 in U]
    longer[len(UP)] = (LANDING[0] - 0.9, *LANDING[1:])
    model.add("IfcStair", *U)
    model.add("IfcStair", *raised(longer, 3))
    floor = read(model, tmp_path)
    assert [(it.foot, it.head) for it in floor.building.flights] == [(0, 1), (1, 2)]
    assert floor.building.flights[0].path[-1] == pytest.approx((1.1, 2.7), abs=0.11)
    assert all(can_climb(floor, (9, 6), (9, 6), number) for number in range(2))


def test_two_flights_and_a_slab_between_them_are_one_flight(tmp_path: Path) -> None:
    model = ModelFile()
    model.hall("U", 3)
    model.hall("G", 0)
    for kind, boxes in (("IfcStair", BACK), ("IfcSlab", [LANDING]), ("IfcStair", UP)):
        model.add(kind, *boxes)
    (flight,) = read(model, tmp_path).building.flights
    assert np.array(flight.path) == pytest.approx(np.array([[2, 1.5], [4.6, 1.5], [4.6, 2.7], [2, 2.7]]), abs=0.01)
    assert flight.landings_m == (pytest.approx((2.1, 4.3), abs=0.01),)


@pytest.mark.parametrize("has_space", [True, False])
def test_three_steps_lead_to_a_level_that_the_storeys_lack(tmp_path: Path, has_space: bool) -> None:
    model = ModelFile()
    model.hall("G", 0)
    model.add("IfcSlab", (12, 0, 0.34, 18, 8, 0.54))
    if has_space:
        model.add("IfcSpace", (12, 0, 0.54, 18, 8, 3), name="Stage")
    model.add("IfcStair", (11.4, 3, 0, 11.7, 4.2, 0.18), (11.7, 3, 0, 12, 4.2, 0.36))
    floor = read(model, tmp_path)
    assert storeys_of(floor) == [("G", 0), ("G +0.54 m", 0.54)]
    assert can_climb(floor, (2, 2), (17, 7))
    assert Environment.load(tmp_path / "house.ifc").area == pytest.approx(96 - 0.72)


def test_a_storey_without_spaces_counts_if_stairs_lead_there_and_a_roof_does_not(tmp_path: Path) -> None:
    model = ModelFile()
    model.hall("Roof", 6, has_space=False)
    model.hall("U", 3, has_space=False)
    model.add("IfcWall", (7, 0, 3, 7.2, 8, 5.8))
    model.hall("G", 0)
    model.add("IfcStair", *U)
    floor = read(model, tmp_path)
    assert storeys_of(floor) == [("G", 0), ("U", 3)]
    assert is_floor(floor, 6, 6, 1)
    assert "the storeys without floor, Roof" in said(floor)


def test_a_room_without_a_space_is_floor_and_a_terrace_is_not(tmp_path: Path) -> None:
    model = ModelFile()
    model.hall("G", 0)
    model.add("IfcSlab", (12, -4, -0.2, 16.2, 8.2, 0), (0, -4, -0.2, 12, 0, 0))
    model.add("IfcWall", (12, -0.2, 0, 16.2, 0, 2.8), (12, 8, 0, 16.2, 8.2, 2.8), (16, 0, 0, 16.2, 8, 2.8))
    model.cut(model.add("IfcWall", (12, 0, 0, 12.2, 8, 2.8)), (12, 3, 0, 12.2, 4, 2.1), "IfcDoor")
    model.cut(model.add("IfcWall", (0, -0.2, 0, 12, 0, 2.8)), (3, -0.2, 0, 4, 0, 2.1), "IfcDoor")
    assert read_floor(model, tmp_path).area == pytest.approx(96 + 3.8 * 8 + 0.2, abs=0.1)


def test_no_wall_is_lost_without_a_word(tmp_path: Path) -> None:
    model = ModelFile()
    model.hall("V", 6)
    model.hall("U", 3)
    model.add("IfcWall", (1, 1, 0, 1.2, 5, 9))
    model.add("IfcBuildingElementPart", (3, 1, 0, 3.2, 5, 3), part_of=model.add("IfcWall"))
    model.hall("G", 0)
    model.add("IfcBuildingElementProxy", (5, 1, 0, 5.2, 5, 2.8), name="Partition")
    model.place(model.add("IfcWall", name="Torn"), 9, 4)
    ground = read_floor(model, tmp_path, "#G")
    top = read_floor(model, tmp_path, "#V")
    assert (ground.area, top.area, top.doubts) == (pytest.approx(96 - 1.6), pytest.approx(96 - 0.8), ())
    assert [(it.text.split("'")[1], it.position) for it in ground.doubts] == [
        ("Partition", pytest.approx((5.1, 3), abs=0.01)),
        ("Torn", pytest.approx((9, 4), abs=0.2)),
    ]


def test_a_ramp_that_leads_nowhere_is_no_floor_and_is_a_doubt(tmp_path: Path) -> None:
    model = ModelFile()
    model.hall("U", 3)
    model.hall("G", 0)
    model.slope("IfcRamp", 2, 10, 5, 7, 1)
    floor = read(model, tmp_path)
    assert not is_floor(floor, 6, 6, 0)
    assert doubts_of(floor.drawn[0], shapely.box(2, 5, 10, 7)) == [("flight", True)]


@pytest.mark.parametrize(("kind", "rise_m"), [("IfcRamp", 0.5), ("IfcStair", 3)])
def test_a_slope_between_two_levels_is_a_flight(tmp_path: Path, kind: str, rise_m: float) -> None:
    model = ModelFile()
    model.hall("G", 0)
    model.slope(kind, 6, 12, 5, 7, rise_m)
    model.add("IfcSlab", (12, 0, rise_m - 0.2, 18, 8, rise_m))
    model.add("IfcSpace", (12, 0, rise_m, 18, 8, 6))
    floor = read(model, tmp_path)
    (flight,) = floor.building.flights
    assert np.array(flight.path) == pytest.approx(np.array([[6, 6], [12, 6]]), abs=0.01)
    assert (flight.width_m, flight.is_ramp) == (pytest.approx(2, abs=0.01), kind == "IfcRamp")
    assert can_climb(floor, (2, 2), (16, 2))


def test_an_escalator_is_for_persons_only(tmp_path: Path) -> None:
    model = ModelFile()
    model.hall("U", 3)
    model.hall("G", 0)
    model.add("IfcTransportElement", (2, 5, -1, 10, 6.5, 4)).PredefinedType = "ESCALATOR"
    floor = read(model, tmp_path)
    assert [(it.kind, it.storeys) for it in floor.building.lifts] == [("escalator", (0, 1))]
    assert can_walk(floor, 1, (1, 1), (6, 5.75))
    assert not any(is_floor(floor.without_lifts(), 6, 5.75, storey) for storey in range(2))


def test_a_window_leaves_its_wall_shut_and_a_door_opens_all_layers(tmp_path: Path) -> None:
    model = ModelFile()
    model.hall("G", 0)
    wall = model.add("IfcWall")
    for x in (6, 6.1):
        model.add("IfcBuildingElementPart", (x, 0, 0, x + 0.1, 8, 2.8), part_of=wall)
    model.cut(wall, (5.9, 1, 0, 6.3, 2, 2.1), "IfcDoor")
    model.cut(model.add("IfcWall", (3, 4, 0, 3.2, 8, 2.8)), (3, 5, 0, 3.2, 7, 2.5), "IfcWindow")
    assert read_floor(model, tmp_path).area == pytest.approx(96 - 1.4 - 0.8, abs=0.01)
