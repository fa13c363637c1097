"""Edits of a draft, held against areas that are worked out by hand."""

from __future__ import annotations

import json
from pathlib import Path

import numpy as np
import pytest
import shapely
from PIL import Image, ImageDraw

from launcher.describe.scenario_file.scenario import Scenario, read_scenario
from launcher.describe.starter.radios import RADIOS
from launcher.editor.draft import EditRefused, PlanDraft, RoomName, Stroke
from launcher.editor.draft_view import view_draft
from launcher.editor.editing import edit_draft, first_draft, floor_of
from launcher.editor.files_to_save import make_files as make_all_files
from launcher.editor.messages import (
    AddStroke,
    ChooseReading,
    ChooseRobots,
    NameRoom,
    PlaceSomebody,
    SaveDraft,
    SetNorth,
    SetScale,
    SettleDoubts,
    TakeAnswer,
)
from launcher.editor.reading import read_draft
from launcher.editor.saving import KnownFiles, SavedFiles
from launcher.editor.strokes import shape_of
from planning.environment import Environment
from planning.environment.named_rooms import room_at
from tests.launcher.editor.sessions import SAVE, Editor
from tests.planning.map_files.printed_plans import SHEET_M, Style, doubtful, draw
from tests.planning.map_files.printed_plans import floor_of as printed_floor

WALL = AddStroke(stroke=Stroke("wall", (8.0, 0.3), (8.0, 5.7)))
"""Nearly across the hall."""
DOOR = AddStroke(stroke=Stroke("door", (8.2, 3.0), (8.2, 3.0)))


def opened(file: Path) -> PlanDraft:
    return first_draft(PlanDraft(file=str(file)))


def make_files(draft: PlanDraft, name: str, picture: Path) -> dict[str, bytes]:
    return make_all_files(draft, Path(f"{name}.toml"), picture).contents


@pytest.fixture
def hall(tmp_path: Path) -> PlanDraft:
    """12 m by 6 m."""
    (tmp_path / "hall.json").write_text(json.dumps({"outer": [[0, 0], [12, 0], [12, 6], [0, 6]]}))
    return opened(tmp_path / "hall.json")


def test_a_wall_cuts_floor_off_and_a_door_joins_it_again(hall: PlanDraft) -> None:
    walled = edit_draft(hall, WALL)
    floor = view_draft(walled, with_team=False).floor
    assert floor is not None
    assert (floor.area_m2, floor.cut_off_m2) == pytest.approx((7.94 * 6, 3.94 * 6))
    moved = edit_draft(walled, PlaceSomebody(who="base", position=(10.0, 1.0)))
    assert floor_of(moved).area == pytest.approx(3.94 * 6)
    joined = edit_draft(walled, DOOR)
    assert floor_of(joined).area == pytest.approx(72 - 0.12 * 5)
    blocked = edit_draft(joined, AddStroke(stroke=Stroke("block", (3.0, 3.0), (2.0, 1.0))))
    assert floor_of(blocked).area == pytest.approx(70 - 0.12 * 5)
    assert floor_of(edit_draft(blocked, AddStroke(stroke=Stroke("erase", (1, 0), (9, 6))))).area == pytest.approx(72)


@pytest.mark.parametrize("degrees", [0, 33, 90, 200])
def test_a_door_goes_straight_through_a_wall_at_any_angle(degrees: float) -> None:
    def turned(shape: shapely.Geometry) -> shapely.Geometry:
        return shapely.affinity.rotate(shape, degrees, (0, 0))

    space = turned(shapely.box(-5, -5, 5, 5) - shapely.box(-0.2, -5, 0.2, 5))
    click = turned(shapely.Point(0.1, 1.0)).coords[0]
    opening = shape_of(Stroke("door", click, click), space) - space
    assert (opening ^ turned(shapely.box(-0.2, 0.5, 0.2, 1.5))).area < 1e-6


@pytest.mark.parametrize(
    ("edit", "said"),
    [
        (AddStroke(stroke=Stroke("door", (0.0, 3.0), (0.0, 3.0))), "floor on both sides"),
        (AddStroke(stroke=Stroke("wall", (20.0, 0.0), (20.0, 5.0))), "crosses no floor"),
        (AddStroke(stroke=Stroke("block", (2.0, 2.0), (2.0, 2.0))), "holds no floor"),
        (NameRoom(room=RoomName((13.0, 1.0), "Yard")), "no floor here"),
        (PlaceSomebody(who="base", position=(13.0, 1.0)), "outside the floor"),
        (PlaceSomebody(who="start", position=(0.1, 1.0)), "from the walls"),
        (SetScale(ruler=((0.0, 0.0), (1.0, 0.0)), length_m=2.0), "Only a picture"),
        (ChooseRobots(robot="submarine"), "no such kind"),
    ],
)
def test_a_senseless_edit_is_refused_in_a_sentence(hall: PlanDraft, edit: AddStroke, said: str) -> None:
    with pytest.raises(EditRefused, match=said):
        edit_draft(hall, edit)


@pytest.mark.long
def test_edits_keep_their_place_on_the_picture_when_the_scale_changes(tmp_path: Path) -> None:
    draw(Style(), 0.05).save(tmp_path / "plan.png")
    draft = opened(tmp_path / "plan.png")
    reading = read_draft(draft)
    assert reading.needs_scale and reading.bounds is not None
    unit = reading.bounds[2] / SHEET_M[0]
    draft = edit_draft(draft, SetScale(ruler=((3 * unit, 4 * unit), (21 * unit, 4 * unit)), length_m=18.0))
    assert floor_of(draft).area == pytest.approx(printed_floor(Style()).area, rel=0.05)
    draft = edit_draft(draft, AddStroke(stroke=Stroke("block", (9.0, 5.0), (10.0, 6.0))))
    draft = edit_draft(draft, NameRoom(room=RoomName((5.0, 14.0), "Store")))
    assert draft.ruler is not None
    view = view_draft(larger := edit_draft(draft, SetScale(ruler=draft.ruler, length_m=27.0)), with_team=False)
    assert floor_of(larger).contains(1.5 * np.array([[9.5, 5.5], [10.2, 5.5]])).tolist() == [False, True]
    between_walls = shapely.box(*1.5 * np.array([3.15, 11.07, 6.93, 15.85]))
    assert (shapely.Polygon(view.rooms[0].outline) ^ between_walls).area < 0.05 * between_walls.area


def test_a_picture_is_read_as_a_laser_map_on_request(tmp_path: Path) -> None:
    picture = Image.new("RGB", (300, 200), "black")
    picture.paste("white", (50, 50, 250, 150))
    picture.save(tmp_path / "scan.png")
    options = (("resolution", "0.05"), ("kind", "laser"))
    view = view_draft(
        edit_draft(opened(tmp_path / "scan.png"), ChooseReading(level="1", options=options)), with_team=False
    )
    assert not view.refusal and view.floor.area_m2 == pytest.approx(10 * 5, rel=0.05)


def test_a_pdf_offers_its_pages(tmp_path: Path) -> None:
    Image.new("RGB", (20, 10)).save(tmp_path / "plan.pdf", save_all=True, append_images=[Image.new("RGB", (10, 20))])
    draft = opened(tmp_path / "plan.pdf")
    assert draft.levels == ("1", "2")
    second = read_draft(edit_draft(draft, ChooseReading(level="2", options=())))
    assert second.bounds is not None and second.bounds[3] == pytest.approx(2 * second.bounds[2], rel=0.01)


def test_a_file_with_levels_offers_them_and_a_refusal_names_no_folder(tmp_path: Path) -> None:
    def level(name: str, side_m: float) -> dict[str, object]:
        geometry = shapely.box(1000, 1000, 1000 + side_m, 1000 + side_m).__geo_interface__
        return {"type": "Feature", "properties": {"level": name}, "geometry": geometry}

    file = tmp_path / "house.geojson"
    file.write_text(json.dumps({"type": "FeatureCollection", "features": [level("0", 5), level("1", 4)]}))
    assert opened(file).levels == ("0", "1", "all")
    assert floor_of(edit_draft(opened(file), ChooseReading(level="1", options=()))).area == pytest.approx(16)
    (tmp_path / "torn.png").write_bytes(b"\x89PNG")
    assert read_draft(opened(tmp_path / "torn.png")).refusal.startswith("torn.png: this picture cannot be read")


def test_a_saved_draft_is_opened_again_with_rooms_and_team(hall: PlanDraft, tmp_path: Path) -> None:
    draft = hall
    for edit in (
        WALL,
        DOOR,
        NameRoom(room=RoomName((2.0, 2.0), "Hall")),
        NameRoom(room=RoomName((10.0, 2.0), "Shop")),
        NameRoom(room=RoomName((11.0, 5.0), 'The "lab"')),
        NameRoom(room=RoomName((3.0, 3.0), "")),
        PlaceSomebody(who="base", position=(2.0, 2.0)),
        ChooseRobots(robot="turtlebot4", count=3),
    ):
        draft = edit_draft(draft, edit)
    SavedFiles(tmp_path, KnownFiles()).write(make_files(draft, "site", tmp_path))
    (room,) = Environment.load(tmp_path / "site.json").rooms
    assert room.name == 'The "lab"' and room.polygon.area == pytest.approx(3.94 * 6, abs=0.2)
    files = {file.name: file.read_bytes() for file in tmp_path.glob("site.*")}
    team = Editor(tmp_path, "site.json").do(SaveDraft(name="site")).shown.draft.team
    assert (team.base, team.robot, team.count) == ((2.0, 2.0), "turtlebot4", 3)
    assert files == {file.name: file.read_bytes() for file in tmp_path.glob("site.*")}


def named(draft: PlanDraft, *positions: tuple[float, float]) -> list[str | None]:
    """The names that an alarm would give to some positions on the saved map."""
    file = Path(draft.file).with_name("named.json")
    file.write_bytes(make_files(draft, "named", file.parent)[file.name])
    return [room and room.name for room in (room_at(Environment.load(file).rooms, at) for at in positions)]


@pytest.mark.parametrize("width_m", [1.4, 6.0])
@pytest.mark.parametrize("old", ["Corridor 1", None])
def test_a_wall_with_a_door_divides_a_room(tmp_path: Path, width_m: float, old: str | None) -> None:
    outline = [[0, 0], [20, 0], [20, width_m], [0, width_m]]
    rooms = [{"name": old, "outline": outline}] if old else []
    (tmp_path / "corridor.json").write_text(json.dumps({"outer": outline, "rooms": rooms}))
    draft = opened(tmp_path / "corridor.json")
    for edit in (
        ChooseRobots(count=1),
        AddStroke(stroke=Stroke("wall", (8.0, 0.0), (8.0, width_m))),
        AddStroke(stroke=Stroke("door", (8.0, 0.7), (8.0, 0.7))),
        NameRoom(room=RoomName((2.0, 0.7), "West")),
    ):
        draft = edit_draft(draft, edit)
    assert named(draft, (1, 0.7), (7.5, 0.7), (8.5, 0.7), (19, 0.7)) == ["West", "West", old, old]
    with pytest.raises(EditRefused, match="Another room is named “West”"):
        edit_draft(draft, NameRoom(room=RoomName((12.0, 0.7), " West")))


def test_a_named_room_without_floor_is_listed_as_left_out(hall: PlanDraft, tmp_path: Path) -> None:
    def left_out(draft: PlanDraft, stroke: Stroke) -> list[str]:
        return view_draft(edit_draft(draft, AddStroke(stroke=stroke)), with_team=False).left_out

    draft = hall
    for edit in (WALL, DOOR, *(NameRoom(room=RoomName((10.0, 2.0), name)) for name in ("Shed", "Shop"))):
        draft = edit_draft(draft, edit)
    assert named(draft, (10, 2)) == ["Shop"]
    for one in (draft, opened(tmp_path / "named.json")):
        assert view_draft(one, with_team=False).left_out == []
        assert left_out(one, Stroke("wall", (8.0, 2.0), (8.0, 4.0))) == ["Shop"]
        assert left_out(one, Stroke("block", (8.0, 0.0), (12.0, 6.0))) == ["Shop"]


def test_a_see_through_box_stops_wheels_but_not_sight_and_is_saved(hall: PlanDraft, tmp_path: Path) -> None:
    draft = edit_draft(edit_draft(hall, WALL), DOOR)
    for corners in (((2, 2), (4, 4)), ((7.9, 0), (8.1, 2))):  # a void, and glass in the wall
        draft = edit_draft(draft, AddStroke(stroke=Stroke("clear", *corners)))
    draft = edit_draft(draft, AddStroke(stroke=Stroke("block", (2, 3.5), (4, 4))))
    (tmp_path / "saved.json").write_bytes(make_files(draft, "saved", tmp_path)["saved.json"])
    for floor in (floor_of(draft), floor_of(opened(tmp_path / "saved.json"))):
        assert floor.area == pytest.approx(72 - 4 - 0.2 * 2 - 0.12 * 3)
        assert not floor.contains([(3, 3)])[0]
        seen = floor.in_sight.line_of_sight([(1, 3), (7, 1), (1, 3.8), (7, 5)], [(5, 3), (9, 1), (5, 3.8), (9, 5)])
        assert seen.tolist() == [True, True, False, False]


@pytest.mark.long
def test_one_answer_settles_each_doubt_and_the_open_ones_are_saved(tmp_path: Path) -> None:
    doubtful().save(tmp_path / "plan.png")
    draft = opened(tmp_path / "plan.png#resolution=0.025")
    numbers = {doubt.kind: doubt.number for doubt in view_draft(draft, with_team=False).doubts}
    assert numbers.keys() == {"door", "line", "stairs"}
    room = [(13, 14)]
    across_line = [(12.5, 5), (12.5, 8)]
    on_stairs = [(19.5, 7.5)]
    assert not floor_of(draft).contains(room)[0]
    draft = edit_draft(draft, SettleDoubts(numbers=(numbers["door"],), answer="floor"))
    assert floor_of(draft).inflated(0.3).contains(room)[0]

    (tmp_path / "saved.json").write_bytes(make_files(draft, "saved", tmp_path / "plan.png")["saved.json"])
    again = view_draft(opened(tmp_path / "saved.json"), with_team=False)
    assert {doubt.kind for doubt in again.doubts} == {"line", "stairs"}

    for answer, sees in (("floor", True), ("wall", False)):
        answered = edit_draft(draft, SettleDoubts(numbers=(numbers["line"],), answer=answer))
        assert [doubt.kind for doubt in floor_of(answered).doubts] == ["stairs"]
        assert floor_of(answered).line_of_sight(*across_line) == sees
    floor = floor_of(edit_draft(draft, SettleDoubts(numbers=(numbers["stairs"],), answer="clear")))
    assert (floor.contains(on_stairs)[0], floor.in_sight.contains(on_stairs)[0]) == (False, True)


@pytest.mark.long
def test_the_warning_of_a_small_floor_goes_when_its_rooms_have_doors(tmp_path: Path) -> None:
    picture = Image.new("RGB", (840, 240), "white")
    for left in range(20, 800, 160):
        ImageDraw.Draw(picture).rectangle((left, 20, left + 165, 220), outline="black", width=6)
    picture.save(tmp_path / "plan.png")
    draft = opened(tmp_path / "plan.png#resolution=0.025")
    before = view_draft(draft, with_team=False)
    assert "probably wrong" in before.refusal
    draft = edit_draft(draft, SettleDoubts(numbers=tuple(doubt.number for doubt in before.doubts), answer="floor"))
    assert floor_of(draft).area == pytest.approx(5 * 3.85 * 4.7, rel=0.03)
    assert not view_draft(draft, with_team=False).refusal


def saved(folder: Path, *edits) -> Scenario:
    """Open the hall again, and save it after some edits. Every question is answered with yes."""
    editor = Editor(folder, "hall.json")
    for edit in edits:
        if editor.do(edit).work.lines_question:
            editor.reply("change")
    editor.do(SAVE)
    return read_scenario(folder / "hall.toml")


def test_a_saved_position_stays_a_suggestion_until_the_user_takes_one(hall: PlanDraft, tmp_path: Path) -> None:
    def state(edit) -> tuple[bool, bool, int]:
        scenario = saved(tmp_path, edit)
        return scenario.base.is_suggested, scenario.agent.heeds, scenario.robot_count

    assert state(ChooseRobots(count=2, heeds=True)) == (True, True, 2)
    assert state(ChooseRobots(count=3)) == (True, True, 3)
    assert state(ChooseRobots(heeds=False)) == (True, False, 3)
    assert state(TakeAnswer(count=1, base=(6.0, 3.0), start=(9.0, 3.0))) == (False, False, 1)
    with pytest.raises(EditRefused, match="outside the floor"):
        state(TakeAnswer(count=1, base=(20.0, 3.0), start=(9.0, 3.0)))


def test_north_is_saved_opened_again_and_taken_back(hall: PlanDraft, tmp_path: Path) -> None:
    assert saved(tmp_path).north_deg is None
    assert saved(tmp_path, SetNorth(north_deg=0.0)).north_deg == 0.0
    assert saved(tmp_path, ChooseRobots(count=3)).north_deg == 0.0
    assert saved(tmp_path, SetNorth(north_deg=None)).north_deg is None


def test_the_radio_is_saved_and_opened_again(hall: PlanDraft, tmp_path: Path) -> None:
    for edit, name in (
        (ChooseRobots(radio="5ghz"), "5ghz"),
        (ChooseRobots(count=3), "5ghz"),
        (ChooseRobots(radio="2.4ghz"), "2.4ghz"),
        (ChooseRobots(radio="sight"), "sight"),
    ):
        assert saved(tmp_path, edit).radio == RADIOS[name].table
