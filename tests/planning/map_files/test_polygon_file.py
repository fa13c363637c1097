"""Map files: what is read, what is refused, and with which sentence."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.environment.polygon_validation import InvalidEnvironment
from planning.map_files.polygon_file import UnreadableMap
from tests.planning.map_files.polygon_files import PILLAR, SQUARE, closed, polygon, write
from tests.planning.polygons import environment_of, shared_maps

DEEP = "DEEP"
SMALL = [[20, 0], [23, 0], [23, 3], [20, 3]]


@pytest.mark.parametrize("seed", range(4))
def test_saved_map_loads_to_the_same_floats(tmp_path: Path, seed: int) -> None:
    drawn = environment_of(seed)
    environment = Environment(drawn.outer, drawn.holes, 'Ü "quoted"', source="drawn by hand, CC0")
    environment.save(tmp_path / "map.json")
    again = Environment.load(tmp_path / "map.json")
    assert np.array_equal(again.vertices, environment.vertices)
    assert np.array_equal(again.ring_starts, environment.ring_starts)
    assert (again.name, again.source) == (environment.name, environment.source)
    assert [path.name for path in tmp_path.iterdir()] == ["map.json"]


def test_failed_save_leaves_the_old_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = write(tmp_path, "the old map")

    def fail(*_: object) -> None:
        raise OSError("disk full")

    monkeypatch.setattr(Path, "replace", fail)
    with pytest.raises(OSError, match="disk full"):
        Environment(SQUARE).save(path)
    assert path.read_text() == "the old map"
    assert [file.name for file in tmp_path.iterdir()] == ["map.json"]


def test_project_map_without_the_optional_fields(tmp_path: Path) -> None:
    environment = Environment.load(write(tmp_path, {"outer": SQUARE}, "hall.json"))
    assert (environment.name, environment.area, environment.holes) == ("hall", 100.0, ())


@pytest.mark.parametrize(
    ("content", "area", "name"),
    [
        (polygon(SQUARE, PILLAR), 96.0, "map"),
        ({"type": "MultiPolygon", "coordinates": [[closed(SMALL)], [closed(SQUARE), closed(PILLAR)]]}, 96.0, "map"),
        ({"type": "Feature", "properties": {"name": "hall"}, "geometry": polygon(SQUARE)}, 100.0, "hall"),
        ({"type": "Feature", "properties": None, "geometry": polygon(SQUARE)}, 100.0, "map"),
        (
            {
                "type": "FeatureCollection",
                "name": "floor",
                "features": [
                    {"type": "Feature", "properties": {}, "geometry": {"type": "Point", "coordinates": [1, 2]}},
                    {"type": "Feature", "properties": {}, "geometry": None},
                    {"type": "Feature", "properties": {}, "geometry": polygon(SMALL)},
                    {"type": "Feature", "properties": {"name": "hall"}, "geometry": polygon(SQUARE)},
                ],
            },
            100.0,
            "hall",
        ),
        ({"type": "GeometryCollection", "geometries": [polygon(SMALL)]}, 9.0, "map"),
        (
            {"type": "Polygon", "coordinates": [[[x, y, 2.5] for x, y in closed(SQUARE)]]},
            100.0,
            "map",
        ),
        (
            {**polygon(SQUARE), "crs": {"type": "name", "properties": {"name": "urn:ogc:def:crs:EPSG::25832"}}},
            100.0,
            "map",
        ),
    ],
)
def test_geojson_forms(tmp_path: Path, content: dict[str, Any], area: float, name: str) -> None:
    for suffix in ("geojson", "json"):
        environment = Environment.load(write(tmp_path, content, f"map.{suffix}"))
        assert environment.area == pytest.approx(area)
        assert environment.name == name


@pytest.mark.parametrize(
    ("point", "area"), [((21, 1), 9.0), ((20, 0), 9.0), ((1, 1), 96.0), ((5, 5), 96.0), ((-50, 0), 96.0), (None, 96.0)]
)
def test_component_that_holds_a_point_else_the_largest(
    tmp_path: Path, point: tuple[float, float] | None, area: float
) -> None:
    content = {"type": "MultiPolygon", "coordinates": [[closed(SMALL)], [closed(SQUARE), closed(PILLAR)]]}
    assert Environment.load(write(tmp_path, content), containing=point).area == pytest.approx(area)


@pytest.mark.parametrize(
    ("content", "sentence"),
    [
        ("", r"the file is empty"),
        ("hall", r"bad JSON at line 1, column 1"),
        ('{"outer": [\n[0, 0],\n[1, 0]\n[1, 1]]}', r"bad JSON at line 4, column 1 .*correct it there"),
        ("[" * 100_000, r"nested too deeply"),
        ('{"outer": [[' + "9" * 5000 + ", 0], [1, 0], [1, 1]]}", r"a number of thousands of digits"),
        ([SQUARE], r"holds no JSON object"),
        ({"name": "hall"}, r'the field "outer" is missing: add it as a list of \[x, y\] in metres'),
        ({"outer": SQUARE, "hole": [PILLAR]}, r'unknown field "hole"'),
        ({"outer": SQUARE, "units": "feet"}, r"its units are 'feet': convert it to metres"),
        ({"outer": SQUARE, "units": ["metres"]}, r"its units are \['metres'\]: convert it to metres"),
        ({"outer": SQUARE, "holes": {"a": PILLAR}}, r'"holes" is not a list of rings'),
        ({"outer": SQUARE, "name": 7}, r'"name" and "source" must be strings'),
        ({"type": "LineString", "coordinates": SQUARE}, r"holds no Polygon or MultiPolygon"),
        ({"type": "Polygon", "coordinates": []}, r"holds no Polygon or MultiPolygon"),
        (
            {**polygon(SQUARE), "crs": {"type": "name", "properties": {"name": "urn:ogc:def:crs:OGC:1.3:CRS84"}}},
            r"CRS84\) is geographic, and 10 degrees are too large for a building: "
            "if its coordinates are metres, remove the system",
        ),
        (
            {**polygon(SQUARE), "crs": {"type": "name", "properties": {"name": "urn:ogc:def:crs:EPSG::4326"}}},
            r"EPSG::4326\) is geographic",
        ),
        (
            {**polygon(SQUARE), "crs": {"type": "name", "properties": {"name": "EPSG:4326"}}},
            r"\(EPSG:4326\) is geographic",
        ),
    ],
)
def test_unreadable_file_says_what_to_do(tmp_path: Path, content: object, sentence: str) -> None:
    path = write(tmp_path, content)
    with pytest.raises(UnreadableMap, match=sentence) as refusal:
        Environment.load(path)
    assert str(refusal.value).startswith(f"{path}: ")
    assert "\n" not in str(refusal.value)


@pytest.mark.parametrize(
    ("content", "sentence"),
    [
        ({"outer": [[0, 0], [10, 10], [10, 0], [0, 10]]}, r"the outer ring crosses itself"),
        (polygon([[0, 0], [10, 10], [10, 0], [0, 10]]), r"the outer ring crosses itself"),
        (
            {"type": "MultiPolygon", "coordinates": [[closed(SMALL)], [[[0, 0], [1, "x"], [1, 1]]]]},
            r"the outer ring is not a list of points",
        ),
        ('{"outer": [[0, 0], [NaN, 0], [1, 1]]}', r"not a finite number at its point 2"),
        ('{"outer": [[0, 0], [true, 0], [1, 1]]}', r"not a finite number at its point 2"),
        ('{"outer": [[0, 0], [1, null], [1, 1]]}', r"not a finite number at its point 2"),
        ({"outer": [[0, 0], [10**400, 0], [1, 1]]}, r"a coordinate beyond 1000000000 m: give metres in a local frame"),
        ({"outer": SQUARE, "holes": [[[4, 4], [4, 5], [-2e9, 5]]]}, r"hole 1 .* beyond 1000000000 m at its point 3"),
        ({"outer": [[1e300, 0], [1e300, 1], [0, -1e308]]}, r"a coordinate beyond 1000000000 m at its point 1"),
    ],
)
def test_invalid_rings_name_the_file(tmp_path: Path, content: object, sentence: str) -> None:
    path = write(tmp_path, content)
    with pytest.raises(InvalidEnvironment, match=sentence) as refusal:
        Environment.load(path)
    assert str(refusal.value).startswith(f"{path}: ")
    assert len(str(refusal.value)) < len(str(path)) + 150


@pytest.mark.parametrize("name", ["map.txt", "map", "map.pgm"])
def test_what_is_no_map_by_name_and_content_is_told_the_formats(tmp_path: Path, name: str) -> None:
    with pytest.raises(UnreadableMap, match=r"this is not a map: name a .json, .geojson or .wkt file .*\.yaml"):
        Environment.load(write(tmp_path, "x;y\n0;0", name))
    assert Environment.load(write(tmp_path, {"outer": SQUARE}, name)).area == 100.0


@pytest.mark.parametrize("depth", [50, 400, 700, 900, 4000])
@pytest.mark.parametrize(
    ("before", "after"),
    [
        ('{"outer": ' + DEEP + "}", ""),
        ('{"outer": [[0, 0], [1, 0], [1, 1]], "units": ' + DEEP + "}", ""),
        ('{"type": "Polygon", "coordinates": [], "crs": ' + DEEP + "}", ""),
        ('{"type": "GeometryCollection", "geometries": [', "]}"),
        ('{"type": "Feature", "properties": null, "geometry": ', "}"),
    ],
)
def test_deep_nesting_is_refused_in_a_sentence(tmp_path: Path, before: str, after: str, depth: int) -> None:
    text = before * depth + "{}" + after * depth if after else before.replace(DEEP, "[" * depth + "]" * depth)
    path = write(tmp_path, text)
    with pytest.raises((UnreadableMap, InvalidEnvironment)) as refusal:
        Environment.load(path)
    assert str(refusal.value).startswith(f"{path}: ")
    assert len(str(refusal.value)) < len(str(path)) + 150


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"AC1032\0\0\0", "a drawing in DWG: save it as DXF"),
        (b"\x89PNG\r\n\x1a\n", r"an image: name the .yaml file of its grid"),
        (b"P5\n4 4\n255\n", "an image"),
        (b"%PDF-1.7\n", "a PDF"),
        (b"#ROSBAG V2.0\n", "a ROS 1 bag: play it, .* `rosrun map_server map_saver -f floor`"),
        (b"\x89MCAP0\r\n", "a recording in MCAP, .* map_saver_cli -f floor`"),
        (b"rosbag2_bagfile_information:\n  version: 5\n", "a ROS 2 bag"),
        (b"ISO-10303-21;\nHEADER;\nFILE_SCHEMA(('IFC4'));", "a building model in IFC: .* ends in .ifc"),
        (b"PK\x03\x04\x14\0", "a zip archive without the unit.geojson of IMDF: unpack it"),
        (b"\x1f\x8b\x08", "a packed file"),
        (b"  0\r\nSECTION\r\n  2\r\n", "a DXF plan: let its name end in .dxf"),
    ],
)
def test_files_of_other_kinds_are_called_by_their_kind(tmp_path: Path, content: bytes, words: str) -> None:
    for name in ("plan", "plan.json", "plan.yaml"):
        (tmp_path / name).write_bytes(content)
        with pytest.raises(UnreadableMap, match=f"{name}: this is {words}"):
            Environment.load(tmp_path / name)


def test_fields_in_any_letter_case_and_numbers_in_quotes_are_read(tmp_path: Path) -> None:
    typed = {"Name": "hall", "UNITS": "Metres", "Outer": [["0", "0"], ["12", 0], ["12.0", "8"], [0, "8"]]}
    environment = Environment.load(write(tmp_path, typed))
    assert (environment.name, environment.area) == ("hall", 96.0)


def test_absent_folder_binary_and_forbidden_files(tmp_path: Path) -> None:
    with pytest.raises(UnreadableMap, match=r"nowhere.json: no such map file: check the path"):
        Environment.load(tmp_path / "nowhere.json")
    with pytest.raises(UnreadableMap, match="this is a folder"):
        Environment.load(tmp_path)
    (tmp_path / "noise.json").write_bytes(b"\x01\x02\xff\xfe\x00")
    with pytest.raises(UnreadableMap, match="this is not text"):
        Environment.load(tmp_path / "noise.json")
    if os.geteuid() != 0:
        locked = write(tmp_path, {"outer": SQUARE}, "locked.json")
        locked.chmod(0)
        with pytest.raises(UnreadableMap, match="cannot be read"):
            Environment.load(locked)


def test_shared_thesis_maps_load() -> None:
    for path in shared_maps("thesis"):
        environment = Environment.load(path)
        assert environment.name == path.stem
        assert environment.area == pytest.approx(environment.polygon.area)


WKT_SQUARE = "((0 0, 10 0, 10 10, 0 10, 0 0), (4 4, 6 4, 6 6, 4 6, 4 4))"
WKT_SMALL = "((20 0, 23 0, 23 3, 20 3, 20 0))"


@pytest.mark.parametrize(
    ("text", "area"),
    [
        (f"POLYGON {WKT_SQUARE}", 96.0),
        (f"polygon{WKT_SQUARE}\n", 96.0),
        ("Polygon Z ((0 0 7, 1e1 0 7, 10. +10 7, .0 10 7))", 100.0),
        ("POLYGONZM((0 0 7 1, 10 0 7 1, 10 10 7 1, 0 10 7 1, 0 0 7 1))", 100.0),
        ("POLYGON M ((0 0 7,10 0 7,10 10 7,0 10 7,0 0 7))", 100.0),
        (f"SRID=25832;POLYGON {WKT_SMALL}", 9.0),
        (f"MULTIPOLYGON ({WKT_SMALL},\n  {WKT_SQUARE})", 96.0),
        (f"MULTIPOLYGON (EMPTY, {WKT_SMALL})", 9.0),
        (
            f"GEOMETRYCOLLECTION (POINT (1 2), MULTIPOINT ((1 2), (3 4)), LINESTRING EMPTY, POLYGON EMPTY, "
            f"GEOMETRYCOLLECTION (POLYGON {WKT_SMALL}))",
            9.0,
        ),
        (f"POLYGON {WKT_SMALL}\nPOLYGON {WKT_SQUARE}\n", 96.0),
        (f"POINT EMPTY SRID=25832;POLYGON {WKT_SMALL}, srid = 25832; POLYGON {WKT_SQUARE}", 96.0),
        (f"POLYGON {WKT_SMALL};\nLINESTRING (0 0, 1 1);\n", 9.0),
    ],
)
def test_wkt_forms(tmp_path: Path, text: str, area: float) -> None:
    for name in ("hall.wkt", "hall.txt"):
        environment = Environment.load(write(tmp_path, text, name))
        assert environment.name == "hall"
        assert environment.area == pytest.approx(area)


@pytest.mark.parametrize("seed", range(4))
def test_wkt_as_another_library_writes_it_reads_back(tmp_path: Path, seed: int) -> None:
    drawn = environment_of(seed)
    far = shapely.box(100.0, 0.0, 101.0, 1.0)
    for geometry in (drawn.polygon, shapely.MultiPolygon([far, drawn.polygon]), shapely.force_3d(drawn.polygon, 2.0)):
        path = write(tmp_path, shapely.to_wkt(geometry, rounding_precision=-1), "map.wkt")
        environment = Environment.load(path, containing=drawn.vertices[0])
        again = shapely.normalize(environment.polygon)
        once = shapely.normalize(drawn.polygon)
        assert shapely.equals_exact(again, once, tolerance=1e-14)  # it writes 16 digits


def test_wkt_component_that_holds_a_point(tmp_path: Path) -> None:
    path = write(tmp_path, f"MULTIPOLYGON ({WKT_SQUARE}, {WKT_SMALL})", "map.wkt")
    assert Environment.load(path, containing=(21, 1)).area == pytest.approx(9.0)
    assert Environment.load(path, containing=(1, 1)).area == pytest.approx(96.0)


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("", r"the file is empty"),
        ("LINESTRING (0 0, 1 1)", r"holds no Polygon or MultiPolygon"),
        ("POLYGON EMPTY", r"holds no Polygon or MultiPolygon"),
        ("hello", r"bad WKT in the geometry that begins at line 1 \(.*HELLO.*\): write it as in POLYGON"),
        ("POLYGON", r"bad WKT .* line 1"),
        (f"POLYGON {WKT_SMALL}\n\nPOLYGON ((0 0, 1 0,\n 1 x))", r"bad WKT .* line 3 .*'x'"),
        ("POLYGON ((0 0, 1 0, 1 1, 0 0)", r"bad WKT .* line 1"),
        ("POLYGON ((0 0, 1 0, 1 1))\n)", r"bad WKT .* line 2"),
        ("POLYGON ((0 0, 1 0 0 0 0, 1 1))", r"bad WKT"),
        ("POLYGON ((0 0, 1 0, #))", r"bad WKT .*'#'"),
        ("POINT (0 0", r"bad WKT"),
        ("CURVEPOLYGON ((0 0, 1 0, 1 1))", r"bad WKT"),
        (f"GEOMETRYCOLLECTION (POLYGON {WKT_SQUARE}, CURVEPOLYGON {WKT_SMALL})", r"bad WKT"),
        ("SRID=;POLYGON EMPTY", r"bad WKT"),
        (f"POLYGON {WKT_SMALL} SRID=25832;", r"bad WKT"),
        ("SRID=4326;POLYGON ((0 0, 1 0, 1 1))", r"\(SRID 4326\) is geographic"),
        ("GEOMETRYCOLLECTION (" * 5000, r"nested too deeply"),
    ],
)
def test_unreadable_wkt_says_what_to_do(tmp_path: Path, text: str, sentence: str) -> None:
    path = write(tmp_path, text, "map.wkt")
    with pytest.raises(UnreadableMap, match=sentence) as refusal:
        Environment.load(path)
    assert str(refusal.value).startswith(f"{path}: ")
    assert "\n" not in str(refusal.value)


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("POLYGON ((0 0, 1 0))", r"the outer ring encloses no area"),
        ("POLYGON ((0 0, 1 nan, 1 1))", r"not a finite number at its point 2"),
        ("POLYGON ((0 0, 1e999 0, 1 1))", r"not a finite number at its point 2"),
        ("POLYGON ((0 0, 10 10, 10 0, 0 10))", r"the outer ring crosses itself"),
    ],
)
def test_invalid_wkt_rings_name_the_file(tmp_path: Path, text: str, sentence: str) -> None:
    path = write(tmp_path, text, "map.wkt")
    with pytest.raises(InvalidEnvironment, match=sentence) as refusal:
        Environment.load(path)
    assert str(refusal.value).startswith(f"{path}: ")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-32"])
def test_encodings_that_files_tell_are_the_same_map(tmp_path: Path, encoding: str) -> None:
    file = tmp_path / "map.json"
    file.write_bytes(json.dumps({"name": "Büro 東", "outer": SQUARE}, ensure_ascii=False).encode(encoding))
    environment = Environment.load(file)
    assert (environment.name, environment.area, environment.assumptions) == ("Büro 東", 100.0, ())


def test_an_old_code_page_is_read_and_said(tmp_path: Path) -> None:
    file = tmp_path / "map.json"
    file.write_bytes(json.dumps({"name": "Büro", "outer": SQUARE}, ensure_ascii=False).encode("cp1252"))
    environment = Environment.load(file)
    assert (environment.name, environment.area) == ("Büro", 100.0)
    assert environment.assumptions[0].startswith("text in an old code page")
    file.write_bytes(json.dumps({"name": "表", "outer": SQUARE}, ensure_ascii=False).encode("cp932"))
    with pytest.raises(UnreadableMap, match="save the file as UTF-8"):
        Environment.load(file)


def test_parts_without_coordinates_are_nothing(tmp_path: Path) -> None:
    parts = {"type": "MultiPolygon", "coordinates": [[], [closed(SQUARE), []], [[]]]}
    assert Environment.load(write(tmp_path, parts)).area == 100.0


@pytest.mark.parametrize(
    ("name", "words"), [("a.bag", "ROS 1 bag"), ("a.db3", "ROS 2 bag"), ("a.MCAP", "MCAP"), ("a.ifczip", "IFC")]
)
def test_a_recording_or_a_model_is_called_by_its_kind_however_large(tmp_path: Path, name: str, words: str) -> None:
    with (tmp_path / name).open("wb") as file:
        file.truncate(300_000_000)
    with pytest.raises(UnreadableMap, match=f"{name}: this is .*{words}"):
        Environment.load(tmp_path / name)
