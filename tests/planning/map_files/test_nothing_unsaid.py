"""Whatever could be a wall or a hole in the floor is taken or named, and a floor that cannot be right is questioned."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import ezdxf
import numpy as np
import pytest
import shapely
import yaml
from ezdxf.render.forms import cube
from PIL import Image

from planning.environment import Environment
from planning.map_files.feature_roles import find_levels
from planning.map_files.text_file import UnreadableMap
from tests.planning.map_files.rmf_buildings import ROOMS, level
from tests.planning.map_files.room_files import door, feature, room, write

HALL = [(0, 0), (20, 0), (20, 10), (0, 10), (0, 0)]
WALL = {"layer": "A-WALL"}


def said(environment: Environment) -> str:
    return "\n".join(environment.assumptions)


def plan(*walls: list[tuple[float, float]]) -> Any:
    drawing: Any = ezdxf.new("R2010")
    drawing.units = 6
    for wall in walls:
        drawing.modelspace().add_lwpolyline(wall, dxfattribs=WALL)
    return drawing


def load(drawing: Any, folder: Path, choices: str = "") -> Environment:
    drawing.saveas(folder / "plan.dxf")
    return Environment.load(f"{folder / 'plan.dxf'}{choices}")


# --- CAD plans


@pytest.mark.parametrize(("width_m", "degrees"), [(3.0, 0.0), (5.0, 27.0)])
def test_a_corridor_with_an_open_end_joins_its_rooms(tmp_path: Path, width_m: float, degrees: float) -> None:
    top = 10 + width_m
    walls = [[(0, 5), (0, 0), (24, 0), (24, top), (0, top), (0, top - 5)]]
    for x in range(0, 24, 6):
        for y, outer in ((5, 0), (top - 5, top)):
            walls += [[(x, y), (x + 1, y)], [(x + 2, y), (x + 6, y), (x + 6, outer)]]
    turned = [list(shapely.affinity.rotate(shapely.LineString(it), degrees, (0, 0)).coords) for it in walls]
    environment = load(plan(*turned), tmp_path)
    assert environment.area == pytest.approx(24 * top, abs=1.5)
    assert f"an opening in the outer walls: {width_m:.1f} m wide at" in said(environment)
    assert "unit" not in said(environment)


def test_a_hall_with_a_gate_is_floor_and_a_yard_between_wings_is_not(tmp_path: Path) -> None:
    assert load(plan([(7, 0), (0, 0), *HALL[3:0:-1], (13, 0)]), tmp_path).area == pytest.approx(200, abs=0.5)
    wings = [(10, 4), (13, 4), (13, 20), (20, 20), (20, 0), (0, 0), (0, 20), (7, 20), (7, 4), (9, 4)]
    assert load(plan(wings), tmp_path).area == pytest.approx(400 - 6 * 16, abs=0.7)


def test_the_nearest_reference_gives_its_layer_and_place_to_a_block(tmp_path: Path) -> None:
    drawing = plan(HALL)
    drawing.blocks.new("PIER", base_point=(1, 0)).add_lwpolyline([(1, 0), (1.2, 0), (1.2, 2), (1, 2)], close=True)
    wing = drawing.blocks.new("WING")
    wing.add_blockref("PIER", (2, 1), dxfattribs={**WALL, "yscale": 2}).grid(size=(1, 2), spacing=(0, 5))
    wing.add_blockref("PIER", (12, 1), dxfattribs={"layer": "FURNITURE"})
    drawing.modelspace().add_blockref("WING", (20, 0), dxfattribs={"layer": "XREF", "xscale": -1})
    piers = sorted(shapely.Polygon(hole).bounds for hole in load(drawing, tmp_path).holes)
    np.testing.assert_allclose(piers, [(12.8, 1, 13, 5), (17.8, 1, 18, 5)], atol=0.01)


@pytest.mark.parametrize(("how", "area_m2"), [("freeze", 200), ("off", 120)])
def test_a_frozen_layer_hides_its_blocks_and_one_that_is_off_does_not(tmp_path: Path, how: str, area_m2: int) -> None:
    drawing = plan(HALL)
    getattr(drawing.layers.add("OLD"), how)()
    drawing.blocks.new("VARIANT").add_line((8, 0), (8, 10), dxfattribs=WALL)
    drawing.modelspace().add_blockref("VARIANT", (0, 0), dxfattribs={"layer": "OLD"})
    assert load(drawing, tmp_path).area == pytest.approx(area_m2, abs=0.5)


def test_an_external_reference_is_read_from_beside_the_plan_or_named_as_missing(tmp_path: Path) -> None:
    drawing = plan(HALL)
    drawing.add_xref_def(r"C:\Projects\Inner.dwg", "XR")
    drawing.modelspace().add_blockref("XR", (3, 0))
    assert r"reference C:\Projects\Inner.dwg is missing: save it as Inner.dxf beside" in said(load(drawing, tmp_path))
    inner = plan([(105, 0), (105, 10)])
    inner.header["$INSBASE"] = (100, 0, 0)
    inner.add_xref_def("inner.dxf", "SELF")
    inner.modelspace().add_blockref("SELF", (0, 0))
    inner.saveas(tmp_path / "inner.dxf")
    environment = load(drawing, tmp_path)
    assert environment.bounds == pytest.approx((8, 0, 20, 10), abs=0.01)
    assert "missing" not in said(environment)


def test_columns_and_glass_are_taken_and_all_else_is_named(tmp_path: Path) -> None:
    drawing = plan(HALL)
    space = drawing.modelspace()
    space.add_circle((5, 5), 0.4, dxfattribs={"layer": "A-COLS"})
    space.add_line((0, 7), (14, 7), dxfattribs={"layer": "A-GLAZ"})
    for layer in ("A-FURN", "S-COLS-GRID", "Treppe", "WALL-DEMO"):
        space.add_line((10, 1), (10, 3), dxfattribs={"layer": layer})
    drawing.layers.add("WALL-DEMO").off()
    cube().render_mesh(space, dxfattribs=WALL)
    environment = load(drawing, tmp_path)
    assert not environment.contains([(5, 5)])[0]
    assert not environment.line_of_sight((2, 6), (2, 8))
    assert environment.line_of_sight((9, 2), (11, 2))
    for words in ("left out: layers Treppe, A-FURN, S-COLS-GRID;", "off or frozen: layer WALL-DEMO", "kind MESH"):
        assert words in said(environment)


def test_a_floor_far_emptier_or_smaller_than_its_drawing_is_questioned(tmp_path: Path) -> None:
    drawing = plan(HALL)
    for x in (4, 8, 12, 16):
        drawing.modelspace().add_line((x, 0), (x, 10), dxfattribs={"layer": "Ausbau"})
    with pytest.raises(UnreadableMap, match=r"empty hall, .* write plan.dxf#A-WALL,Ausbau if these are walls"):
        load(drawing, tmp_path)
    assert load(drawing, tmp_path, "#A-WALL").area == pytest.approx(200, abs=0.5)
    with pytest.raises(UnreadableMap, match=r"only 40 m² of the 199 m² .* plan.dxf#A-WALL,Ausbau,part=largest"):
        load(drawing, tmp_path, "#A-WALL,Ausbau")
    assert load(drawing, tmp_path, "#A-WALL,Ausbau,part=largest").area == pytest.approx(40, abs=0.2)
    assert Environment.load(f"{tmp_path}/plan.dxf#A-WALL,Ausbau", (9, 5)).bounds[0] == pytest.approx(8, abs=0.01)


# --- Polygons


def test_shops_within_the_outline_of_a_floor_are_obstacles(tmp_path: Path) -> None:
    shops = [room(x, y, x + 9.9, y + 6, kind="") for x in (0, 10, 20) for y in (0, 10)]
    wing = [room(40, 0, 60, 16, kind=""), room(40, 0, 60, 15.9, kind="")]
    file = write(tmp_path, room(0, 0, 30, 16, kind=""), *shops, *wing)
    environment = Environment.load(file)
    assert environment.polygon.symmetric_difference(shapely.box(0, 6, 30, 10)).area < 1e-6
    assert "taken for obstacles: 7 polygons within another one; otherwise write floor.geojson#inner=" in said(
        environment
    )
    assert Environment.load(f"{file}#inner=floor").area == 480
    text = tmp_path / "floor.wkt"
    text.write_text(f"{shapely.box(0, 0, 30, 16).wkt}\n{shapely.box(2, 2, 6, 6).wkt}")
    assert Environment.load(text).area == pytest.approx(480 - 16)


def test_rooms_that_fill_an_outline_are_its_floor(tmp_path: Path) -> None:
    rooms = [room(0.2, 0.2, 5, 8, kind=""), room(5.2, 0.2, 12, 8, kind="")]
    doorway = feature("", "Point", [5.1, 4], type="door", width="120 cm")
    environment = Environment.load(write(tmp_path, room(0, 0, 12.2, 8.2, kind=""), *rooms, doorway))
    assert environment.area == pytest.approx(11.6 * 7.8 + 0.2 * 1.2)


@pytest.mark.parametrize(
    ("properties", "levels"),
    [
        ({"level": "0;1"}, "0 1"),
        ({"level": "0-2"}, "0 1 2"),
        ({"level": "-2--1; 3"}, "-2 -1 3"),
        ({"level": -1, "repeat_on": "1-2"}, "-1 1 2"),
        ({"level": "B-2"}, "B-2"),
    ],
)
def test_levels_are_lists_and_ranges(properties: dict[str, Any], levels: str) -> None:
    assert find_levels(properties["level"], properties) == tuple(levels.split())


def test_rooms_of_openstreetmap_have_walls_and_doors_and_areas_have_none(tmp_path: Path) -> None:
    file = write(
        tmp_path,
        room(0, -4, 18, 9, kind="", building="yes"),
        room(0, 0, 10, 2, kind="", indoor="corridor", level="0"),
        room(10, -3, 18, 5, kind="", indoor="area", level="0-2"),
        room(0, 2, 6, 9, kind="", indoor="room", level="0"),
        room(6, 2, 9, 6, kind="", indoor="room", stairs="yes", level="0;1"),
        feature("", "Point", [2, 2], door="hinged", level="0"),
        feature("", "Point", [7, 2], door="hinged", level="0"),
        feature("", "LineString", [[14, -3], [14, 0]], indoor="wall", level="0"),
        feature("", "LineString", [[11, 0], [12, 0]], level="0"),
    )
    environment = Environment.load(f"{file}#0")
    assert environment.area == pytest.approx(20 + 64 + 5.9 * 6.9 - 6.05 * 0.05 + 0.09 - 0.305, abs=0.02)
    assert environment.line_of_sight((2, 1), (2, 8))
    assert not environment.line_of_sight((4, 1), (4, 8))
    assert "left out: 1 line;" in said(environment)
    assert Environment.load(f"{file}#2").area == pytest.approx(64)


def test_a_faulty_ring_does_not_stop_the_others_from_being_joined(tmp_path: Path) -> None:
    bow = feature("", "Polygon", [[[30, 0], [31, 1], [31, 0], [30, 1], [30, 0]]], name="kiosk")
    rooms = [room(0, 0, 10, 2, kind=""), room(10, -3, 18, 5, kind=""), room(18, 0, 28, 2, kind="")]
    environment = Environment.load(write(tmp_path, *rooms, bow))
    assert environment.area == pytest.approx(104)
    assert "left out: the polygon 'kiosk'" in said(environment)


@pytest.mark.parametrize("category", ["stairs", "movingwalkway", "vegetation"])
def test_an_opening_adds_no_floor_where_there_is_none(tmp_path: Path, category: str) -> None:
    units = [room(0, 0, 20, 10), room(20, 3, 26, 7, category=category), room(-5, 0, 0, 10)]
    doors = [door([20, 4], [20, 6]), door([0, 4], [0, 5]), door([8, 0], [9, 0])]
    write(tmp_path, room(5, 5, 7, 6, kind="fixture"), name="fixture.geojson")
    environment = Environment.load(write(tmp_path, *units, *doors, name="unit.geojson"))
    assert environment.bounds == pytest.approx((-4.95, 0.05, 19.95, 9.95))
    assert environment.area == pytest.approx(24.8 * 9.9 + 0.1 - 2)


def test_a_geometry_of_an_unknown_type_is_named(tmp_path: Path) -> None:
    environment = Environment.load(write(tmp_path, room(0, 0, 5, 8) | {"type": ""}, feature("unit", "Circle", [2, 2])))
    assert environment.area == 40
    assert said(environment).startswith("left out: 1 of its geometries")


def test_one_room_of_many_is_questioned(tmp_path: Path) -> None:
    file = write(tmp_path, *(room(x, 0, x + 5, 8) for x in range(0, 25, 5)))
    with pytest.raises(UnreadableMap, match=r"only 40 m² of the 200 m² that are drawn: add the doors"):
        Environment.load(file)
    assert Environment.load(f"{file}#part=largest").area == 40


# --- Open-RMF


def test_holes_and_the_shafts_of_lifts_are_no_floor(tmp_path: Path) -> None:
    """The drawing has 20 pixels a metre."""
    ground = level() | {"elevation": 0, "holes": [{"vertices": [8, 9, 10, 11]}]}
    ground["vertices"] += [[x, y, 0, ""] for x, y in ((40, 40), (140, 40), (140, 100), (40, 100))]
    lift = {"x": 300, "y": 60, "yaw": np.pi / 2, "width": 3, "depth": 2, "reference_floor_name": "L1"}
    levels = {"L1": ground, "L2": level() | {"elevation": 4}}
    file = tmp_path / "lab.building.yaml"
    file.write_text(yaml.safe_dump({"levels": levels, "lifts": {"Lift1": lift | {"highest_floor": "L1"}}}))
    environment = Environment.load(f"{file}#L1")
    right = ROOMS - shapely.box(2, -5, 7, -2) - shapely.box(13.9, -4.6, 16.1, -1.4)
    assert environment.polygon.symmetric_difference(right).area < 1e-6
    assert environment.assumptions[1] == "not counted as floor: 1 hole in the floor and the shaft of Lift1"
    assert Environment.load(f"{file}#L2").area == pytest.approx(ROOMS.area)


# --- Grids


def grid(folder: Path, free: Any, more: str = "", yaw: float = 0.0) -> Path:
    Image.fromarray(np.where(free, 254, 0).astype(np.uint8)).save(folder / "grid.png")
    keys = f"image: grid.png\nresolution: 0.05\norigin: [0, 0, {yaw}]\nnegate: 0\nfree_thresh: 0.2\n"
    (folder / "grid.yaml").write_text(f"{keys}occupied_thresh: 0.65\n{more}")
    return folder / "grid.yaml"


def test_specks_are_counted_and_a_key_keeps_them(tmp_path: Path) -> None:
    free = np.pad(np.ones((60, 220), dtype=bool), 2)
    for column in range(20, 220, 20):
        free[30:32, column : column + 2] = False
    assert said(Environment.load(grid(tmp_path, free))).startswith("taken for noise: 10 specks of at most 0.01 m²")
    kept = Environment.load(grid(tmp_path, free, "speck_area_m2: 0"))
    assert (len(kept.holes), kept.assumptions) == (10, ())


def test_a_yaw_is_said(tmp_path: Path) -> None:
    environment = Environment.load(grid(tmp_path, np.pad(np.ones((20, 40), dtype=bool), 2), yaw=np.pi / 2))
    assert environment.bounds == pytest.approx((-1.1, 0.1, -0.1, 2.1))
    assert said(environment).startswith("turned by the yaw of 'origin', 90°; Nav2 ignores the yaw")


@pytest.mark.parametrize(("west_m", "area_m2"), [(211, 120), (211.9, 96)], ids=["by 1 m", "by a wall"])
def test_polygons_that_overlap_are_one_floor(tmp_path: Path, west_m: float, area_m2: float) -> None:
    boxes = shapely.box(200, 0, 212, 8), shapely.box(west_m, 2, 220, 5), shapely.box(230, 0, 232, 2)
    (tmp_path / "wing.wkt").write_text("\n".join(box.wkt for box in boxes))
    floor = Environment.load(tmp_path / "wing.wkt")
    assert floor.area == pytest.approx(area_m2) and "1 of " in said(floor)


def test_features_that_are_copied_in_qgis_are_read(tmp_path: Path) -> None:
    rows = "wkt_geom\tfid\tname", "MultiPolygon (((200 0, 212 0, 212 8, 200 8, 200 0)))\t1\tHall (old)", "NULL\t2\t"
    (tmp_path / "copied.txt").write_text("\n".join(rows))
    assert Environment.load(tmp_path / "copied.txt").area == 96


@pytest.mark.parametrize("name", ["hall.wkt", "hall.geojson"])
def test_a_unit_is_refused_by_formats_that_would_ignore_it(tmp_path: Path, name: str) -> None:
    hall = shapely.box(0, 0, 900, 400)
    (tmp_path / name).write_text(hall.wkt if name.endswith("wkt") else shapely.to_geojson(hall))
    with pytest.raises(UnreadableMap, match="only DXF plans take unit="):
        Environment.load(f"{tmp_path / name}#unit=cm")
