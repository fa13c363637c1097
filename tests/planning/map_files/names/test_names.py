"""Each reader takes the names of rooms that its file has, and nothing else."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import shapely
import yaml
from PIL import Image

from planning.environment import Environment
from planning.environment.named_rooms import room_at
from planning.environment.original_plan import OriginalPlan
from planning.environment.room_outlines import RoomOutlines
from planning.map_files.names.lettering import name_in
from planning.map_files.pictures.underlay import open_underlay
from planning.map_files.text_file import UnreadableMap
from tests.named_floor import CORRIDOR, EAST, FLOOR, ODD_NAMES, WEST, named_floor


def names_at(environment: Environment) -> list[str]:
    """The names in a far corner of the western office, of the eastern one and of the corridor."""
    rooms = (room_at(environment.rooms, position) for position in ((5.5, 7.5), (6.7, 2.7), (11.5, 0.5)))
    return ["" if room is None else room.name for room in rooms]


@pytest.mark.parametrize("turn_deg", [0, 7])
def test_a_room_ends_at_its_door(turn_deg: float) -> None:
    floor, *rooms = (shapely.affinity.rotate(it, turn_deg, (0, 0)) for it in (FLOOR, WEST, EAST, CORRIDOR))
    outlines = RoomOutlines(floor)
    for room in rooms:
        found = shapely.Polygon(outlines.around(room.centroid.coords[0]))
        assert found.symmetric_difference(room).area < 0.45  # two doorways
    assert outlines.around((-1.0, -1.0)) is None


def test_a_circular_corridor_does_not_hold_the_room_within_it() -> None:
    walls = shapely.box(2, 2, 10, 10) - shapely.box(2.2, 2.2, 9.8, 9.8) - shapely.box(5, 1, 6, 3)
    corridor = shapely.Polygon(RoomOutlines(shapely.box(0, 0, 12, 12) - walls).around((1, 1)))
    assert corridor.is_valid
    assert corridor.area == pytest.approx(144 - 64, abs=0.3)


def test_rooms_and_plan_are_saved_with_the_map(tmp_path: Path) -> None:
    picture = Image.new("RGB", (3000, 2000), "white")
    picture.paste("red", (0, 0, 1500, 1000))
    picture.save(tmp_path / "scan.png")
    floor = named_floor(*ODD_NAMES).with_plan(OriginalPlan(tmp_path / "scan.png", (-1.0, -1.0, 14.0, 9.0)))
    floor.save(tmp_path / "floor.json")
    (tmp_path / "scan.png").unlink()
    read = Environment.load(tmp_path / "floor.json")
    assert names_at(read) == [ODD_NAMES[0], r"""$\x$ "it's" [2J חדר""", "long " * 9 + "lo…"]
    assert read.plan is not None
    assert read.plan.bounds == (-1.0, -1.0, 14.0, 9.0)
    np.testing.assert_allclose(np.asarray(open_underlay(read.plan))[400, [600, 1800]], [[255, 0, 0], [255] * 3], atol=5)
    read.plan.file.unlink()
    assert "floor.plan.webp is not beside the map" in Environment.load(tmp_path / "floor.json").assumptions[0]


def test_a_position_names_the_room_around_it(tmp_path: Path) -> None:
    rooms = [{"name": "Office", "at": [1, 7]}, {"name": "Garden", "at": [20, 20]}]
    (tmp_path / "a.json").write_text(json.dumps({"outer": FLOOR.exterior.coords[:], "rooms": rooms}))
    read = Environment.load(tmp_path / "a.json")
    assert names_at(read) == ["Office", "", ""]
    assert read.assumptions == ("left out: the room at (20, 20), which is not on the floor",)


@pytest.mark.parametrize(
    ("field", "fault"),
    [
        ({"rooms": [{"name": "a"}]}, "room 1 is not a room"),
        ({"rooms": [{"name": " ", "outline": [[0, 0], [1, 0], [1, 1]]}]}, "room 1: its name is empty"),
        ({"rooms": [{"name": "a", "outline": [[0, 0], [1, "x"], [1, 1]]}]}, "room 1: its outline is not a ring"),
        ({"plan": {"picture": "../a.png", "bounds": [0, 0, 1, 1]}}, "names no picture beside the map"),
        ({"plan": "a.png"}, '"plan" is not a plan'),
    ],
)
def test_a_faulty_room_or_plan_is_refused(tmp_path: Path, field: dict[str, Any], fault: str) -> None:
    (tmp_path / "a.json").write_text(json.dumps({"outer": FLOOR.exterior.coords[:], **field}))
    with pytest.raises(UnreadableMap, match=fault):
        Environment.load(tmp_path / "a.json")


def test_measures_and_signs_are_no_names() -> None:
    lines = [
        "24.5 m²",
        "F: 12,3 m2",
        "3600",
        "4.20",
        "4.0 x 3.5",
        "12'-6\"",
        "5' x 8'1",
        "h=2.50",
        "OKF +0.00",
        "1:100",
    ]
    lines += ["120 SF", "<- EXIT", "You are here", "UP", "to kitchen", "PROVIDE 20 MIN. DOOR"]
    assert [line for line in lines if name_in(line)] == []
    kept = ["Office 3", "Office 1.N", "B2.14", "101", "Lab 2M1", "会议室"]
    assert [name_in(line) for line in [*kept, "Kitchen (12.5 m²)"]] == [*kept, "Kitchen"]


def test_features_give_their_names_and_numbers(tmp_path: Path) -> None:
    tagged = [
        (shapely.box(0, 2, 6, 8), {"indoor": "room", "name": "Office", "ref": "1.02"}),
        (shapely.box(6, 2, 12, 8), {"indoor": "room", "name": {"en": "Library", "de": "Bibliothek"}}),
        (CORRIDOR, {"indoor": "corridor"}),
        (shapely.box(0, 0, 12, 8), {"indoor": "level", "name": "Ground floor"}),
        (shapely.box(3, 4, 4, 5), {"indoor": "column", "name": "C7"}),
        *((shapely.Point(x, 2), {"door": "yes", "name": "D1"}) for x in (1.5, 10.5)),
    ]
    features = [{"type": "Feature", "geometry": shape.__geo_interface__, "properties": tags} for shape, tags in tagged]
    (tmp_path / "a.geojson").write_text(json.dumps({"type": "FeatureCollection", "name": "A", "features": features}))
    read = Environment.load(tmp_path / "a.geojson")
    assert names_at(read) == ["Office 1.02", "Library", ""]
    assert read.assumptions[-1] == "2 rooms have names, such as 'Office 1.02', 'Library', from the file's features"


def test_a_waypoint_names_a_room_but_no_corridor(tmp_path: Path) -> None:
    vertices: list[list[Any]] = [[x, y, 0, ""] for x, y in FLOOR.buffer(0.05, join_style="mitre").exterior.coords[:-1]]
    walls = [[index, (index + 1) % len(vertices), {}] for index in range(len(vertices))]
    vertices += [[3, 5, 0, "L1_tea_room"], [4, 5, 0, "tinyRobot1_charger"], [9, 5, 0, "patrol_A"], [6, 1, 0, "bin"]]
    level = {"vertices": vertices, "walls": walls, "floors": [{"vertices": list(range(len(walls)))}]}
    file = tmp_path / "a.building.yaml"
    file.write_text(yaml.safe_dump({"coordinate_system": "cartesian_meters", "levels": {"L1": level}}))
    assert names_at(Environment.load(file)) == ["tea room", "", ""]


@pytest.mark.parametrize(
    ("layer", "names"), [("A-AREA-IDEN", ["Office 12", "Newton 7", ""]), ("A-NOTE", ["Office 12", "", ""])]
)
def test_text_of_a_cad_plan_names_the_room_around_it(tmp_path: Path, layer: str, names: list[str]) -> None:
    import ezdxf

    drawing = ezdxf.new(units=4)
    space = drawing.modelspace()
    space.add_lwpolyline(1000 * np.array(FLOOR.exterior.coords), dxfattribs={"layer": "A-WALL"})
    space.add_mtext("Office\\P12\\P34.8 m²", dxfattribs={"layer": layer, "insert": (3000, 5000), "char_height": 200})
    drawing.blocks.new("STAMP")
    stamp = space.add_blockref("STAMP", (9000, 5000), dxfattribs={"layer": layer})
    for row, (tag, text) in enumerate([("NAME", "Newton"), ("FINISH", "Carpet"), ("NUMBER", "7")]):
        stamp.add_attrib(tag, text, (9000, 5000 - 250 * row), dxfattribs={"height": 200})
    space.add_text("Hall door", dxfattribs={"layer": "A-DOOR-IDEN", "insert": (3000, 1000)})
    space.add_text("12000", dxfattribs={"layer": layer, "insert": (6000, 1000)})
    drawing.saveas(tmp_path / "a.dxf")
    assert names_at(Environment.load(tmp_path / "a.dxf")) == names


@pytest.mark.long
@pytest.mark.parametrize("turn_deg", [0, 90])
def test_the_text_layer_of_a_pdf_names_rooms(tmp_path: Path, turn_deg: int) -> None:
    import pypdfium2
    from matplotlib.figure import Figure

    from planning.map_files.names.naming import with_lettered_rooms
    from planning.map_files.names.pdf_labels import read_pdf_labels

    figure = Figure(figsize=(8, 12) if turn_deg else (12, 8))
    texts = [(3, 5, "Office 3"), (3, 4.7, "34.8 m2"), (9, 5, "Kitchen"), (8, 7, "FRIDGE"), (6, 1, "You are here")]
    for x, y, text in texts:
        at = (1 - y / 8, x / 12) if turn_deg else (x / 12, y / 8)
        figure.text(*at, text, ha="center", va="center", rotation=turn_deg)
    figure.savefig(tmp_path / "drawn.pdf")
    with pypdfium2.PdfDocument(tmp_path / "drawn.pdf") as document:
        document[0].set_rotation(turn_deg)
        document.save(tmp_path / "a.pdf")
    labels = read_pdf_labels(OriginalPlan(tmp_path / "a.pdf", (0.0, 0.0, 12.0, 8.0)))
    assert names_at(with_lettered_rooms(named_floor(), labels, are_names=False)) == ["Office 3", "Kitchen", ""]
