"""A picture's floor is the building and not its yard, and its rooms get numbers."""

import numpy as np
import pytest
import shapely
from PIL import Image

from launcher.commands.size import open_with_options
from launcher.describe.starter.first_scenario import read_bare_map
from planning.environment import Environment
from planning.environment.named_rooms import Room, room_at
from planning.map_files.names.numbering import with_numbered_rooms
from planning.map_files.pictures.courtyard import split_off_courtyards

YARD = shapely.box(7.2, 7.2, 26.8, 26.8)
CORRIDOR = shapely.box(5.2, 5.2, 28.8, 28.8) - shapely.box(7.0, 7.0, 27.0, 27.0)
ROOMS = [shapely.box(x, y, x + 5.6, y + 3.0) for y in (29.0, 2.0) for x in (5.2, 11.2, 17.2, 23.2)]
DOORS = [shapely.box(x, y, x + 0.9, y + 0.6) for y in (28.6, 4.8) for x in (8.0, 14.0, 20.0, 25.0)]
SCHOOL = shapely.union_all([CORRIDOR, *ROOMS, *DOORS])
IN_YARD = (17.0, 17.0)
IN_CORRIDOR = (6.0, 17.0)


@pytest.fixture(scope="module")
def picture(tmp_path_factory):
    free = SCHOOL | YARD
    centres = np.arange(0.05, 34.0, 0.1)
    is_wall = shapely.contains_xy(free.buffer(0.2, join_style="mitre") - free, centres, centres[::-1, None])
    Image.fromarray(~is_wall).convert("L").save(file := tmp_path_factory.mktemp("school") / "school.png")
    return f"{file}#resolution=0.1"


def test_the_floor_of_a_picture_is_the_building_with_numbered_rooms(picture):
    assert YARD.area > SCHOOL.area
    floor = read_bare_map(picture)
    assert floor.contains([IN_CORRIDOR, IN_YARD]).tolist() == [True, False]
    assert any("courtyard; to take it instead, put the base station there" in line for line in floor.assumptions)
    names = [room_at(floor.rooms, room.centroid.coords[0]).name for room in ROOMS]
    assert names == [f"Room {number}" for number in range(1, 9)]
    assert room_at(floor.rooms, IN_CORRIDOR).name == "Corridor 1"


def test_the_base_station_chooses_the_part(picture):
    floor = open_with_options(picture, None, None, IN_YARD, climbs=False).ground.environment
    assert floor.contains([IN_CORRIDOR, IN_YARD]).tolist() == [False, True]
    assert not floor.rooms, "a single room needs no number"


@pytest.mark.parametrize(
    "parts",
    [
        pytest.param([YARD, CORRIDOR], id="a hall within a double wall"),
        pytest.param([shapely.box(40.0, 0.0, 70.0, 30.0), SCHOOL], id="a hall beside the rooms"),
    ],
)
def test_a_hall_is_no_courtyard(parts):
    assert split_off_courtyards(shapely.MultiPolygon(parts))[1] == []


def test_numbers_leave_the_users_names_alone_and_repeat_none():
    floor = Environment(SCHOOL.exterior.coords[:-1], [hole.coords[:-1] for hole in SCHOOL.interiors])
    rooms = with_numbered_rooms(floor.with_rooms([Room("Room 1", ROOMS[-1].exterior.coords)])).rooms
    names = [room_at(rooms, room.centroid.coords[0]).name for room in ROOMS]
    assert names == [f"Room {number}" for number in (*range(2, 9), 1)]
