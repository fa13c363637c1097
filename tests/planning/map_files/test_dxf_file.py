"""Plans of CAD programs."""

from __future__ import annotations

import math
from pathlib import Path
from typing import Any

import ezdxf
import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.map_files.cad.dxf_lines import DrawnLines
from planning.map_files.text_file import UnreadableMap

OUTER = [(0, 0, 5, 0.2), (6, 0, 12, 0.2), (0, 0, 0.2, 8), (0, 7.8, 12, 8), (11.8, 0, 12, 8)]
"""Walls of 0.2 m round a hall, with a door of 1 m that leads outside; corners in metres."""
INNER = [(6.2, 0.2, 6.3, 4), (6.2, 4.9, 6.3, 7.8)]
"""A wall of 0.1 m with a door of 0.9 m."""
BOXES = [(0.2, 0.2, 6.2, 7.8), (6.3, 0.2, 11.8, 7.8), (6, 4, 7, 4.9), (5, 0, 6, 1)]
ROOMS = shapely.union_all([shapely.box(*box) for box in BOXES]).difference(shapely.Point(3, 3).buffer(0.2))


def draw(file: Path, unit: int = 4, per_m: float = 1000.0, layer: str = "A-WALL", slit_m: float = 0.005) -> Path:
    """The hall as people draw it: faces of walls as lines that do not quite meet, a column as a block, furniture."""
    drawing: Any = ezdxf.new("R2010")
    drawing.units = unit
    space = drawing.modelspace()
    on_wall = {"layer": layer}
    for x0, y0, x1, y1 in OUTER:
        corners = [(x0, y0), (x1, y0), (x1, y1), (x0, y1)]
        space.add_lwpolyline([(x * per_m, y * per_m) for x, y in corners], close=True, dxfattribs=on_wall)
    for x0, y0, x1, y1 in INNER:
        for a, b in (
            ((x0, y0 + slit_m), (x0, y1)),
            ((x1, y0 + slit_m), (x1, y1)),
            ((x0, y0), (x1, y0)),
            ((x0, y1), (x1, y1)),
        ):
            space.add_line([per_m * it for it in a], [per_m * it for it in b], dxfattribs=on_wall)
    drawing.blocks.new("COLUMN").add_circle((0, 0), 0.2 * per_m)  # on layer 0: that of the block
    space.add_blockref("COLUMN", (3 * per_m, 3 * per_m), dxfattribs=on_wall)
    space.add_text("hall", dxfattribs=on_wall)
    space.add_circle((9 * per_m, 3 * per_m), 1 * per_m, dxfattribs={"layer": "FURNITURE"})
    drawing.saveas(file)
    return file


@pytest.mark.parametrize(
    ("unit", "per_m", "name"),
    [
        (4, 1000.0, "millimetres"),
        (5, 100.0, "centimetres"),
        (6, 1.0, "metres"),
        (1, 1 / 0.0254, "inches"),
        (2, 1 / 0.3048, "feet"),
    ],
)
def test_a_plan_in_any_unit_becomes_its_rooms(tmp_path: Path, unit: int, per_m: float, name: str) -> None:
    environment = Environment.load(draw(tmp_path / "hall.dxf", unit, per_m))
    assert environment.polygon.symmetric_difference(ROOMS).area < 0.3  # lines are 1 cm thick
    assert environment.line_of_sight((1, 4.5), (11, 4.5))
    assert not environment.line_of_sight((1, 6), (11, 6))
    assert environment.assumptions == (
        f"walls: layer A-WALL, in {name}; gaps below 0.3 m closed",
        "left out: layer FURNITURE; name the layers to take, as in hall.dxf#A-WALL,OTHER",
    )


@pytest.mark.parametrize(("per_m", "name"), [(1000.0, "millimetres"), (1.0, "metres")])
def test_a_plan_without_a_unit_is_measured_by_its_size(tmp_path: Path, per_m: float, name: str) -> None:
    environment = Environment.load(draw(tmp_path / "hall.dxf", 0, per_m))
    assert environment.area == pytest.approx(ROOMS.area, abs=0.3)
    assert f"taken as in {name}, as it names no unit" in environment.assumptions[0]


def test_a_plan_in_another_unit_than_it_names_is_told_the_right_one(tmp_path: Path) -> None:
    file = draw(tmp_path / "hall.dxf", 4, 100.0)
    with pytest.raises(UnreadableMap, match=r"in millimetres it is 1.200 m wide: .*as in hall.dxf#unit=cm"):
        Environment.load(file)
    for named in ("unit=cm", "A-WALL, unit=cm"):
        assert Environment.load(f"{file}#{named}").area == pytest.approx(ROOMS.area, abs=0.3)
    with pytest.raises(UnreadableMap, match="there is no unit=yd here: choose one of mm, cm, m, in, ft"):
        Environment.load(f"{file}#unit=yd")
    draw(file, 5, 1000.0)
    assert "or the unit is wrong: name it, as in hall.dxf#unit=mm" in Environment.load(file).assumptions[0]
    assert Environment.load(f"{file}#unit=mm").area == pytest.approx(ROOMS.area, abs=0.3)


@pytest.mark.parametrize("named", ["", "#unit=cm", "#New wall"])
def test_walls_that_make_no_building_are_told_the_layer_that_does(tmp_path: Path, named: str) -> None:
    drawing: Any = ezdxf.new(units=5)
    space = drawing.modelspace()
    space.add_lwpolyline([(0, 0), (1400, 0), (1400, 800), (0, 800)], close=True, dxfattribs={"layer": "Existing"})
    space.add_line((700, 0), (700, 350), dxfattribs={"layer": "New wall"})
    space.add_circle((200, 200), 50, dxfattribs={"layer": "Basin"})
    drawing.saveas(tmp_path / "hall.dxf")

    with pytest.raises(UnreadableMap, match=r"from layer New wall, without layers Basin, Existing$") as refusal:
        Environment.load(f"{tmp_path}/hall.dxf{named}")
    assert "give the unit" not in str(refusal.value)
    advised = str(refusal.value).partition("as in ")[2].partition(";")[0]
    assert Environment.load(f"{tmp_path}/{advised}").area == pytest.approx(14.0 * 8.0, abs=0.5)


@pytest.mark.parametrize("radius_m", [0.01, 0.3, 4.0])
@pytest.mark.parametrize("kind", ["spline", "hatch", "arc"])
def test_a_curve_gets_the_sides_that_its_size_needs(kind: str, radius_m: float) -> None:
    """A chord that stays within e of a circle of radius r spans an angle of at most 2 acos(1 - e / r)."""
    space: Any = ezdxf.new().modelspace()
    quarter = [(radius_m, 0), (radius_m, radius_m), (0, radius_m)]
    weights = [1.0, math.sqrt(0.5), 1.0]
    if kind == "spline":
        space.add_rational_spline(quarter, weights, degree=2)
    elif kind == "hatch":
        edges = space.add_hatch().paths.add_edge_path()
        edges.add_spline(control_points=quarter, knot_values=[0, 0, 0, 1, 1, 1], weights=weights, degree=2)
    else:
        space.add_arc((0, 0), radius_m, 0, 90)

    (corners,) = DrawnLines(space.doc).on("0", 0.01)
    needed = math.ceil(0.5 * math.pi / (2.0 * math.acos(1.0 - 0.01 / radius_m)))
    closing = 1 if kind == "hatch" else 0
    assert len(corners) - 1 - closing <= 2 * needed
    on_circle = radius_m * np.exp(1j * np.linspace(0.0, 0.5 * math.pi, 200))
    assert shapely.distance(shapely.LineString(corners), shapely.points(on_circle.real, on_circle.imag)).max() <= 0.01


def test_a_round_hall_without_a_unit_is_measured_in_metres(tmp_path: Path) -> None:
    drawing: Any = ezdxf.new(units=0)
    drawing.modelspace().add_circle((0, 0), 2.6)
    drawing.saveas(tmp_path / "hall.dxf")
    assert Environment.load(tmp_path / "hall.dxf").area == pytest.approx(math.pi * 2.6**2, rel=0.02)


def test_layers_are_asked_for_if_none_is_named_after_walls(tmp_path: Path) -> None:
    file = draw(tmp_path / "hall.dxf", layer="EBENE 1")
    with pytest.raises(UnreadableMap, match=r"as in hall.dxf#EBENE 1; there are EBENE 1, FURNITURE$"):
        Environment.load(file)
    assert Environment.load(f"{file}#Ebene 1").area == pytest.approx(ROOMS.area, abs=0.3)
    both = Environment.load(f"{file}#EBENE 1,FURNITURE")
    assert both.area == pytest.approx(ROOMS.area - 3.14, abs=0.3)
    with pytest.raises(UnreadableMap, match="nothing is drawn on layer 'roof': name one of EBENE 1, FURNITURE"):
        Environment.load(f"{file}#roof")
    with pytest.raises(UnreadableMap, match="enclose no floor"):
        ezdxf_file = ezdxf.new()
        ezdxf_file.modelspace().add_line((0, 0), (5, 0), dxfattribs={"layer": "wall"})
        ezdxf_file.saveas(tmp_path / "line.dxf")
        Environment.load(tmp_path / "line.dxf")


@pytest.mark.parametrize("content", [b"", b"hall", b"  0\nSECTION\n  2\nENTITIES\n", b"AC1032\0\0\0\0\0\0"])
def test_what_is_no_plan_is_refused_in_a_sentence(tmp_path: Path, content: bytes) -> None:
    file = tmp_path / "hall.dxf"
    file.write_bytes(content)
    with pytest.raises(UnreadableMap) as refusal:
        Environment.load(file)
    assert str(refusal.value).startswith(f"{file}: ")
    assert "\n" not in str(refusal.value)


def test_layers_that_only_mention_walls_are_left_out(tmp_path: Path) -> None:
    file = draw(tmp_path / "hall.dxf")
    plan = ezdxf.readfile(file)
    plan.modelspace().add_circle((9000, 3000), 1000, dxfattribs={"layer": "ELIGHTWALL"})
    plan.saveas(file)
    assert Environment.load(file).assumptions[0].startswith("walls: layer A-WALL, in")


@pytest.mark.parametrize("kind", ["LWPOLYLINE", "POLYLINE", "HATCH"])
def test_walls_are_as_thick_as_they_are_drawn(tmp_path: Path, kind: str) -> None:
    """Broad lines and filled shapes, here round a hall of 10 m by 6 m with a wall of 0.4 m into it."""
    drawing: Any = ezdxf.new("R2010")
    drawing.units = 6
    space = drawing.modelspace()
    for corners, closed in (([(0, 0), (10.2, 0), (10.2, 6.2), (0, 6.2)], True), ([(5, 0.1), (5, 3.1)], False)):
        width = 0.2 if closed else 0.4
        if kind == "LWPOLYLINE":
            space.add_lwpolyline(corners, close=closed, dxfattribs={"const_width": width})
        elif kind == "POLYLINE":
            points = [(*corner, width, width) for corner in corners]
            space.add_polyline2d(points, format="xyse", close=closed)
        else:
            outline = shapely.LineString([*corners, corners[0]] if closed else corners)
            shape = outline.buffer(width / 2, cap_style="flat", join_style="mitre")
            hatch = space.add_hatch()
            for ring in (shape.exterior, *shape.interiors):
                hatch.paths.add_polyline_path(list(ring.coords))
    drawing.saveas(tmp_path / "hall.dxf")
    assert Environment.load(tmp_path / "hall.dxf").area == pytest.approx(60 - 3 * 0.4, abs=0.25)  # lines are 1 cm thick


def test_doors_on_the_layer_of_walls_are_open_and_what_is_hidden_is_no_wall(tmp_path: Path) -> None:
    """A leaf of 0.9 m at the upper side of the inner door, and its swing; in a block whose other forms are hidden."""
    file = draw(tmp_path / "hall.dxf")
    plan = ezdxf.readfile(file)
    door = plan.blocks.new("DOOR")
    door.add_line((0, 0), (900, 0))
    door.add_arc((0, 0), 900, 270, 360)
    door.add_line((0, 0), (0, -900), dxfattribs={"invisible": 1})
    plan.modelspace().add_blockref("DOOR", (6250, 4900), dxfattribs={"layer": "A-WALL"})
    plan.saveas(file)
    environment = Environment.load(file)
    assert environment.line_of_sight((1, 4.5), (11, 4.5))
    assert environment.area == pytest.approx(ROOMS.area, abs=0.3)
    assert environment.assumptions[0].endswith("; 1 door swing left out")


@pytest.mark.parametrize("ends", [b"\r\n", b"\r"])
def test_plans_have_any_line_ends_and_remarks_before_them(tmp_path: Path, ends: bytes) -> None:
    file = draw(tmp_path / "hall.dxf")
    remark = b"999\ndrawn by hand\n"
    file.write_bytes((remark + file.read_bytes().replace(b"\r", b"")).replace(b"\n", ends))
    assert Environment.load(file).area == pytest.approx(ROOMS.area, abs=0.3)


def test_layers_of_old_drawings_are_called_by_their_letters(tmp_path: Path) -> None:
    plan = ezdxf.readfile(draw(tmp_path / "hall.dxf", layer="стены"))
    plan.dxfversion = "AC1015"
    plan.saveas(tmp_path / "old.dxf")
    assert rb"\U+0441" in (tmp_path / "old.dxf").read_bytes()
    assert Environment.load(tmp_path / "old.dxf").assumptions[0].startswith("walls: layer стены,")


def test_a_plan_with_a_line_to_nowhere_or_without_its_end_is_refused(tmp_path: Path) -> None:
    file = draw(tmp_path / "hall.dxf")
    content = file.read_bytes()
    file.write_bytes(content[: content.index(b"FURNITURE", content.index(b"ENTITIES"))])
    with pytest.raises(UnreadableMap, match="its end is missing: copy it again"):
        Environment.load(file)
    file.write_bytes(content.replace(b"12000.0", b"nan"))
    with pytest.raises(UnreadableMap, match="a LWPOLYLINE on layer A-WALL has an invalid coordinate"):
        Environment.load(file)


def test_walls_are_found_within_blocks(tmp_path: Path) -> None:
    """A whole plan can be a block of another drawing, turned and placed anywhere."""
    file = draw(tmp_path / "hall.dxf")
    plan = ezdxf.readfile(file)
    storey = plan.blocks.new("STOREY")
    building = plan.blocks.new("BUILDING")
    for entity in list(plan.modelspace()):
        plan.modelspace().move_to_layout(entity, storey)
    building.add_blockref("STOREY", (0, 0))
    building.add_blockref("BUILDING", (0, 0))  # damaged: it contains itself
    plan.modelspace().add_blockref("STOREY", (5000, 2000), dxfattribs={"rotation": 90, "layer": "XREF"})
    plan.saveas(file)
    assert Environment.load(file).area == pytest.approx(ROOMS.area, abs=0.3)
