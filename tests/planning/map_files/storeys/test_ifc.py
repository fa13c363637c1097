"""Building models in IFC. The tests write their own, in millimetres, and skip without IfcOpenShell."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.map_files.ifc.treads import find_stairway
from planning.map_files.text_file import LevelNeeded, UnreadableMap
from tests.planning.map_files.storeys.buildings import can_climb, can_walk, is_floor, read_building, said, storeys_of

Box = tuple[float, float, float, float, float, float]
"""x, y and z of the lowest corner, and then of the highest one; metres."""

UP = [(2 + 0.3 * k, 1, 0.2 * k, 2.3 + 0.3 * k, 2, 0.2 * k + 0.2) for k in range(7)]
LANDING = (4.1, 1, 1.4, 5.1, 3.2, 1.6)
BACK = [(3.8 - 0.3 * k, 2.2, 1.6 + 0.2 * k, 4.1 - 0.3 * k, 3.2, 1.8 + 0.2 * k) for k in range(7)]


def write_house(file: Path, *, spaces: bool = True, car: bool = False) -> Path:
    """Two storeys with a hall, an office behind a wall with a door and a window, stairs like a U, and a lift."""
    pytest.importorskip("ifcopenshell")
    from ifcopenshell.api import aggregate, context, feature, geometry, project, root, spatial, unit

    model = project.create_file("IFC4")
    whole = root.create_entity(model, "IfcProject", name="house")
    unit.assign_unit(model)
    body = context.add_context(model, "Model", "Body", "MODEL_VIEW", parent=context.add_context(model, "Model"))

    def add(kind: str, *boxes: Box, name: str = "", within: Any = None, part_of: Any = None) -> Any:
        element = root.create_entity(model, kind, name=name)
        solids = []
        for x0, y0, z0, x1, y1, z1 in 1000.0 * np.array(boxes).reshape(-1, 6):
            middle = model.createIfcCartesianPoint((float(x0 + x1) / 2, float(y0 + y1) / 2, float(z0)))
            profile = model.createIfcRectangleProfileDef("AREA", None, None, float(x1 - x0), float(y1 - y0))
            place, up = model.createIfcAxis2Placement3D(middle), model.createIfcDirection((0.0, 0.0, 1.0))
            solids.append(model.createIfcExtrudedAreaSolid(profile, place, up, float(z1 - z0)))
        if within:
            spatial.assign_container(model, [element], within)
        if part_of:
            aggregate.assign_object(model, [element], part_of)
        if solids:
            shape = model.createIfcShapeRepresentation(body, "Body", "SweptSolid", solids)
            element.Representation = model.createIfcProductDefinitionShape(None, None, [shape])
            geometry.edit_object_placement(model, element)
        return element

    for name, z in (("Upper", 3.0), ("Ground", 0.0), ("Footings", -1.0)):
        storey = add("IfcBuildingStorey", name=name, part_of=whole)
        storey.Elevation = 1000.0 * z
        if z < 0:
            continue
        add("IfcSlab", (0, 0, z - 0.2, 12, 6, z), (0, 6, z - 0.2, 9, 8, z), within=storey)
        add("IfcColumn", (6, 6, z, 6.4, 6.4, z + 2.8), within=storey)
        inner = add("IfcWall", (8, 0, z, 8.2, 8, z + 2.8), within=storey)
        shaft = add("IfcWall", (-0.2, 0, z, 0, 8, z + 2.8), within=storey)
        for wall, kind, box in (
            (inner, "IfcDoor", (8, 4, z, 8.2, 5, z + 2)),
            (inner, "IfcWindow", (8, 1, z, 8.2, 2, z + 2)),
            (shaft, "IfcDoor", (-0.2, 5.5, z, 0, 6.5, z + 2)),
        ):
            feature.add_feature(model, opening := add("IfcOpeningElement", box), wall)
            feature.add_filling(model, opening, add(kind, box, within=storey))
        if spaces:
            add("IfcSpace", (0, 0, z, 8, 8, z + 2.8), name="Hall", part_of=storey)
            add("IfcSpace", (8.2, 0, z, 12, 8, z + 2.8), name=f"{z:.0f}.1", part_of=storey).LongName = "Office"
        if spaces and not car:
            add("IfcSpace", (-2.2, 5, z, -0.2, 7, z + 2.8), name="Lift 1", part_of=storey)
        if z == 0:
            stairs = add("IfcStair", within=storey)
            for kind, boxes in (("IfcStairFlight", UP), ("IfcSlab", [LANDING]), ("IfcStairFlight", BACK)):
                add(kind, *boxes, part_of=stairs)
        if z == 0 and car:
            add("IfcTransportElement", (-2.1, 5.1, 0, -0.3, 6.9, 2.2), within=storey).PredefinedType = "ELEVATOR"
    model.write(str(file))
    return file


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
        door, wall, window, column, void = (8.1, 4.5), (8.1, 3), (8.1, 1.5), (6.2, 6.2), (11, 7)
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
    hall, office, stairs = 64 - 0.16, 3.8 * 6 + 0.8 * 2, 2 * 2.1 + 2.2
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


def mesh_of(treads: list[shapely.Polygon]) -> np.ndarray:
    """Treads of four corners that rise evenly to 3 m."""
    rings = [shapely.get_coordinates(shapely.orient_polygons(tread)) for tread in treads]
    corners = [np.column_stack([ring, np.full(5, 3.0 * k / len(rings))]) for k, ring in enumerate(rings, 1)]
    return np.array([ring[triangle] for ring in corners for triangle in ([0, 1, 2], [0, 2, 3])])


STOREYS = {"low": 0.0, "high": 3.0}


def test_treads_round_a_corner_give_one_turn() -> None:
    east = [shapely.box(0.3 * k, 0, 0.3 * k + 0.3, 1) for k in range(7)]
    north = [shapely.box(2.1, 1 + 0.3 * k, 3.1, 1.3 + 0.3 * k) for k in range(7)]
    (fit,) = find_stairway(mesh_of([*east, shapely.box(2.1, 0, 3.1, 1), *north]), STOREYS).fits
    assert (fit.flight.path, fit.flight.width_m) == (((0, 0.5), (2.6, 0.5), (2.6, 3.1)), 1)


@pytest.mark.parametrize("turn", [1.5 * np.pi, 2 * np.pi, 2.4 * np.pi])
def test_spiral_stairs_give_no_flight(turn: float) -> None:
    rays = np.exp(1j * np.linspace(0, turn, 17))
    corners = np.stack([0.2 * rays[:-1], 1.2 * rays[:-1], 1.2 * rays[1:], 0.2 * rays[1:]], axis=1)
    stairway = find_stairway(mesh_of([*shapely.polygons(np.stack([corners.real, corners.imag], axis=2))]), STOREYS)
    assert (stairway.levels, list(stairway.fits)) == (("low", "high"), [])
