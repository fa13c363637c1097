"""The levels of IMDF and of OpenStreetMap as storeys, with the stairs and lifts that can be derived."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import numpy as np
import pytest
import shapely
from shapely.affinity import affine_transform, rotate, translate

from planning.environment import Environment
from planning.map_files.map_file import read_map
from planning.map_files.text_file import UnreadableMap
from planning.plane import PITCH_M
from tests.planning.map_files.storeys.buildings import can_climb, can_walk, is_floor, read_building, said, storeys_of
from tests.planning.map_files.storeys.geojson_buildings import (
    HALL,
    WELL,
    Feature,
    corridor,
    door,
    steps,
    venue,
    write,
)


@pytest.mark.parametrize("turn_deg", [0, 37])
def test_a_venue_has_flights_that_turn_back_in_its_stairwell_and_a_lift(tmp_path: Path, turn_deg: float) -> None:
    floor = read_building(venue(tmp_path, turn_deg))
    hall, cabin = (rotate(shapely.Point(point), turn_deg, (0, 0)).coords[0] for point in ((2, 2), (21, 8)))
    assert storeys_of(floor) == [("Street", 0), ("Cellar", -3.5), ("Upper", 3.5)]
    assert [(it.foot, it.head, len(it.path)) for it in floor.building.flights] == [(1, 0, 4), (0, 2, 4)]
    assert all(rotate(WELL, turn_deg, (0, 0)).covers(it.outline()) for it in floor.building.flights)
    assert all(can_climb(floor, hall, hall, number) for number in range(2))
    assert all(can_walk(floor, storey, hall, cabin) for storey in range(3))
    assert "stairwells without steps" in said(floor)
    assert "3.5 m apart" in said(floor)
    assert "left out" not in said(floor)


def test_the_wall_beside_the_door_of_a_stairwell_stays_and_the_building_can_be_saved(tmp_path: Path) -> None:
    floor = read_building(venue(tmp_path))
    assert [is_floor(floor, 20.025, y, 0) for y in (2.8, 3.6, 4.5, 7.2, 8)] == [True, False, False, False, True]
    floor.save(tmp_path / "saved.json")
    assert read_map(tmp_path / "saved.json").polygon.equals(floor.polygon)


def test_no_flight_passes_a_level_that_is_not_chosen(tmp_path: Path) -> None:
    floor = read_building(venue(tmp_path), "Upper,Cellar,height=4")
    assert storeys_of(floor) == [("Upper", 4), ("Cellar", -4)]
    assert (len(floor.building.flights), len(floor.building.lifts)) == (0, 1)
    assert "apart" not in said(floor)


def test_one_level_has_no_floor_in_its_stairwell_and_points_to_the_building(tmp_path: Path) -> None:
    single = Environment.load(f"{venue(tmp_path)}#Upper")
    assert single.bounds[2] < 20.01
    assert single.assumptions[-1] == "one of 3 levels; venue.zip#all gives the building"


def test_levels_of_different_extent_in_degrees_share_their_origin(tmp_path: Path) -> None:
    matrix = [1 / 111_319.5, 0, 0, 1 / 110_574.3, 10.0, 0.0]  # at the equator
    shapes = {"0": HALL, "1": shapely.box(0, 0, 6, 10)}
    floor = read_building(write(tmp_path, *(corridor(k, affine_transform(it, matrix)) for k, it in shapes.items())))
    assert [it.bounds for it in floor.drawn] == [
        pytest.approx((-10, -5, 10, 5), abs=0.01),
        pytest.approx((-10, -5, -4, 5), abs=0.01),
    ]
    assert said(floor).count("coordinates in degrees") == 1


def test_a_room_in_another_town_does_not_turn_degrees_into_metres(tmp_path: Path) -> None:
    halls = [corridor(level, shapely.box(x, 41, x + 3e-4, 41.0002)) for level, x in (("0", 9), ("1", 9), ("1", 3))]
    with pytest.raises(UnreadableMap, match=r"degrees, and the polygon at \[3.0+, 41.* remove"):
        read_building(write(tmp_path, *halls))


def test_doors_at_opposite_ends_give_a_straight_flight(tmp_path: Path) -> None:
    well = shapely.box(20, 2, 28, 4), {"indoor": "room", "stairs": "yes", "level": "0;1"}
    upper = corridor("1", shapely.box(28, 0, 40, 10))
    floor = read_building(write(tmp_path, corridor("0"), upper, well, door(20, 3, "0"), door(28, 3, "1")))
    assert np.array(floor.building.flights[0].path) == pytest.approx(np.array([[21.3, 3], [26.7, 3]]))
    assert can_climb(floor, (2, 2), (38, 8))


def test_a_flight_is_as_long_as_its_areas_on_both_levels_together(tmp_path: Path) -> None:
    below, above = (
        (shapely.box(x, 2, x + 6, 4), {"indoor": "area", "stairs": "yes", "level": level})
        for x, level in ((20, "0"), (22, "1"))
    )
    floor = read_building(write(tmp_path, corridor("0"), corridor("1", shapely.box(28, 0, 40, 10)), below, above))
    assert np.array(floor.building.flights[0].path) == pytest.approx(np.array([[20, 3], [28, 3]]))
    assert can_climb(floor, (2, 2), (38, 8))


def test_an_open_area_like_an_l_gives_a_flight_with_one_turn(tmp_path: Path) -> None:
    area = (
        shapely.box(20, 2, 25, 3.5) | shapely.box(23.5, 2, 25, 7),
        {"indoor": "area", "stairs": "yes", "level": "0-1"},
    )
    floor = read_building(write(tmp_path, corridor("0"), corridor("1", shapely.box(10, 7, 30, 12)), area))
    assert np.array(floor.building.flights[0].path) == pytest.approx(np.array([[20, 2.75], [24.25, 2.75], [24.25, 7]]))
    assert can_climb(floor, (2, 2), (12, 10))


@pytest.mark.parametrize(
    ("way", "path", "width_m"),
    [
        (steps((5, 5), (7, 5.1), (10, 5), incline="up", width="2"), ((5, 5), (10, 5)), 2),
        (steps((5, 5), (6, 5), incline="up"), ((4.398, 5), (6.602, 5)), 1.2),
        (steps((5, 5), (10, 5), incline="down"), ((10, 5), (5, 5)), 1.2),
        (steps((5, 4), (9, 4), (9, 5), (5, 5), incline="30%"), ((5, 4), (9, 4), (9, 5), (5, 5)), 0.88),
    ],
)
def test_a_way_is_a_flight_in_the_direction_of_its_incline(
    tmp_path: Path, way: Feature, path: Any, width_m: float
) -> None:
    floor = read_building(write(tmp_path, corridor("0;1"), way))
    (flight,) = floor.building.flights
    assert (np.array(flight.path), flight.width_m) == (pytest.approx(np.array(path), abs=0.002), width_m)
    assert can_climb(floor, (1, 1), (1, 1))


def test_a_way_without_incline_leads_up_to_where_the_upper_floor_is(tmp_path: Path) -> None:
    floor = read_building(
        write(tmp_path, corridor("0"), corridor("1", shapely.box(0, 0, 5, 10)), steps((5, 5), (10, 5)))
    )
    assert floor.building.flights[0].path == ((10, 5), (5, 5))


def test_a_repeated_way_is_a_flight_between_each_two_levels(tmp_path: Path) -> None:
    floor = read_building(write(tmp_path, corridor("0-2"), steps((5, 5), (10, 5), incline="up", repeat_on="2")))
    assert [(it.foot, it.head) for it in floor.building.flights] == [(0, 1), (1, 2)]


@pytest.mark.parametrize(
    ("feature", "words"),
    [
        (steps((5, 5), (5, 5), incline="up"), "they end where they begin"),
        (steps((15, 5), (25, 5), incline="up", level="0;2"), "the file has no floor on level 2"),
        (steps((5, 5), (10, 5), incline="up", level="0"), "does not name two levels"),
        ((translate(WELL, 1), {"indoor": "room", "stairs": "yes", "level": "0;1"}), "no door leads into the stairwell"),
        ((WELL, {"indoor": "room", "stairs": "yes", "level": "1"}), "no other level has stairs there"),
        ((shapely.Point(5, 5), {"highway": "elevator", "level": "0;1"}), "a point for it, and no cabin"),
        ((shapely.box(20, 7, 22, 9), {"indoor": "room", "room": "elevator", "level": "0;1"}), "no door joins"),
    ],
)
def test_what_cannot_be_derived_is_left_out_with_a_remedy(tmp_path: Path, feature: Feature, words: str) -> None:
    floor = read_building(write(tmp_path, corridor("0;1"), feature))
    assert not floor.building.flights + floor.building.lifts
    (line,) = [line for line in floor.assumptions if line.startswith("left out")]
    assert words in line
    assert "add [[" in line
    marks = [it for storey in floor.drawn for it in storey.doubts if it.kind in ("flight", "lift")]
    assert [it.shape.intersects(feature[0]) for it in marks] == [True]
    assert floor.drawn[1].doubts[0].kind == "storey"
    assert all(storey.area <= HALL.area + 1e-6 for storey in floor.drawn)


AREA = shapely.box(5, 4, 10, 6)


@pytest.mark.parametrize(
    ("feature", "kind", "words"),
    [
        (steps((5, 5), (10, 5)), "closed stairs", "the stairs at [7.5, 5.0] (0, 1), as the way has no incline=up"),
        (steps((15, 5), (19.9, 5), incline="up"), "closed stairs", "floor in front of both ends"),
        (steps((2, 2), (6, 2), (6, 6), (10, 6), (10, 2), (14, 2), (14, 6), incline="up"), "closed stairs", "4 turns"),
        ((AREA, {"indoor": "area", "stairs": "yes", "level": "0;1"}), "closed stairs", "which end is the lower"),
        (steps((5, 5), (10, 5), incline="up", conveying="yes"), "escalator", ""),
        ((AREA, {"indoor": "area", "type": "escalator", "level": "0;1"}), "escalator", ""),
        ((AREA, {"indoor": "area", "stairs": "spiral", "level": "0;1"}), "spiral stairs", ""),
    ],
)
def test_stairs_that_are_no_flight_are_for_persons_only(
    tmp_path: Path, feature: Feature, kind: str, words: str
) -> None:
    floor = read_building(write(tmp_path, corridor("0;1"), feature))
    (lift,) = floor.building.lifts
    assert (lift.kind, lift.storeys, floor.building.flights) == (kind, (0, 1), ())
    assert shapely.Polygon(lift.outline).covers(feature[0].buffer(-0.1) or feature[0].interpolate(0.5, normalized=True))
    assert all(can_walk(floor, storey, (1, 9), lift.middle) for storey in range(2))
    assert words in said(floor)
    assert [it.kind for storey in floor.drawn for it in storey.doubts] == ["flight"] * bool(words)
    floor.save(tmp_path / "saved.json")
    assert read_map(tmp_path / "saved.json").building == floor.building


def footway(*points: tuple[float, float], **tags: str) -> Feature:
    return shapely.LineString(points), {"highway": "footway"} | tags


@pytest.mark.parametrize("levels", [("0;1", "0;1", "0;1"), ("0;0.5", "0.5", "0.5;1")])
def test_runs_that_a_footway_joins_are_one_flight_with_a_landing(tmp_path: Path, levels: tuple[str, str, str]) -> None:
    upper = steps((5, 6), (9, 6), incline="down", level=levels[2])
    lower = steps((5, 4), (9, 4), incline="up", level=levels[0])
    floor = read_building(write(tmp_path, corridor("0;1"), upper, lower, footway((9, 6), (9, 4), level=levels[1])))
    (flight,) = floor.building.flights
    assert (flight.path, flight.landings_m) == (((5, 4), (9, 4), (9, 6), (5, 6)), (pytest.approx((4, 6), abs=0.06),))
    assert "left out: the stairs" not in said(floor)


def test_the_level_of_a_footway_tells_which_end_of_stairs_is_the_lower(tmp_path: Path) -> None:
    floor = read_building(write(tmp_path, corridor("0;1"), steps((5, 5), (10, 5)), footway((5, 5), (1, 5), level="1")))
    assert floor.building.flights[0].path == ((10, 5), (5, 5))


def test_a_way_within_a_stairwell_gets_the_landing_in_front_of_it(tmp_path: Path) -> None:
    well = WELL, {"indoor": "room", "stairs": "yes", "level": "0;1"}
    way = steps((22, 4.2), (25.2, 4.2), (25.2, 2.8), (22, 2.8), incline="up")
    floor = read_building(write(tmp_path, corridor("0;1"), well, way, door(20, 3.5, "0;1")))
    assert [it.path[0] for it in floor.building.flights] == [(22, 4.2)]
    assert can_climb(floor, (2, 2), (2, 2))
    assert not is_floor(floor, 20.025, 4.5, 0)


@pytest.mark.parametrize("turn_deg", [0, 37])
def test_a_flight_is_found_between_the_doors_of_a_well_of_any_shape(tmp_path: Path, turn_deg: float) -> None:
    shape = shapely.box(20, 2, 25, 3.8) | shapely.box(23.2, 2, 25, 8) | shapely.box(23.2, 6.2, 30, 8)
    features = corridor("0"), corridor("1", shapely.box(26, 8, 36, 14)), door(20, 3, "0"), door(29, 8, "1")
    features += ((shape, {"indoor": "room", "stairs": "yes", "level": "0;1"}),)
    floor = read_building(write(tmp_path, *((rotate(it, turn_deg, (0, 0)), tags) for it, tags in features)))
    below, above = (rotate(shapely.Point(it), turn_deg, (0, 0)).coords[0] for it in ((2, 2), (34, 12)))
    assert rotate(shape, turn_deg, (0, 0)).covers(floor.building.flights[0].outline())
    assert can_climb(floor, below, above)


@pytest.mark.parametrize(
    "ramp",
    [
        footway((20, 3), (36, 3), level="0;1", incline="8%"),
        (shapely.box(20, 2, 36, 4), {"indoor": "area", "type": "ramp", "level": "0;1"}),
    ],
)
def test_a_ramp_between_two_levels_is_a_flight_for_wheels(tmp_path: Path, ramp: Feature) -> None:
    floor = read_building(write(tmp_path, corridor("0"), corridor("1", shapely.box(36, 0, 44, 10)), ramp))
    assert [(it.path, it.is_ramp) for it in floor.building.flights] == [(((20, 3), (36, 3)), True)]
    assert can_climb(floor, (2, 2), (40, 8))


def test_a_ramp_that_is_too_steep_for_wheels_is_doubted(tmp_path: Path) -> None:
    ramp = footway((20, 3), (26, 3), level="0;1", incline="up")
    floor = read_building(write(tmp_path, corridor("0"), corridor("1", shapely.box(26, 0, 44, 10)), ramp))
    assert not floor.building.flights and "ramp" in said(floor)


def test_short_stairs_are_not_made_longer_through_a_wall(tmp_path: Path) -> None:
    wall = shapely.LineString([(7, 2), (7, 8)]), {"indoor": "wall", "level": "1"}
    floor = read_building(write(tmp_path, corridor("0;1"), wall, steps((5, 5), (6, 5), incline="up")))
    assert floor.building.flights[0].path[-1] == (6, 5)
    assert not is_floor(floor, 7, 5, 1)


def test_the_small_room_around_the_point_of_a_lift_is_its_cabin(tmp_path: Path) -> None:
    room = shapely.box(20, 7, 22, 9), {"indoor": "room", "level": "0;1"}
    point = shapely.Point(21, 8), {"highway": "elevator", "level": "0;1"}
    floor = read_building(write(tmp_path, corridor("0;1"), room, point, door(20, 8, "0;1")))
    assert [lift.middle for lift in floor.building.lifts] == [pytest.approx((21, 8), abs=0.02)]
    assert can_walk(floor, 1, (2, 2), (21, 8))


def test_of_two_wings_each_storey_is_the_one_that_the_stairs_reach(tmp_path: Path) -> None:
    west = [corridor("0"), corridor("1", shapely.box(0, 0, 15, 10)), steps((5, 5), (10, 5), incline="up")]
    east = [corridor("0", shapely.box(30, 0, 45, 10)), corridor("1", shapely.box(30, 0, 50, 10))]
    file = write(tmp_path, *west, *east)
    assert [it.bounds[0] for it in read_building(file).drawn] == pytest.approx([0, 0])
    other = read_map(Path(f"{file}#all"), np.array([35.0 + PITCH_M, 5.0]))
    assert other.drawn[1].bounds[0] == pytest.approx(30)


def test_runs_with_a_gap_on_a_half_level_are_one_flight_that_goes_on_to_the_floors(tmp_path: Path) -> None:
    runs = steps((21.5, 5), (25, 5), incline="up", level="0;0.5"), steps((27, 5), (30, 5), incline="up", level="0.5;1")
    floor = read_building(write(tmp_path, corridor("0"), corridor("1", translate(HALL, 32)), *runs))
    (flight,) = floor.building.flights
    assert np.array(flight.path) == pytest.approx(np.array([[20, 5], [32, 5]]), abs=0.11)
    assert flight.run_m == pytest.approx(3.5 + 3)
    assert can_climb(floor, (2, 2), (40, 2))
    assert "short of their floor" in said(floor)


def test_stairs_far_from_the_floor_around_them_are_a_doubt(tmp_path: Path) -> None:
    ring = shapely.box(0, 0, 30, 30).difference(shapely.box(3, 3, 27, 27))
    floor = read_building(write(tmp_path, corridor("0;1", ring), steps((12, 15), (18, 15), incline="up")))
    assert [(it.kind, it.shape.covers(shapely.Point(15, 15))) for it in floor.drawn[0].doubts] == [("flight", True)]


def test_the_floors_overrule_an_incline_that_leads_from_nothing_to_nothing(tmp_path: Path) -> None:
    halls = corridor("0"), corridor("1", translate(HALL, 26))
    floor = read_building(write(tmp_path, *halls, steps((20, 5), (26, 5), incline="down")))
    assert can_climb(floor, (2, 2), (40, 2))
    assert ["were turned round" in it.text for it in floor.drawn[0].doubts] == [True]


def test_a_landing_goes_before_a_wrong_incline_and_is_a_doubt(tmp_path: Path) -> None:
    """Turned round, these stairs would fit too, and their top step would be the edge of the opening."""
    upper = corridor("1", HALL.difference(shapely.box(5, 4, 11, 6)))
    floor = read_building(write(tmp_path, corridor("0"), upper, steps((5, 5), (10, 5), incline="up")))
    (flight,) = floor.building.flights
    assert np.array(flight.path) == pytest.approx(np.array([[5, 5], [11, 5]]), abs=0.11)
    assert ["a landing that the file lacks" in it.text for it in floor.drawn[0].doubts] == [True]


@pytest.mark.parametrize(
    "behind",
    [
        [corridor("1", shapely.box(11, 0, 20, 10)), (shapely.LineString([(11, 0), (11, 10)]), {"indoor": "wall"})],
        [(shapely.box(11, 0, 15, 10), {"indoor": "room"}), corridor("1", shapely.box(15, 0, 20, 10)), door(15, 5, "1")],
        [corridor("1", shapely.box(12, 0, 20, 10)), (shapely.box(10.2, 4, 12, 6), {"room": "elevator"})],
    ],
    ids=["wall", "room", "lift"],
)
def test_no_landing_leads_through_a_wall_or_a_shaft(tmp_path: Path, behind: list) -> None:
    upper = [(shape, tags | {"level": "1"}) for shape, tags in behind]
    floor = read_building(write(tmp_path, corridor("0"), *upper, steps((5, 5), (10, 5), incline="up")))
    assert not floor.building.flights
    assert "flight" in {it.kind for it in floor.drawn[0].doubts}


@pytest.mark.parametrize("tags", [{"building:part": "elevator"}, {"stairwell": "flight_of_stairs"}])
def test_lifts_and_stairs_with_rarer_tags_are_no_floor(tmp_path: Path, tags: dict[str, str]) -> None:
    shaft = shapely.box(4, 4, 8, 6), {"indoor": "yes", "level": "0"} | tags
    assert not is_floor(read_building(write(tmp_path, corridor("0;1"), shaft)), 6, 5, 0)


def test_a_well_whose_far_wall_is_askew_has_a_dog_leg_and_a_round_one_a_spiral(tmp_path: Path) -> None:
    askew = shapely.Polygon([(20, 2), (26, 2), (26.4, 5), (20, 5)])
    wells = [(it, {"indoor": "room", "stairs": "yes", "level": "0;1"}) for it in (askew, shapely.Point(9, 5).buffer(2))]
    floor = read_building(write(tmp_path, corridor("0;1"), *wells, door(20, 2.8, "0;1"), door(7, 5, "0;1")))
    (flight,) = floor.building.flights
    assert (len(flight.path), flight.width_m > 1.2, askew.covers(flight.outline())) == (4, True, True)
    assert [it.kind for it in floor.building.lifts] == ["spiral stairs"]


def test_a_flight_does_not_bar_the_next_one_in_its_well(tmp_path: Path) -> None:
    well = shapely.box(20, 2, 26.3, 5.35), {"indoor": "room", "stairs": "yes", "level": "0-2"}
    doors = door(25.3, 2, "0"), door(20, 4.2, "1;2")
    floor = read_building(write(tmp_path, corridor("0-2"), corridor("0", shapely.box(20, 0, 27, 2)), well, *doors))
    assert [can_climb(floor, (2, 2), (2, 2), number) for number in range(2)] == [True, True]


def test_the_order_of_levels_comes_from_their_names_or_from_the_user(tmp_path: Path) -> None:
    numbered = read_building(write(tmp_path, *map(corridor, ("F2", "B1", "G"))))
    assert storeys_of(numbered) == [("G", 0), ("B1", -3.5), ("F2", 7)]
    file = write(tmp_path, corridor("roof"), corridor("yard"))
    with pytest.raises(UnreadableMap, match="do not tell their order: list them from the lowest up"):
        read_building(file)
    assert storeys_of(read_building(file, "yard,roof")) == [("yard", 0), ("roof", 3.5)]


def test_a_level_that_is_named_all_is_that_level(tmp_path: Path) -> None:
    assert Environment.load(f"{write(tmp_path, corridor('all'), corridor('1'))}#all").building is None


def test_a_tower_is_refused_and_some_of_its_levels_are_read(tmp_path: Path) -> None:
    file = write(tmp_path, corridor("0-30"))
    with pytest.raises(UnreadableMap, match=r"31 levels, .* as in house.geojson#0,1,2$"):
        read_building(file)
    assert storeys_of(read_building(file, "20,21")) == [("20", 70), ("21", 73.5)]


WAY = steps((5, 5), (10, 5), incline="up")


@pytest.mark.parametrize(
    "tags",
    [
        {"landuse": "retail"},
        {"amenity": "parking"},
        {"shop": "mall"},
        {"natural": "scrub", "level": "0"},
        {"indoor": "no"},
    ],
)
def test_the_outdoors_are_no_floor_beside_rooms(tmp_path: Path, tags: dict[str, str]) -> None:
    around = shapely.box(-30, -30, 60, 60), tags
    floor = read_building(write(tmp_path, corridor("0;1"), around))
    assert [it.area for it in floor.drawn] == pytest.approx([200, 200])
    assert "1 outdoor area" in said(floor)
    assert Environment.load(write(tmp_path, around)).area == 8100


@pytest.mark.parametrize("level", ["0,1", "0, 1", "0 1", "0/1", "00;+1", "0.0;1.0", "0–1", "0 to 1", [0.0, 1.0]])
def test_loose_spellings_of_levels_mean_those_of_the_rooms(tmp_path: Path, level: Any) -> None:
    floor = read_building(write(tmp_path, corridor("0"), corridor("1"), (WAY[0], WAY[1] | {"level": level})))
    assert (storeys_of(floor), len(floor.building.flights)) == ([("0", 0), ("1", 3.5)], 1)


def test_a_comma_that_lists_no_levels_is_a_decimal_sign(tmp_path: Path) -> None:
    floor = read_building(write(tmp_path, *map(corridor, ("0,0", "0,5", "1,0", "−1"))))
    assert storeys_of(floor) == [("0,0", 0), ("−1", -3.5), ("0,5", 1.75), ("1,0", 3.5)]


def test_a_room_without_a_level_is_said_to_lie_on_each(tmp_path: Path) -> None:
    floor = read_building(write(tmp_path, corridor("0;1"), (WELL, {"indoor": "area"})))
    assert [it.area for it in floor.drawn] == pytest.approx([218, 218])
    assert "on every level: 1 area without a level" in said(floor)


def test_a_level_that_no_floor_has_is_named(tmp_path: Path) -> None:
    well = WELL, {"indoor": "room", "stairs": "yes", "level": "both"}
    assert "such as 'both'" in said(read_building(write(tmp_path, corridor("0;1"), well)))


def test_a_stairwell_without_doors_is_open_to_the_corridor_and_in_doubt(tmp_path: Path) -> None:
    well = WELL, {"indoor": "room", "room": "stairs", "level": "0;1"}
    office = shapely.box(26, 2, 30, 5), {"indoor": "room", "level": "0;1"}
    floor = read_building(write(tmp_path, corridor("0;1"), well, office))
    assert can_climb(floor, (2, 2), (2, 2))
    assert [(it.kind, it.shape.intersects(WELL)) for it in floor.drawn[0].doubts] == [
        ("entrance", True),
        ("apart", False),
    ]


def test_a_room_without_a_door_is_a_doubt_at_its_wall_on_one_level_too(tmp_path: Path) -> None:
    file = write(tmp_path, corridor("0;1"), WAY, (shapely.box(20, 2, 24, 6), {"indoor": "room", "level": "1"}))
    assert read_building(file).drawn[0].doubts == ()
    for floor in (read_building(file).drawn[1], Environment.load(f"{file}#1")):
        (doubt,) = floor.doubts
        assert (doubt.kind, doubt.position) == ("door", pytest.approx((20, 4), abs=0.1))
        assert shapely.union_all([floor.polygon, doubt.shape, *floor.cut_off]).geom_type == "Polygon"


def test_a_level_of_a_far_building_is_left_out_and_a_far_wing_is_not_taken(tmp_path: Path) -> None:
    far = translate(shapely.box(0, 0, 40, 40), 600)
    floor = read_building(write(tmp_path, corridor("0-2"), corridor("2;3", far), WAY))
    assert [it.bounds[2] for it in floor.drawn] == pytest.approx([20, 20, 20])
    assert "the levels of other buildings, 3;" in said(floor)


def test_levels_of_one_name_are_called_after_their_buildings(tmp_path: Path) -> None:
    features: list[Feature] = []
    for name, hall in (("Library", HALL), ("Gym", translate(HALL, 50))):
        features.append((hall, {"feature_type": "building", "id": name, "name": {"en": name}}))
        for ordinal in range(2):
            level = {"id": f"{name}-{ordinal}-uuid", "name": f"L{ordinal}", "ordinal": ordinal, "building_ids": [name]}
            features.append((hall, level | {"feature_type": "level"}))
            features.append((hall, {"feature_type": "unit", "level_id": level["id"], "category": "walkway"}))
    with pytest.raises(UnreadableMap, match="name one of Gym L0, Gym L1, Library L0, Library L1"):
        Environment.load(file := write(tmp_path, *features))
    for chosen in ("Gym L0,Gym L1", "Gym-0-uuid,Gym-1-uuid"):
        assert storeys_of(read_building(file, chosen)) == [("Gym L0", 0), ("Gym L1", 3.5)]


def test_units_without_doors_are_in_doubt_and_a_corridor_around_them_is_the_floor(tmp_path: Path) -> None:
    units = [(shapely.box(x, 0, x + 6, 4), {"feature_type": "unit", "level_id": k}) for x in (0, 6.5) for k in (0, 1)]
    assert [it.kind for it in read_building(write(tmp_path, *units)).drawn[0].doubts] == ["door"]
    pinched = shapely.Polygon([(0, 0), (20, 0), (20, 10), (10, 10), (11, 9), (9, 9), (10, 10), (0, 10)])
    common = (pinched, {})
    own = (shapely.box(0, 0, 15, 8), {"level_id": 1})
    corridors = ((shape, tags | {"feature_type": "corridor"}) for shape, tags in (common, own))
    floor = read_building(write(tmp_path, *units, *corridors))
    assert [it.area for it in floor.drawn] == pytest.approx([199 - 50, 120 - 50], abs=0.3)
