"""Kinds of plans that mislead a reader: an example of each, and the tests' own building drawn in the same way."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest
import shapely
from PIL import Image, ImageChops, ImageDraw, ImageFont

from planning.environment import Environment
from planning.map_files.text_file import UnreadableMap
from tests.further import further
from tests.planning.map_files import printed_plans as plans
from tests.planning.map_files.printed_plans import Style, draw

pytestmark = pytest.mark.long

PIXEL_M = 0.025


def example(name: str, pixel_m: float) -> Environment:
    return Environment.load(f"{Path(__file__).with_name('hard_plans') / name}#resolution={pixel_m}")


def read(folder: Path, picture: Image.Image) -> Environment:
    picture.save(folder / "plan.bmp")
    return Environment.load(f"{folder}/plan.bmp#resolution={PIXEL_M}")


def box(x0: float, y0: float, x1: float, y1: float) -> list[int]:
    top_m = plans.SHEET_M[1]
    return [round(value / PIXEL_M) for value in (x0, top_m - y1, x1, top_m - y0)]


def assert_corridor(
    floor: Environment, middle_y: float, walls_y: list[float], solid_x: list[float], doors_x: list[float]
):
    """From the middle of a corridor, one sees into the rooms on both sides at the doors, and not between them."""
    for wall_y in walls_y:
        beyond_y = wall_y + 0.6 * np.sign(wall_y - middle_y)
        seen = [floor.line_of_sight((x, middle_y), (x, beyond_y)) for x in (*solid_x, *doors_x)]
        assert seen == [False] * len(solid_x) + [True] * len(doors_x)


def assert_right(floor: Environment, right: shapely.Geometry) -> None:
    assert floor.polygon.symmetric_difference(right).area < 0.04 * right.area
    for partition in plans.PARTITIONS[2:]:
        assert floor.polygon.intersection(shapely.LineString(partition)).length < 0.2
    assert_corridor(floor, 10, [9, 11], [3.5, 6, 10.5, 14.5], [4.5, 8.75])


def test_a_solid_core_is_no_floor() -> None:
    floor = example("solid_core.jpg", 0.02)
    assert floor.area == pytest.approx(653, rel=0.01)
    assert max(shapely.Polygon(hole).area for hole in floor.holes) == pytest.approx(403, rel=0.01)


@pytest.mark.parametrize("grey", ["#303038", "#909090"])
def test_a_room_that_is_filled_like_the_walls_is_solid_and_in_doubt(tmp_path: Path, grey: str) -> None:
    picture = draw(Style(wall=grey))
    ImageDraw.Draw(picture).rectangle(box(17, 4, 21, 9), grey)
    floor = read(tmp_path, picture)
    assert_right(floor, plans.floor_of(Style()) - shapely.box(17, 4, 21, 9))
    assert [(it.kind, shapely.box(17, 4, 21, 9).contains(shapely.Point(it.position))) for it in floor.doubts] == [
        ("area", True)
    ]


def test_a_room_behind_a_pale_window_is_floor() -> None:
    floor = example("pale_window_loses_room.png", 0.04)
    assert (floor.area, floor.doubts) == (pytest.approx(172, abs=1), ())


def test_a_room_whose_window_is_not_drawn_at_all_is_in_doubt(tmp_path: Path) -> None:
    picture = Image.open(Path(__file__).with_name("hard_plans") / "pale_window_loses_room.png").convert("L")
    picture.point(lambda grey: 255 if grey > 200 else grey).save(tmp_path / "plan.png")
    (doubt,) = Environment.load(f"{tmp_path}/plan.png#resolution=0.04").doubts
    assert doubt.size == pytest.approx(25, abs=2)
    assert shapely.box(9.5, 5, 17, 9).contains(shapely.Point(doubt.position))


def test_grey_walls_stay_beside_an_escape_route() -> None:
    floor = example("wall_beside_colour_dropped.jpg", 0.04)
    assert_corridor(floor, 8.2, [7.0, 9.4], [2.5, 5, 6, 10, 14, 18, 22, 27.5], [4])
    assert not floor.cut_off and not floor.doubts


def test_pale_walls_stay_beside_any_colour(tmp_path: Path) -> None:
    style = Style(wall="#a8a8a8", escape_signs=True)
    assert_right(read(tmp_path, draw(style)), plans.floor_of(style))


def test_walls_that_a_pixel_parts_from_the_others_stay() -> None:
    floor = example("detached_wall_dropped.png", 0.04)
    assert_corridor(floor, 9.0, [7.55, 10.5], [x + side for x in range(6, 23, 4) for side in (-0.7, 0.7)], [4.3, 8, 20])


def test_a_piece_of_wall_between_two_doors_stays(tmp_path: Path) -> None:
    picture = draw(Style(inner_m=0.08))
    ImageDraw.Draw(picture).rectangle(box(15.5, 8.8, 16.4, 9.2), "white")
    ImageDraw.Draw(picture).rectangle(box(12.9, 7.9, 14.1, 8.9), "white")  # the swing would tie it to the others
    floor = read(tmp_path, picture)
    assert floor.line_of_sight([(14.7, 10), (16, 10)], [(14.7, 8.4), (16, 8.4)]).tolist() == [False, True]


def test_the_floor_reaches_windows_at_a_corner() -> None:
    floor = example("window_bites_room.png", 0.025)
    assert floor.polygon.contains(shapely.box(10.2, 6.2, 12.7, 9.7))
    assert floor.bounds[2:] == pytest.approx((12.83, 9.83), abs=0.12)


def test_a_corner_of_glass_keeps_its_room(tmp_path: Path) -> None:
    picture = draw(Style())
    pen = ImageDraw.Draw(picture)
    for window in (box(17.5, 3.85, 21.15, 4.15), box(20.85, 3.85, 21.15, 8)):
        pen.rectangle(window, "white", "#50a0e0")
    assert read(tmp_path, picture).polygon.contains(shapely.box(17.3, 4.3, 20.7, 7.5))


def test_a_pillar_in_outline_is_an_obstacle(tmp_path: Path) -> None:
    (pillar,) = example("round_pillar_dropped.png", 0.02).holes
    assert shapely.Polygon(pillar).area == pytest.approx(np.pi * 0.55**2, rel=0.08)
    picture = draw(Style(inner_m=0.08))
    ImageDraw.Draw(picture).rectangle(box(5.6, 7.2, 6.4, 8.0), outline="black", width=3)
    assert not read(tmp_path, picture).contains([(6, 7.6)])[0]


def test_a_print_in_hairlines_has_all_its_walls() -> None:
    floor = example("hairline_print.png", 0.06)
    solid_x = [x + ahead for x in range(2, 28, 5) for ahead in (0.6, 2.3, 4.5)]
    assert_corridor(floor, 9.0, [8.0, 10.1], solid_x, [3.5, 8.5, 13.5, 18.5, 23.5, 28.5])
    for y in (4, 14):
        assert not floor.line_of_sight(
            [(x - 1, y) for x in range(7, 28, 5)], [(x + 1, y) for x in range(7, 28, 5)]
        ).any()


def test_a_still_paler_print_has_them_too(tmp_path: Path) -> None:
    style = Style(hollow=True, inner_m=0.18, line_m=0.0125, pen="#c8c8c8")
    assert_right(read(tmp_path, draw(style)), plans.floor_of(style))


def test_fills_and_hatching_are_floor() -> None:
    floor = example("hatched_rooms.png", 0.04)
    assert floor.area == pytest.approx(30 * 14 - 0.08 * (44 + 48 + 60), rel=0.02)
    for y in (4, 14):
        assert not floor.line_of_sight(
            [(x - 1, y) for x in range(7, 28, 5)], [(x + 1, y) for x in range(7, 28, 5)]
        ).any()


@pytest.mark.parametrize("colour", ["black", "#c03030"])
def test_a_hatched_room_is_floor(tmp_path: Path, colour: str) -> None:
    picture = draw(Style())
    hatching = picture.copy()
    for x in range(-800, 1100, 12):
        ImageDraw.Draw(hatching).line((x, 0, x + 800, 800), colour, 2)
    picture.paste(hatching.crop(box(7.58, 4.15, 11.93, 8.9)), box(7.58, 4.15, 11.93, 8.9))
    assert_right(read(tmp_path, picture), plans.floor_of(Style()))


def test_a_door_that_is_drawn_shut_is_found_by_its_swing(tmp_path: Path) -> None:
    picture = draw(Style())
    ImageDraw.Draw(picture).rectangle(box(8.5, 8.93, 9.5, 9.07), "black")
    assert read(tmp_path, picture).inflated(0.3).contains([plans.ROOMS[1]])[0]


@pytest.mark.parametrize("name", [*further("solid"), "escape", "hollow", *further("one pen", "grey")])
def test_a_plan_that_is_read_right_has_no_doubts(tmp_path: Path, name: str) -> None:
    assert [(it.text, it.position) for it in read(tmp_path, draw(plans.STYLES[name])).doubts] == []


def test_each_doubt_has_its_place_and_outlasts_saving(tmp_path: Path) -> None:
    picture = plans.doubtful()
    ImageDraw.Draw(picture).rectangle(box(8, 12.8, 10.2, 15.3), "#999999")
    places = {"door": (10.9, 10.8, 15, 16), "line": (12, 6.4, 17, 6.8), "stairs": (19.2, 6.5, 20.6, 8.7)}
    places["shade"] = (7.9, 12.7, 10.3, 15.4)
    read(tmp_path, picture).save(tmp_path / "saved.json")
    doubts = Environment.load(tmp_path / "saved.json").doubts
    assert sorted(doubt.kind for doubt in doubts) == sorted(places)
    assert all(shapely.box(*places[doubt.kind]).contains(shapely.Point(doubt.position)) for doubt in doubts)


def test_a_hall_whose_rooms_are_only_thin_lines_is_refused_with_ways_on(tmp_path: Path) -> None:
    picture = draw(Style(inner_m=0.001, pen="white"))
    for (x0, y0), (x1, y1) in plans.PARTITIONS:
        ImageDraw.Draw(picture).line(box(x0, y0, x1, y1), "#e02020", 3)
    with pytest.raises(
        UnreadableMap, match=r"colour=walls if these are walls, correct .* `sightline new .*part=largest"
    ):
        read(tmp_path, picture)


def test_a_shut_terrace_is_not_joined_at_the_cost_of_the_inner_walls(tmp_path: Path) -> None:
    style = Style(outer_m=0.4, inner_m=0.1)
    picture = draw(style)
    pen = ImageDraw.Draw(picture)
    pen.rectangle(box(15, 11, 22, 18), outline="black", width=12)
    pen.rectangle(box(17, 10.7, 19, 11.4), "white")
    pen.rectangle(box(17, 10.95, 19, 11.05), "black")
    assert_corridor(read(tmp_path, picture), 10, [9, 11], [3.5, 6, 10.5, 14.5], [4.5, 8.75])


def test_inner_walls_that_the_user_has_left_out_are_in_doubt(tmp_path: Path) -> None:
    picture = draw(Style(outer_m=0.4, inner_m=0.3))
    ImageDraw.Draw(picture).rectangle(box(20.1, 4, 20.17, 7), "black")  # too near to a wall to part two rooms
    picture.save(tmp_path / "plan.bmp")
    (doubt,) = Environment.load(f"{tmp_path}/plan.bmp#resolution={PIXEL_M},walls=0.2").doubts
    assert doubt.kind == "line" and doubt.shape.contains(shapely.LineString([(20.14, 4.6), (20.14, 6.6)]))


def test_hollow_walls_stay_where_coloured_lines_cross_them(tmp_path: Path) -> None:
    style = Style(hollow=True, inner_m=0.36, outer_m=0.36, line_m=0.025)
    picture = draw(style)
    for y in (7, 15):
        ImageDraw.Draw(picture).line(box(1, y, 23, y), "#f08000", 3)
    floor = read(tmp_path, picture)
    assert not floor.contains([(x, y) for x in (7.5, 12, 17) for y in (5, 8)]).any()
    assert_right(floor, plans.floor_of(style))


def test_walls_that_only_blue_windows_join_are_one_building(tmp_path: Path) -> None:
    picture = draw(Style())
    for x in (3, 21):
        for y in (4.6, 7):
            ImageDraw.Draw(picture).rectangle(box(x - 0.16, y, x + 0.16, y + 1.5), "#40b0f0")
    for x0, y, x1 in plans.WINDOWS:
        ImageDraw.Draw(picture).rectangle(box(x0, y - 0.17, x1, y + 0.17), "#40b0f0")
    floor = read(tmp_path, picture)
    assert floor.contains(plans.ROOMS).all() and not floor.contains([(3, 6.55), (21, 6.55)]).any()


@pytest.mark.parametrize("degrees", [0, 90])
def test_letters_that_are_as_heavy_as_walls_are_floor(tmp_path: Path, degrees: int) -> None:
    picture = draw(Style())
    word = Image.new("RGB", (136, 56), "white")
    ImageDraw.Draw(word).text((4, -6), "308", "black", ImageFont.load_default(60), stroke_width=1)
    picture.paste(word.rotate(degrees, expand=True), box(3.5, 0, 0, 15.7)[:2])
    assert read(tmp_path, picture).polygon.contains(shapely.box(3.4, 12.3, 6.8, 15.6))


def test_a_picture_that_is_cut_along_the_outer_walls_has_no_frame(tmp_path: Path) -> None:
    picture = Image.new("RGB", (640, 400), "white")
    pen = ImageDraw.Draw(picture)
    pen.rectangle((0, 0, 639, 399), outline="black", width=8)
    pen.rectangle((160, 0, 165, 300), "black")
    pen.rectangle((300, 130, 480, 220), outline="black", width=5)  # a counter
    assert read(tmp_path, picture).contains([(2, 5), (6, 5), (14, 2)]).all()


def test_a_sliding_door_is_opened_and_in_doubt(tmp_path: Path) -> None:
    picture = draw(Style(inner_m=0.3))
    pen = ImageDraw.Draw(picture)
    pen.rectangle(box(11.9, 11.16, 13.2, 12.2), "white")
    pen.rectangle(box(11.9, 10.96, 13.1, 11.04), "black")
    picture.save(tmp_path / "plan.bmp")
    floor = Environment.load(f"{tmp_path}/plan.bmp#resolution={PIXEL_M},walls=0.08")
    assert floor.line_of_sight((12.5, 10), (12.5, 13))
    assert [(it.kind, it.shape.contains(shapely.Point(12.5, 11))) for it in floor.doubts] == [("thin", True)]


def test_a_room_behind_very_thick_walls_is_in_doubt(tmp_path: Path) -> None:
    picture = Image.new("RGB", (800, 560), "white")
    pen = ImageDraw.Draw(picture)
    pen.rectangle((20, 20, 780, 540), outline="black", width=12)
    pen.rectangle((300, 180, 500, 380), outline="black", width=44)
    (door,) = (it for it in read(tmp_path, picture).doubts if it.kind == "door")
    assert door.size == pytest.approx(2.8**2, rel=0.1)


def test_thick_walls_with_a_pale_fill_are_no_floor(tmp_path: Path) -> None:
    style = Style(hollow=True, outer_m=0.8, inner_m=0.3, line_m=0.04)
    pale = draw(Style(outer_m=0.8, inner_m=0.3, wall="#cccccc"))
    floor = read(tmp_path, ImageChops.darker(draw(style), pale))
    assert floor.contains(plans.ROOMS).all() and not floor.contains([(3, 6), (3, 14), (21, 6), (15, 14)]).any()
    assert not floor.cut_off


def test_a_hollow_wall_under_a_coloured_dimension_line_is_not_lost_in_silence(tmp_path: Path) -> None:
    style = Style(hollow=True, inner_m=0.24, line_m=0.025)
    picture = draw(style)
    ImageDraw.Draw(picture).line(box(12.12, 4.3, 12.12, 8.7), "#e03030", 3)
    floor = read(tmp_path, picture)
    sure = floor.polygon - shapely.union_all([doubt.shape for doubt in floor.doubts] or [shapely.Polygon()])
    assert not any(sure.contains(shapely.LineString([(11.5, y), (12.5, y)])) for y in (5, 6.5, 8))


def test_the_paper_between_two_storeys_is_no_room(tmp_path: Path) -> None:
    picture = Image.new("RGB", (840, 400), "white")
    pen = ImageDraw.Draw(picture)
    for left, right in ((30, 400), (490, 810)):
        pen.rectangle((left, 30, right, 370), outline="black", width=10)
        pen.rectangle((left + 150, 30, left + 154, 320), "black")
        pen.rectangle((left + 40, 360, left + 80, 370), "white")
    floor = read(tmp_path, picture)
    assert floor.bounds[2] < 10 and not floor.doubts and not floor.line_of_sight((3, 5), (6, 5))
    assert not any(part.contains(shapely.Point(11.1, 5)) for part in floor.cut_off)


def test_the_only_inner_wall_is_not_lost_in_silence(tmp_path: Path) -> None:
    picture = Image.new("RGB", (430, 400), "white")
    ImageDraw.Draw(picture).rectangle((30, 30, 400, 370), outline="black", width=10)
    ImageDraw.Draw(picture).rectangle((180, 30, 184, 280), "black")
    floor = read(tmp_path, picture)
    middle = shapely.Point(4.56, 6)
    assert not floor.polygon.contains(middle) or any(doubt.shape.contains(middle) for doubt in floor.doubts)
