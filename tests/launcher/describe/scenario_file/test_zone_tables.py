"""A scenario's ``[[zones]]``: the polygons that they become, the refusals, and what ``check`` says of them."""

import re

import numpy as np
import pytest
import shapely
from PIL import Image

from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.describe.scenario_file.zone_checks import describe_zones
from planning.world.zones import shape_of

OFFICE = """
map = "office"
base.position = [11.0, 14.6]
agent.start = [14.0, 14.6]
"""
TWO_ROBOTS = "robots.count = 2"


def write(folder, *zones, more=TWO_ROBOTS, head=OFFICE):
    file = folder / "zones.toml"
    file.write_text("\n".join([head, more, *(f"[[zones]]\n{zone}" for zone in zones)]))
    return file


def checked(file):
    return prepare(file, lambda _: None, only_checks=True)


def shape_in(file):
    return shapely.union_all([*map(shape_of, read_with_map(file)[0].laid_zones)])


def test_rooms_boxes_and_outlines_become_named_polygons(tmp_path):
    tables = (
        'room = "library"',
        "box = [4, 9, 2, 8]\nspeed_m_s = 0.5",
        'outline = [[1, 1], [3, 1], [1, 2]]\nname = "Wet"',
    )
    zones = read_with_map(write(tmp_path, *tables))[0].laid_zones

    assert [(zone.name, zone.speed_m_s) for zone in zones] == [("Library", None), ("zone 2", 0.5), ("Wet", None)]
    assert shape_of(zones[0]).equals(shapely.box(11.0, 15.7, 20.5, 22.0))
    assert shape_of(zones[1]).equals(shapely.box(2, 8, 4, 9)) and shape_of(zones[2]).area == 1.0


@pytest.mark.parametrize(
    ("zone", "words"),
    [
        ("speed_m_s = 0.5", r"zones\[0\] needs one shape"),
        ('room = "Lobby"\nbox = [0, 0, 1, 1]', r"zones\[0\] needs one shape"),
        ('room = "Libary"', "has no such room; did you mean 'Library'"),
        ('rom = "Library"', r"unknown key 'rom' in \[zones\[0\]\]; did you mean 'room'"),
        ("box = [1, 1, 2]", r"zones\[0\].box is not four numbers"),
        ("box = [1, 1, 1e9, 2]", r"zones\[0\].box is far off any map"),
        ("box = [100, 100, 120, 120]", r"zones\[0\] lies off the map"),
        ("outline = [[1, 1], [3, 3], [3, 1], [1, 3]]", "crosses or touches itself"),
        ('room = "Lobby"\nspeed_m_s = 0', r"zones\[0\].speed_m_s .* 0.1"),
        ('room = "Lobby"\nstorey = "first"', "the map is one floor"),
        ('mask = "none.yaml"', "there is no .yaml file"),
        ('mask = "none.yaml"\nspeed_m_s = 1', "has a mask, which keeps robots out, and speed_m_s"),
    ],
)
def test_a_wrong_table_is_refused_in_one_sentence(tmp_path, zone, words):
    with pytest.raises(ScenarioFault, match=f"zones.toml: .*{words}"):
        read_with_map(write(tmp_path, zone))


@pytest.mark.parametrize(
    ("more", "zone", "words"),
    [
        (TWO_ROBOTS, 'room = "North corridor"', r"base.position \[11, 14.6\] is in the keep-out zone 'North corridor'"),
        ("robots.starts = [[15, 18]]", 'room = "Library"', r"starts\[0\] \[15, 18\] is in the keep-out zone 'Library'"),
        ("robots.starts = [[16, 15.6]]", 'room = "Library"', "is nearer to the keep-out zone 'Library' than"),
        ("robots.starts = [[3, 19]]", "box = [5, 15.5, 6.4, 16]", "is cut off from base.position"),
        (f'{TWO_ROBOTS}\nplanning.motion = "stages"', 'room = "Library"', r"the scenario has \[\[zones\]\]"),
    ],
)
def test_a_start_in_a_zone_or_behind_one_is_refused(tmp_path, more, zone, words):
    with pytest.raises(ScenarioFault, match=words):
        checked(write(tmp_path, zone, more=more))


def test_chosen_starts_keep_to_the_side_of_the_base_station(tmp_path):
    ready = checked(write(tmp_path, "box = [10.0, 13, 10.3, 16]", more="robots.count = 6"))
    assert min(robot.start[0] for robot in ready.mission.robots) >= 10.3 + ready.mission.clear_radius_m


def test_a_goal_that_a_zone_hides_gets_a_warning_and_no_refusal(tmp_path):
    more = f'{TWO_ROBOTS}\nagent.behaviour = "script"\nagent.goals = [[15.5, 18.5], [0.5, 16.2]]'
    warnings = checked(write(tmp_path, 'room = "Library"', 'room = "Office 4"', more=more)).warnings
    (warning,) = (text for text in warnings if "keep-out" in text)
    assert "no link to agent.goals[1] [0.5, 16.2]: contact is likely to break" in warning


@pytest.mark.parametrize(
    ("box", "words"),
    [
        ("[5.5, 15.5, 6.4, 16]", "from another 3[6-9].* m²: Office 4.$"),
        ("[19, 13, 20, 16]", "from no other floor"),
    ],
    ids=["a door is left too narrow", "a ring corridor leads round"],
)
def test_check_says_what_the_zones_cut_off(tmp_path, box, words):
    lines = describe_zones(
        checked(write(tmp_path, f"box = {box}", 'room = "Kitchen"\nspeed_m_s = 0.4')).casting.roadmap
    )
    assert lines[0].startswith("Robots keep out of 'zone 1'")
    assert lines[1].startswith("Robots drive at most 0.4 m/s in 'Kitchen'")
    assert re.search(words, lines[2]), lines


@pytest.mark.parametrize(("keys", "black", "grey"), [("", 0, 128), ("mode: scale", 0, 128), ("mode: raw", 100, 50)])
def test_a_mask_gives_its_painted_cells_and_not_the_maps_walls(tmp_path, keys, black, grey):
    """The mask is painted on a copy of the map. A grey area is only costly to Nav2."""
    columns, rows = np.meshgrid(np.arange(400), np.arange(240))
    centres = np.stack([-2.0 + 0.1 * (columns + 0.5), 23.0 - 0.1 * (rows + 0.5)], axis=-1)
    floor = read_with_map(write(tmp_path))[1].environment.polygon
    ring = shapely.Point(4.0, 3.0).buffer(2.0).difference(shapely.Point(4.0, 3.0).buffer(1.0))
    is_painted = shapely.contains_xy(ring, centres[..., 0], centres[..., 1])

    image = np.full(rows.shape, 0 if black else 255, np.uint8)
    image[shapely.contains_xy(shapely.box(26, 2, 34, 5), centres[..., 0], centres[..., 1])] = grey
    image[is_painted | ~shapely.contains_xy(floor, centres[..., 0], centres[..., 1])] = black
    image[50, 50] = black  # a speck
    Image.fromarray(image).save(tmp_path / "mask.pgm")
    (tmp_path / "mask.yaml").write_text(f"image: mask.pgm\nresolution: 0.1\norigin: [-2, -1, 0]\n{keys}")

    shape = shape_in(write(tmp_path, 'mask = "mask.yaml"'))
    assert shape.covers(
        shapely.union_all(shapely.box(*(centres[is_painted] - 0.049).T, *(centres[is_painted] + 0.049).T))
    )
    assert ring.buffer(0.25).covers(shape.intersection(floor))
    assert shapely.contains_xy(shape, 22.0, 11.0), "the core of the building may be a room that the map lacks"


def test_a_zone_behind_the_walls_gets_a_warning_and_a_team_without_robots_ignores_zones(tmp_path):
    warnings = checked(write(tmp_path, "box = [20, 9, 25, 13]")).warnings
    assert any("the zone 'zone 1' covers no floor" in text for text in warnings)
    assert not describe_zones(checked(write(tmp_path, 'room = "North corridor"', more="")).casting.roadmap)


def storeys_with(folder, *zones):
    packaged = find_scenario("storeys")
    head = packaged.read_text().replace('"townhouse/', f'"{packaged.parent}/townhouse/')
    return write(folder, *zones, more="", head=head)


@pytest.mark.parametrize(
    "zone",
    [
        'box = [10, 1, 12, 3]\nstorey = "first"',
        'box = [10, 1, 12, 3, "first"]',
        'outline = [[10, 1, "first"], [12, 1, "first"], [12, 3, "first"], [10, 3, "first"]]',
    ],
)
def test_a_zone_lies_on_its_storey_alone(tmp_path, zone):
    file = storeys_with(tmp_path, zone)
    shape = shape_in(file)
    space = read_with_map(file)[1].environment.space
    holds = [shapely.contains_xy(shape, *space.position(11, 2, storey)) for storey in ("ground", "first", "second")]
    assert holds == [False, True, False] and shape.area == pytest.approx(4.0)


def test_a_zone_on_two_storeys_is_refused(tmp_path):
    with pytest.raises(ScenarioFault, match=r"zones\[0\] lies on several storeys"):
        read_with_map(storeys_with(tmp_path, 'outline = [[10, 1], [12, 1, "first"], [12, 3, "first"]]'))
