"""The editor shows a scenario's zones, and keeps them at their places while the floor is edited."""

from __future__ import annotations

import json
import tomllib

import pytest
import shapely

from launcher.describe.scenario_file.ground import read_with_map
from launcher.editor.messages import LayStorey, NameStorey, RemoveStorey, ShowStorey
from planning.world.zones import shape_of
from tests.launcher.editor.sessions import SAVE, Editor, name
from tests.zone_masks import write_mask

WEST = shapely.box(0, 4, 3, 6)
EAST = shapely.box(9, 4, 12, 6)

TEAM = """
base.position = [1.5, 1]
agent.start = [5.0, 1]
robots.count = 1
"""
STOREYS = """
storeys.ground.map = "0.json"
storeys.first.map = "1.json"
"""


def write_site(folder, floors, zones, names=("Lab", "Store")):
    """A hall of 12 m by 6 m, or two of them, with a named room in each northern corner."""
    folder.mkdir()
    rooms = [{"name": text, "outline": [*box.exterior.coords]} for text, box in zip(names, (WEST, EAST), strict=True)]
    for file in ("hall.json", "0.json", "1.json"):
        (folder / file).write_text(json.dumps({"outer": [[0, 0], [12, 0], [12, 6], [0, 6]], "rooms": rooms}))
    (folder / "hall.toml").write_text(floors + TEAM + zones)
    return folder


def open_hall(tmp_path, zones, **options):
    return Editor(write_site(tmp_path / "site", 'map = "hall.json"', zones, **options), "hall.json")


def open_building(tmp_path, zones):
    return Editor(write_site(tmp_path / "site", STOREYS, zones), "hall.toml").do(ShowStorey(number=1))


def read_zones(editor):
    return tomllib.loads(editor.content.decode()).get("zones")


def read_saved_area(file):
    """The area that the zones of a saved scenario cover in a mission."""
    return shapely.union_all([shape_of(zone) for zone in read_with_map(file)[0].laid_zones])


def test_zones_are_shown_and_saved_as_they_were(tmp_path):
    zones = '[[zones]]\nroom = "lab"  # wet floor\n[[zones]]\nbox = [6, 0, 8, 3]\nspeed_m_s = 0.5\n'
    editor = open_hall(tmp_path, zones).do(name("Depot", (10.0, 5.0)), SAVE)

    slow, lab = editor.shown.draft.scenario.zones
    assert (slow.label, slow.keeps_out, slow.middle) == ("zone 2: 0.5 m/s", False, (7.0, 1.5))
    assert lab.label == "Lab: no robots" and lab.shape.equals(WEST)
    assert (tmp_path / "site" / "hall.toml").read_text().endswith(zones)


@pytest.mark.parametrize(
    ("names", "new_name", "keys", "area"),
    [
        (("Lab", "Store"), "Clean room", [{"room"}], WEST),
        (("Lab", "Store"), "", [{"outline", "name"}], WEST),
        (("Lab", "Store"), "store", [{"outline", "name"}], WEST),
        (("Lab", "Lab"), "Clean room", [{"room"}, {"room"}], WEST | EAST),
    ],
)
def test_a_zone_stays_on_a_room_whose_name_changes(tmp_path, names, new_name, keys, area):
    editor = open_hall(tmp_path, '[[zones]]\nroom = "Lab"\nspeed_m_s = 0.5\n', names=names)
    editor.do(name(new_name, (1.0, 5.0))).reply("change").do(SAVE)

    assert [{*table} for table in read_zones(editor)] == [{"speed_m_s", *shape_keys} for shape_keys in keys]
    assert read_saved_area(tmp_path / "site" / "hall.toml").equals(area)


def test_a_zone_that_has_lost_its_room_is_not_saved_unasked(tmp_path):
    editor = open_hall(tmp_path, '[[zones]]\nroom = "Lab"\n').do(name("Clean room", (1.0, 5.0))).reply("keep")
    assert "zones[0].room is 'Lab', and the map has no such room" in editor.question()


UPSTAIRS = """
[[zones]]
box = [6, 0, 8, 3]
[[zones]]
box = [6, 0, 8, 3]
storey = "first"
[[zones]]
box = [2, 0, 4, 1, "first"]
[[zones]]
outline = [[9, 0, "first"], [11, 0, "first"], [9, 2, "first"]]
[[zones]]
room = "Lab"
storey = "first"
"""


def test_zones_follow_their_storeys_name_and_go_with_it(tmp_path):
    editor = open_building(tmp_path, UPSTAIRS).do(NameStorey(name="loft", elevation_m=3.0))
    assert UPSTAIRS.replace("first", "loft") in editor.content.decode()
    assert len(editor.shown.draft.scenario.zones) == 4

    editor.do(RemoveStorey())
    assert 'room = "Lab"' in editor.work.lines_question.old
    assert read_zones(editor.reply("change")) == [{"box": [6, 0, 8, 3]}]


def test_zones_keep_their_places_on_a_storey_that_is_shifted_and_turned(tmp_path):
    def show_on_plan():
        draft = editor.shown.draft
        pose = draft.building.storeys[1].pose
        return shapely.MultiPolygon([shapely.Polygon(map(pose.to_plan, zone.outline)) for zone in draft.scenario.zones])

    editor = open_building(tmp_path, UPSTAIRS)
    before = show_on_plan()
    editor.do(LayStorey(how="shift", own=(0.0, 0.0), to=(1.0, 0.5))).reply("change")
    assert read_zones(editor)[:2] == [{"box": [6, 0, 8, 3]}, {"box": [7, 0.5, 9, 3.5], "storey": "first"}]

    editor.do(LayStorey(how="turn", own=(10.0, 0.0), to=(8.0, 6.0))).reply("change")
    assert before.area == pytest.approx(16.0) and before.symmetric_difference(show_on_plan()).area < 0.02


def test_a_mask_is_found_from_another_folder(tmp_path):
    site = write_site(tmp_path / "site", STOREYS, '[[zones]]\nmask = "mask.yaml"\n')
    write_mask(site, (12, 6), EAST.bounds)
    (tmp_path / "copy").mkdir()

    editor = Editor(tmp_path / "copy", "../site/hall.toml")
    assert "would be replaced" in editor.question()
    editor.replace()
    assert read_saved_area(tmp_path / "copy" / "hall.toml").equals(read_saved_area(site / "hall.toml"))
