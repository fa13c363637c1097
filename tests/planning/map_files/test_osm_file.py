"""OpenStreetMap's XML and Overpass's JSON, held against areas that are worked out by hand."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap

POINTS = {
    1: (0, 0), 2: (20, 0), 3: (20, 10), 4: (0, 10), 5: (8, 4), 6: (10, 4), 7: (10, 6), 8: (8, 6),
    9: (25, 0), 10: (25, 10), 11: (20, 5),
}  # fmt: skip
WAYS = {20: [1, 2, 3], 21: [3, 4, 1], 22: [5, 6, 7, 8, 5], 23: [2, 9, 10, 3, 11, 2]}
TAGS = {11: {"door": "yes"}, 23: {"indoor": "room", "level": "0", "name": "Küche"}}
HALL = {"type": "multipolygon", "indoor": "corridor", "level": "0"}
AREA_M2 = (200 - 4 - 0.05 * 10) + 4.9 * 9.9 + 0.09
"""A hall of two ways with a hole, a room within walls of 0.1 m, and the door between them."""


def place(node: int) -> dict[str, float]:
    return {"lon": 10.0 + POINTS[node][0] / 111_319.5, "lat": POINTS[node][1] / 110_574.3}


def write_xml(folder: Path, more: str = "") -> Path:
    def tags(pairs: dict[str, str]) -> str:
        return "".join(f"<tag k='{key}' v='{value}'/>" for key, value in pairs.items())

    lines = ["<?xml version='1.0' encoding='UTF-8'?>", "<osm version='0.6'>", more]
    node = "<node id='{}' lon='{lon}' lat='{lat}'>{}</node>"
    lines += [node.format(id_, tags(TAGS.get(id_, {})), **place(id_)) for id_ in POINTS]
    for id_, nodes in WAYS.items():
        lines += [f"<way id='{id_}'>", *(f"<nd ref='{it}'/>" for it in nodes), tags(TAGS.get(id_, {})), "</way>"]
    lines += ["<relation id='1'>", *(f"<member type='way' ref='{it}'/>" for it in (20, 21, 22)), tags(HALL)]
    (file := folder / "house.osm").write_text("\n".join([*lines, "</relation></osm>"]))
    return file


def test_xml_gives_rooms_multipolygons_and_doors(tmp_path: Path) -> None:
    floor = Environment.load(write_xml(tmp_path))
    assert (floor.area, [room.name for room in floor.rooms]) == (pytest.approx(AREA_M2, abs=0.1), ["Küche"])


def test_an_answer_of_overpass_with_its_geometry_is_the_same_floor(tmp_path: Path) -> None:
    ways = {id_: {"type": "way", "geometry": [*map(place, nodes)]} for id_, nodes in WAYS.items()}
    elements = [
        {"type": "node", "id": 11, "tags": TAGS[11], **place(11)},
        {"id": 23, "tags": TAGS[23], **ways[23]},
        {"type": "relation", "id": 1, "tags": HALL, "members": [{"ref": it, **ways[it]} for it in (20, 21, 22)]},
    ]
    (file := tmp_path / "export.json").write_text(json.dumps({"version": 0.6, "elements": elements}))
    assert Environment.load(file).area == pytest.approx(AREA_M2, abs=0.1)


def test_a_deleted_wall_is_gone_and_one_without_its_nodes_is_named(tmp_path: Path) -> None:
    wall = "<way id='{}' {}><nd ref='1'/><nd ref='{}'/><tag k='indoor' v='wall'/></way>"
    floor = Environment.load(write_xml(tmp_path, wall.format(30, "action='delete'", 3) + wall.format(31, "", 99)))
    assert floor.area == pytest.approx(AREA_M2, abs=0.1)
    assert "left out: 1 of its ways and areas, as the file lacks some of their nodes" in floor.assumptions


@pytest.mark.parametrize(
    ("more", "words"), [("<way>", "XML is damaged .*line"), ("<node id='7' lon='east' lat='1'/>", "lon and lat")]
)
def test_a_damaged_file_gets_a_remedy(tmp_path: Path, more: str, words: str) -> None:
    with pytest.raises(UnreadableMap, match=f"house.osm: .*{words}.*: export it"):
        Environment.load(write_xml(tmp_path, more))


def test_a_binary_file_gets_the_command_that_converts_it(tmp_path: Path) -> None:
    (file := tmp_path / "town.osm.pbf").write_bytes(b"\0\0\0\r\n\tOSMHeader")
    with pytest.raises(UnreadableMap, match="osmium cat"):
        Environment.load(file)
