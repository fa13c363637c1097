"""Building models in IFC. The tests write their own, in millimetres, and skip without IfcOpenShell."""

from __future__ import annotations

import sys
from contextlib import nullcontext
from contextvars import copy_context
from pathlib import Path

import numpy as np
import pytest
import shapely
from shapely.affinity import rotate

from planning.environment import Environment
from planning.map_files.ifc.treads import trace_stairs
from planning.map_files.progress import DISPLAY
from planning.map_files.text_file import LevelNeeded, UnreadableMap
from tests.planning.map_files.storeys.buildings import can_climb, can_walk, is_floor, read_building, said, storeys_of
from tests.planning.map_files.storeys.ifc_models import BACK, LANDING, UP, ModelFile


def write_house(file: Path, *, spaces: bool = True, car: bool = False) -> Path:
    """Two storeys with a hall, an office behind a wall with a door and a window, stairs like a U, and a lift."""
    model = ModelFile()
    for name, z in (("Upper", 3.0), ("Ground", 0.0), ("Footings", -1.0)):
        model.storey(name, z)
        if z < 0:
            continue
        model.add("IfcSlab", (0, 0, z - 0.2, 12, 6, z), (0, 6, z - 0.2, 9, 8, z))
        model.add("IfcColumn", (6, 6, z, 6.4, 6.4, z + 2.8))
        inner = model.add("IfcWall", (8, 0, z, 8.2, 8, z + 2.8))
        model.cut(inner, (8, 4, z, 8.2, 5, z + 2), "IfcDoor")
        model.cut(inner, (8, 1, z, 8.2, 2, z + 2), "IfcWindow")
        model.cut(model.add("IfcWall", (-0.2, 0, z, 0, 8, z + 2.8)), (-0.2, 5.5, z, 0, 6.5, z + 2), "IfcDoor")
        if spaces:
            model.add("IfcSpace", (0, 0, z, 8, 8, z + 2.8), name="Hall")
            model.add("IfcSpace", (8.2, 0, z, 12, 8, z + 2.8), name=f"{z:.0f}.1").LongName = "Office"
        if spaces and not car:
            model.add("IfcSpace", (-2.2, 5, z, -0.2, 7, z + 2.8), name="Lift 1")
        if z == 0:
            stairs = model.add("IfcStair")
            for kind, boxes in (("IfcStairFlight", UP), ("IfcSlab", [LANDING]), ("IfcStairFlight", BACK)):
                model.add(kind, *boxes, part_of=stairs)
        if z == 0 and car:
            model.add("IfcTransportElement", (-2.1, 5.1, 0, -0.3, 6.9, 2.2)).PredefinedType = "ELEVATOR"
    return model.write(file)


@pytest.mark.long
@pytest.mark.parametrize(("spaces", "car"), [(True, False), (True, True), (False, True)])
def test_a_model_brings_its_storeys_rooms_stairs_and_lift(tmp_path: Path, spaces: bool, car: bool) -> None:
    floor = read_building(write_house(tmp_path / "house.ifc", spaces=spaces, car=car))
    assert storeys_of(floor) == [("Ground", 0), ("Upper", 3)]
    (flight,) = floor.building.flights
    assert np.array(flight.path) == pytest.approx(np.array([[2, 1.5], [4.6, 1.5], [4.6, 2.7], [2, 2.7]]), abs=0.01)
    assert (flight.foot, flight.head, flight.width_m) == (0, 1, pytest.approx(1.0, abs=0.01))
    assert can_climb(floor, (10, 2), (10, 2))
    assert [lift.storeys for lift in floor.building.lifts] == [(0, 1)]
    for storey in range(2):
        assert can_walk(floor, storey, (10, 2), (-1.2, 6))
        door = (8.1, 4.5)
        wall = (8.1, 3)
        window = (8.1, 1.5)
        column = (6.2, 6.2)
        void = (11, 7)
        assert is_floor(floor, *door, storey)
        assert not any(is_floor(floor, *point, storey) for point in (wall, window, column, void))
    assert [room.name for room in floor.drawn[1].rooms] == (["Hall", "Office 3.1"] if spaces else [])
    assert "left out: the storeys without floor, Footings" in said(floor)


@pytest.mark.long
def test_one_storey_of_a_model_is_a_plain_floor_without_its_stairs(tmp_path: Path) -> None:
    file = write_house(tmp_path / "house.ifc")
    with pytest.raises(LevelNeeded, match=r"name one of Ground, Upper, .* #all"):
        Environment.load(file)
    upper = Environment.load(f"{file}#Upper")
    hall = 64 - 0.16
    office = 3.8 * 6 + 0.8 * 2
    stairs = 2 * 2.1 + 2.2
    assert (upper.building, upper.area) == (None, pytest.approx(hall + office + 0.2 - stairs, abs=0.1))


@pytest.mark.long
@pytest.mark.parametrize(
    "content", ["", "no model", "ISO-10303-21;\nHEADER;\nFILE_SCHEMA(('IFC4'));\nENDSEC;\nDATA;\n#1=IFCW"]
)
def test_a_damaged_model_gets_a_sentence(tmp_path: Path, content: str) -> None:
    pytest.importorskip("ifcopenshell")
    (file := tmp_path / "house.ifc").write_text(content)
    with pytest.raises(UnreadableMap, match=r"house.ifc: .*: export"):
        Environment.load(file)


def test_without_the_package_one_sentence_says_how_to_get_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "ifcopenshell", None)
    (file := tmp_path / "house.ifc").write_text("ISO-10303-21;")
    with pytest.raises(UnreadableMap, match=r"needs the extra sightline\[ifc\]: pip install"):
        Environment.load(file)


def test_a_huge_model_is_refused_unread(tmp_path: Path) -> None:
    with (tmp_path / "town.ifc").open("wb") as file:
        file.truncate(300_000_000)
    with pytest.raises(UnreadableMap, match="at most 200 MB are read"):
        Environment.load(tmp_path / "town.ifc")


@pytest.mark.parametrize(("entity", "count"), [("IFCWALLSTANDARDCASE", 6001), ("IFCPOLYGONALBOUNDEDHALFSPACE", 1001)])
def test_a_slow_model_is_refused_before_it_is_parsed(tmp_path: Path, entity: str, count: int) -> None:
    pytest.importorskip("ifcopenshell")
    (file := tmp_path / "town.ifc").write_text(f"#1= {entity}($);\n" * count)
    with pytest.raises(UnreadableMap, match=rf"it has {count:,} .* town.ifc#all,slow=yes"):
        Environment.load(f"{file}#all")
    with pytest.raises(UnreadableMap, match="no complete model"):
        Environment.load(f"{file}#all,slow=yes")


@pytest.mark.long
def test_the_progress_of_reading_only_grows(tmp_path: Path) -> None:
    shares: list[float] = []
    context = copy_context()
    context.run(DISPLAY.set, lambda _: nullcontext(shares.append))
    context.run(read_building, write_house(tmp_path / "house.ifc"))
    assert shares == sorted(shares)
    assert shares[0] < 0.3 < 0.8 < shares[-1] <= 1


def test_a_version_that_is_not_read_is_named(tmp_path: Path) -> None:
    file = write_house(tmp_path / "house.ifc")
    file.write_text(file.read_text().replace("'IFC4'", "'IFC2X2_FINAL'"))
    with pytest.raises(UnreadableMap, match="is IFC2X2_FINAL, which is not read: export it as IFC2X3"):
        Environment.load(file)


STOREYS = "low", "high"


def test_treads_round_a_corner_give_one_turn() -> None:
    east = [shapely.box(0.3 * k, 0, 0.3 * k + 0.3, 1) for k in range(7)]
    north = [shapely.box(2.1, 1 + 0.3 * k, 3.1, 1.3 + 0.3 * k) for k in range(7)]
    fit, *_ = trace_stairs([*east, shapely.box(2.1, 0, 3.1, 1), *north], STOREYS).fits
    assert (fit.flight.path, fit.flight.width_m) == (((0, 0.5), (2.6, 0.5), (2.6, 3.1)), 1)


def test_treads_like_a_z_give_two_turns_and_their_landings() -> None:
    east = [shapely.box(0.3 * k, 0, 0.3 * k + 0.3, 1) for k in range(7)]
    north = [shapely.box(2.1, 1 + 0.3 * k, 3.1, 1.3 + 0.3 * k) for k in range(5)]
    onward = [shapely.box(3.1 + 0.3 * k, 2.5, 3.4 + 0.3 * k, 3.5) for k in range(5)]
    treads = [*east, shapely.box(2.1, 0, 3.1, 1), *north, shapely.box(2.1, 2.5, 3.1, 3.5), *onward]
    flight = trace_stairs(treads, STOREYS).fits[0].flight
    assert np.array(flight.path) == pytest.approx(np.array([[0, 0.5], [2.6, 0.5], [2.6, 3], [4.6, 3]]))
    assert np.array(flight.landings_m) == pytest.approx(np.array([[2.1, 3.1], [4.6, 5.6]]))


@pytest.mark.parametrize("turn_deg", [0, 20])
def test_stairs_that_end_in_winders_go_on_over_the_floor_until_they_are_straight(turn_deg: float) -> None:
    east = [shapely.box(0.25 * k, 0, 0.25 * k + 0.25, 1) for k in range(8)]
    winders = [[(2, 0), (2.6, 0)], [(2.6, 0), (3, 0), (3, 0.4)], [(3, 0.4), (3, 1)]]
    treads = [*east, *(shapely.Polygon([(2, 1), *it]) for it in winders), shapely.box(2, 1, 3, 1.25)]
    fit, *_ = trace_stairs([rotate(it, turn_deg, (0, 0)) for it in treads], STOREYS).fits
    path = shapely.get_coordinates(rotate(shapely.LineString(fit.flight.path), -turn_deg, (0, 0)))
    assert path == pytest.approx(np.array([[0, 0.5], [2.5, 0.5], [2.5, 1.7]]), abs=0.01)


@pytest.mark.parametrize("turn", [np.pi, 1.5 * np.pi, 2 * np.pi, 2.4 * np.pi])
def test_spiral_stairs_give_no_flight(turn: float) -> None:
    rays = np.exp(1j * np.linspace(0, turn, 17))
    corners = np.stack([0.2 * rays[:-1], 1.2 * rays[:-1], 1.2 * rays[1:], 0.2 * rays[1:]], axis=1)
    stairway = trace_stairs([*shapely.polygons(np.stack([corners.real, corners.imag], axis=2))], STOREYS)
    assert (stairway.fault, list(stairway.fits)) == ("they are a spiral", [])
