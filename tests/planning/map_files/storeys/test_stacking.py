"""Storeys, stairs and lifts become layers, or are refused; and the project's own file keeps them."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import shapely

from planning.environment import Environment
from planning.environment.building_floor import BuildingFloor
from planning.environment.named_rooms import Room, room_at
from planning.map_files.map_file import read_map
from planning.map_files.storeys.drawn_building import BadBuilding, DrawnBuilding, DrawnLift, DrawnStairs, DrawnStorey
from planning.map_files.storeys.stacking import stack
from planning.map_files.text_file import UnreadableMap
from planning.plane import PITCH_M
from tests.planning.map_files.storeys.buildings import can_climb, is_floor, read_building, said, storeys_of


def box(x0: float, y0: float, x1: float, y1: float) -> tuple[tuple[float, float], ...]:
    return (x0, y0), (x1, y0), (x1, y1), (x0, y1)


def stairs(*path: tuple[float, float], storeys: str = "ab", width_m: float = 1.2) -> DrawnStairs:
    return DrawnStairs(ends=((*path[0], storeys[0]), (*path[-1], storeys[1])), turns=path[1:-1], width_m=width_m)


HALL = Environment(box(0, 0, 20, 10))
STRAIGHT = stairs((5, 5), (10, 5))
U_PATH = (5, 4), (9, 4), (9, 5.4), (5, 5.4)
LIFT = DrawnLift(outline=box(19.5, 4, 22, 6))


def build(*joints: DrawnStairs | DrawnLift, floor: Environment = HALL) -> BuildingFloor:
    storeys = tuple(DrawnStorey(name, 3.0 * number, floor) for number, name in enumerate("abc"))
    flights, lifts = (tuple(it for it in joints if isinstance(it, kind)) for kind in (DrawnStairs, DrawnLift))
    return stack(DrawnBuilding("house", storeys, flights, lifts))


def test_a_flight_is_an_obstacle_on_its_two_storeys_and_is_entered_at_its_own_end() -> None:
    floor = build(STRAIGHT)
    assert can_climb(floor, (1, 1), (1, 1))
    assert [[is_floor(floor, x, 5, layer) for x in (5.5, 7.5, 9.5)] for layer in range(4)] == [
        [True, False, False],
        [False, False, True],
        [True, True, True],
        [True, True, True],
    ]
    assert floor.layers[3].area == pytest.approx(7 * 1.2)
    assert floor.layers[2].area == pytest.approx(200)


def test_stairs_may_be_given_from_the_top() -> None:
    assert build(stairs((10, 5), (5, 5), storeys="ba")).building == build(STRAIGHT).building


def test_flights_that_turn_back_lie_above_each_other_without_a_short_cut() -> None:
    floor = build(stairs(*U_PATH), stairs(*U_PATH, storeys="bc"))
    assert can_climb(floor, (1, 1), (1, 1), 0)
    assert can_climb(floor, (1, 1), (1, 1), 1)
    assert not any(is_floor(floor, x, 4.7, 3) for x in (4.5, 5.5, 8))
    assert not is_floor(floor, 5.5, 4.7, 1)
    assert floor.layers[3].area == pytest.approx((4 + 1.4 + 4 + 2) * 1.2)


def test_a_cabin_is_floor_where_its_lift_stops() -> None:
    floor = build(DrawnLift(outline=LIFT.outline, storeys=("c", "a")))
    assert [is_floor(floor, 21, 5, layer) for layer in range(3)] == [True, False, True]


NARROW = Environment(box(0, 0, 20, 1.2))


@pytest.mark.parametrize(
    ("joints", "floor", "words"),
    [
        ([stairs((0.2, 5), (5, 5))], HALL, r"stairs\[0\] end at \[0.2, 5\] on 'a' in a wall"),
        ([stairs((15, 5), (19.6, 5))], HALL, r"end at \[19.6, 5\] on 'b' in a wall"),
        ([STRAIGHT], Environment(HALL.outer, [box(10.4, 2, 10.5, 8)]), "on 'b' in a wall"),
        ([stairs((4.9, 5), (5.5, 5))], Environment(HALL.outer, [box(4.2, 2, 4.35, 8)]), "is short, and lacks"),
        ([DrawnStairs(ends=STRAIGHT.ends, ramp=True)], HALL, "a ramp with a slope of 60 %"),
        ([stairs((5, 5), (5.1, 5))], HALL, "has 0.10 m of steps"),
        ([stairs((5, 5), (10, 5), storeys="aa")], HALL, "at the same height"),
        ([stairs((5, 5), (10, 5), storeys="ax")], HALL, "names the storey 'x'; choose one of a, b, c"),
        ([stairs((5, 4), (9, 4), (9, 5), (5, 5))], HALL, "turns too tightly"),
        ([stairs((5, 4), (9, 4), (5, 4.5))], HALL, "turns too tightly"),
        ([stairs((5, 4), (9, 4), (9, 4), (9, 8))], HALL, "same position twice"),
        ([STRAIGHT, stairs((7, 2), (7, 8))], HALL, "run through each other"),
        ([STRAIGHT, stairs((10, 5), (5, 5), storeys="bc")], HALL, r"stairs\[1\] end at the same place on 'b'"),
        ([stairs((5, 0.6), (10, 0.6)), stairs((2, 0.6), (4.5, 0.6), storeys="bc")], NARROW, "cannot be reached"),
        ([stairs((5, 0.6), (10, 0.6)), DrawnLift(outline=box(19, 0, 22, 2))], NARROW, "bar the way to a lift on 'a'"),
        ([DrawnLift(outline=box(21, 4, 23, 6))], HALL, r"lifts\[0\] does not reach the floor of 'a'"),
        ([DrawnLift(outline=box(19, 4, 22, 4.4))], HALL, "is no cabin"),
        ([DrawnLift(outline=LIFT.outline, storeys=("a", "a"))], HALL, "stops at one storey only"),
        ([], Environment(box(0, 0, 401, 5)), "more than the 400 m"),
    ],
)
def test_what_does_not_fit_is_refused(joints: list[Any], floor: Environment, words: str) -> None:
    with pytest.raises(BadBuilding, match=words):
        build(*joints, floor=floor)


def test_floor_behind_stairs_is_said_to_be_left_out() -> None:
    floor = build(stairs((5, 0.6), (10, 0.6)), floor=NARROW)
    assert "a: left out: 12 m² that the stairs cut off" in said(floor)


def furnished() -> Environment:
    """A hall with a room, a void in which the stairs stand, and unexplored space beyond its east side."""
    void = box(5, 3, 10, 7)
    floor = Environment(HALL.outer, [void], unwalled=Environment(box(0, 0, 25, 10), [void]))
    return floor.with_see_through([shapely.Polygon(void)]).with_rooms([Room("Store", box(0, 0, 3, 3))])


def test_sight_passes_the_voids_and_the_unexplored_space_of_each_storey() -> None:
    floor = build(STRAIGHT, floor=furnished())
    sight = floor.in_sight
    assert can_climb(floor, (1, 1), (1, 1))
    assert sight.walkable is floor
    for layer in range(3):
        beside_stairs = (7 + layer * PITCH_M, 3.5)
        beyond = (23 + layer * PITCH_M, 5)
        assert not shapely.intersects_xy(floor.polygon, *zip(beside_stairs, beyond, strict=True)).any()
        assert shapely.intersects_xy(sight.polygon, *beside_stairs)
        assert shapely.intersects_xy(floor.unwalled.polygon, *beyond)
        assert shapely.intersects_xy(sight.unwalled.polygon, *zip(beside_stairs, beyond, strict=True)).all()
        assert shapely.intersects_xy(sight.polygon, 7.5 + layer * PITCH_M, 5) == (layer == 2)
        assert room_at(floor.rooms, (1 + layer * PITCH_M, 1)).name == "Store"


def test_a_saved_building_reads_back_the_same_and_has_no_shifted_place(tmp_path: Path) -> None:
    floor = build(STRAIGHT, stairs((13, 4), (17, 4), (17, 5.4), (13, 5.4), storeys="bc"), LIFT, floor=furnished())
    floor.save(tmp_path / "b.json")
    again = read_map(tmp_path / "b.json")
    assert (again.name, again.building) == ("house", floor.building)
    for one, other in ((again, floor), (again.in_sight, floor.in_sight), (again.unwalled, floor.unwalled)):
        assert one.polygon.equals(other.polygon)
    assert [room.outline.tolist() for room in again.rooms] == [room.outline.tolist() for room in floor.rooms]
    numbers: list[float] = []
    json.loads((tmp_path / "b.json").read_text(), parse_float=lambda text: numbers.append(float(text)))
    assert max(numbers) == 25


def test_storeys_of_a_saved_building_can_be_chosen(tmp_path: Path) -> None:
    build(STRAIGHT, stairs((5, 2), (10, 2), storeys="bc"), LIFT).save(file := tmp_path / "b.json")
    upper = read_building(file, "c,b")
    assert storeys_of(upper) == [("c", 6), ("b", 3)]
    assert [(it.path[0], it.foot, it.head) for it in upper.building.flights] == [((5, 2), 1, 0)]
    assert sorted(upper.building.lifts[0].storeys) == [0, 1]
    assert read_building(file).building == read_map(file).building
    single = Environment.load(f"{file}#b")
    assert (single.building, single.bounds) == (None, (0, 0, 20, 10))
    with pytest.raises(UnreadableMap, match="no level 'd': name one of a, b, c"):
        Environment.load(f"{file}#d")


def entry(name: Any = "a", elevation_m: Any = 0, **more: Any) -> dict[str, Any]:
    return {"name": name, "elevation_m": elevation_m, "map": {"outer": box(0, 0, 20, 10)}} | more


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"storeys": []}, "has 0 storeys"),
        ({"storeys": [entry(str(number), number) for number in range(11)]}, "has 11 storeys"),
        ({"storeys": {"a": 1}}, "no building"),
        ({"storeys": [entry(), entry()]}, "two storeys are named 'a'"),
        ({"storeys": [entry("a\nb")]}, "cannot name a storey"),
        ({"storeys": [entry("a\nb", map={})]}, 'the field "outer" is missing'),
        ({"storeys": [entry(elevation_m=float("nan"))]}, r"storeys\[0\].elevation_m"),
        ({"storeys": [entry(map="a.json")]}, r"storeys\[0\].map"),
        ({"storeys": [entry(), entry("b", 3, map={})]}, "storey 'b': the field \"outer\" is missing"),
        ({"storeys": [entry(map={"outer": [[0, 0], [1, 1], [1, 0], [0, 1]]})]}, "storey 'a': the outer ring"),
        ({"stairs": [{"ends": [[5, 5, "a"]]}]}, r"stairs\[0\].ends"),
        ({"stairs": [{"ends": [[5, 5, "a"], [19.9, 5, "b"]]}]}, "on 'b' in a wall"),
        ({"lifts": [{"outline": [[0, 0], [1, 1]]}]}, r"lifts\[0\].outline"),
        ({"units": "feet"}, "units"),
        ({"ramps": []}, "ramps"),
    ],
)
def test_a_malformed_building_gets_one_sentence(tmp_path: Path, changes: dict[str, Any], words: str) -> None:
    (file := tmp_path / "b.json").write_text(json.dumps({"storeys": [entry(), entry("b", 3)]} | changes))
    with pytest.raises(UnreadableMap, match=words) as refusal:
        read_map(file)
    assert str(refusal.value).startswith(f"{file}: ")
    assert str(refusal.value).count("b.json") == len(str(refusal.value).splitlines()) == 1
