"""Drafts of buildings, held against positions that are worked out by hand, and against the check of a scenario."""

from __future__ import annotations

import json
import math
from pathlib import Path

import numpy as np
import pytest
import shapely
from PIL import Image

from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.starter.first_scenario import open_scenario
from launcher.editor.draft import EditRefused, PlanDraft, RoomName, Stroke
from launcher.editor.files_to_save import make_files
from launcher.editor.messages import (
    AddLift,
    AddStairs,
    AddStroke,
    ChooseReading,
    ChooseRobots,
    LayStorey,
    NameRoom,
    NameStorey,
    PlaceSomebody,
    RemoveLift,
    RemoveStorey,
    SetNorth,
    SettleDoubts,
    ShowStorey,
    TakeAnswer,
)
from launcher.editor.storeys.building_draft import BuildingDraft
from launcher.editor.storeys.building_edits import edit_any
from launcher.editor.storeys.building_view import view_building
from launcher.editor.storeys.laying import lay_storey, stack_draft
from launcher.editor.storeys.opening import open_file
from launcher.simulate.sizing.bases import may_try_others
from tests.planning.map_files.storeys.geojson_buildings import corridor, steps, towers, write

STAIRS = AddStairs(storeys=(0, 1), path=((4.0, 1.0), (8.0, 1.0)), width_m=1.2)


def make_building_files(draft, name):
    return make_files(draft, Path(f"{name}.toml"), Path()).contents


def edited(draft, *edits):
    for edit in edits:
        draft = edit_any(draft, edit)
    return draft


@pytest.fixture
def apart(tmp_path: Path) -> BuildingDraft:
    """Two halls of 12 m by 6 m. The upper one is drawn upright and elsewhere, on a plan that is dark in one corner."""
    (tmp_path / "hall.json").write_text(json.dumps({"outer": [[0, 0], [12, 0], [12, 6], [0, 6]]}))
    picture = Image.new("RGB", (60, 120), "white")
    picture.paste("black", (40, 100, 60, 120))
    picture.save(tmp_path / "loft.png")
    plan = {"picture": "loft.png", "bounds": [20, 10, 26, 22]}
    (tmp_path / "loft.json").write_text(json.dumps({"outer": [[20, 10], [26, 10], [26, 22], [20, 22]], "plan": plan}))
    hall = open_file(PlanDraft(file=str(tmp_path / "hall.json")))
    return open_file(PlanDraft(file=str(tmp_path / "loft.json")), hall, adds=True)


@pytest.fixture
def laid(apart: BuildingDraft) -> BuildingDraft:
    """The dark corner lies on the hall's origin. The second pair of clicks is a little off."""
    shift = LayStorey(how="shift", own=(26.0, 10.0), to=(0.0, 0.0))
    return edited(apart, shift, LayStorey(how="turn", own=(26.0, 22.0), to=(38.0, 10.05)))


def test_north_on_a_turned_plan_is_kept_in_the_frame_of_the_building(laid: BuildingDraft) -> None:
    draft = edited(laid, SetNorth(north_deg=180.0))
    assert draft.storeys[0].plan.north_deg == 90.0
    assert view_building(draft, with_team=True).team.north_deg == 180.0
    assert b"\nnorth_deg = 90.0 " in make_building_files(edited(draft, STAIRS), "house")["house.toml"]


def test_two_pairs_of_clicks_lay_a_storey_with_its_corrections_and_rooms(laid: BuildingDraft) -> None:
    block = AddStroke(stroke=Stroke("block", (22.0, 18.0), (23.0, 20.0)))
    floor = lay_storey(edited(laid, block, NameRoom(room=RoomName((25.0, 12.0), "Loft"))).storey)
    assert floor.bounds == pytest.approx((0, 0, 12, 6))
    assert [*floor.holes[0].min(axis=0), *floor.holes[0].max(axis=0)] == pytest.approx([8, 3, 10, 4])
    assert floor.rooms[0].polygon.bounds == pytest.approx((0, 0, 12, 6), abs=0.1)


def test_what_does_not_fit_is_refused_in_a_sentence(apart: BuildingDraft, laid: BuildingDraft) -> None:
    for draft, edit, words in (
        (apart, LayStorey(how="turn", own=(26.0, 22.0), to=(38.0, 10.0)), "Shift the storey first"),
        (laid, LayStorey(how="turn", own=(26.0, 22.0), to=(26.0, 19.0)), "12.0 m from the first one here, and 9.0 m"),
        (apart, STAIRS, "stairs 1 end at .8, 1. on 'first' in a wall or off the map"),
        (laid, AddStairs(storeys=(0, 1), path=((4.0, 1.0), (4.1, 1.0)), width_m=1.2), "stairs 1 has 0.10 m of"),
        (laid, NameStorey(name="ground", elevation_m=3.0), "Another storey is named"),
        (laid, ShowStorey(number=2), "no such storey"),
        (edited(laid, ShowStorey(number=0)), RemoveStorey(), "laid on this one"),
    ):
        with pytest.raises(EditRefused, match=words):
            edit_any(draft, edit)


def test_stairs_follow_the_name_of_their_storey_and_go_with_it(laid: BuildingDraft, tmp_path: Path) -> None:
    assert view_building(laid, with_team=False).building.apart == ["first"]
    cellar = edited(laid, STAIRS, NameStorey(name="cellar", elevation_m=-3.0))
    building = stack_draft(cellar).building
    assert building.name_layer(2) == "stairs from cellar to ground"
    assert building.flights[0].path == ((8, 1), (4, 1))
    three = open_file(PlanDraft(file=str(tmp_path / "hall.json")), cellar, adds=True)
    assert edited(three, ShowStorey(number=1), RemoveStorey()).stairs == ()
    assert edited(cellar, RemoveStorey()) == laid.storeys[0].plan


def test_a_lift_is_drawn_on_a_turned_plan_and_stops_where_it_reaches_floor(laid: BuildingDraft) -> None:
    lift = AddLift(corners=((22.0, 21.5), (24.0, 23.5)))
    draft = edited(laid, lift)
    assert [(it.middle, it.storeys) for it in stack_draft(draft).building.lifts] == [((12.5, 3), (0, 1))]
    assert edited(draft, RemoveLift(number=0)) == laid
    for before, edit, words in (
        (draft, lift, "Another lift is here"),
        (laid, AddLift(corners=((22.0, 23.0), (24.0, 25.0))), "does not reach the floor of two storeys"),
        (laid, AddLift(corners=((22.0, 21.5), (22.0, 21.5))), "at least 0.7 m wide"),
        (edited(laid, STAIRS), AddLift(corners=((24.0, 15.0), (26.0, 17.0))), "lift 1 .* or lies on stairs"),
    ):
        with pytest.raises(EditRefused, match=words):
            edit_any(before, edit)


def opened_whole(file: Path) -> BuildingDraft:
    return edited(open_file(PlanDraft(file=str(file))), ChooseReading(level="all", options=()))


def test_a_drawn_ramp_replaces_the_stairs_that_the_reader_has_closed(tmp_path: Path) -> None:
    draft = opened_whole(write(tmp_path, corridor("0;1"), steps((5, 5), (10, 5))))
    assert view_building(draft, with_team=False).building.kinds == ["closed stairs"]
    ramp = AddStairs(storeys=(0, 1), path=((3.0, 5.0), (18.0, 5.0)), width_m=1.2, form="ramp")
    draft = edited(draft, ramp, AddLift(corners=((14.0, 2.0), (18.0, 3.0)), form="escalator"))
    view = view_building(draft, with_team=False)
    assert (view.building.kinds, [it.is_ramp for it in view.building.stairs], view.doubts) == (
        ["escalator"],
        [True],
        [],
    )


def doubts_of(draft: BuildingDraft) -> list[list[str]]:
    views = [view_building(edited(draft, ShowStorey(number=k)), with_team=False) for k in range(len(draft.storeys))]
    assert [it.doubts for it in views[0].building.storeys] == [len(view.doubts) for view in views]
    return [[doubt.kind for doubt in view.doubts] for view in views]


def test_stairs_that_are_drawn_settle_their_doubts_and_a_correction_of_the_floor_does_not(tmp_path: Path) -> None:
    draft = opened_whole(write(tmp_path, corridor("0;1"), steps((4, 1), (8, 1), level="0")))
    erased = edited(draft, AddStroke(stroke=Stroke("erase", (0.0, -1.0), (12.0, 3.0))))
    assert doubts_of(draft) == doubts_of(erased) == [["flight"], ["storey"]]
    assert doubts_of(edited(draft, SettleDoubts(numbers=(1,), answer="wall"))) == [[], ["storey"]]
    assert doubts_of(edited(erased, STAIRS)) == [[], []]


def test_a_storey_stays_the_part_that_its_stairs_reach_and_a_door_joins_the_rest(tmp_path: Path) -> None:
    loft = shapely.box(20, 0, 60, 10), {"indoor": "room", "level": "1"}
    draft = opened_whole(write(tmp_path, corridor("0;1"), loft, steps((4, 5), (8, 5), incline="up")))
    for answer, east_m in (("wall", 20), ("floor", 60)):
        answered = edited(draft, ShowStorey(number=1), SettleDoubts(numbers=(1,), answer=answer))
        assert stack_draft(answered).drawn[1].bounds[2] == pytest.approx(east_m, abs=0.1)
        assert doubts_of(answered) == [[], []]


@pytest.mark.long
def test_a_wing_is_corrected_and_saved_as_a_storey_of_its_own(tmp_path: Path) -> None:
    store = shapely.box(16, -4, 20, 0), {"indoor": "room", "level": "1"}
    draft = opened_whole(write(tmp_path, *towers(2), store))
    assert doubts_of(draft) == [[], [], ["door"]]
    draft = edited(draft, ShowStorey(number=2), SettleDoubts(numbers=(1,), answer="floor"))
    assert draft.beneath.name == "0"
    for name, content in make_building_files(draft, "saved").items():
        (tmp_path / name).write_bytes(content)
    floor = prepare(tmp_path / "saved.toml", lambda _: None).environment
    assert [(it.name, it.elevation_m) for it in floor.building.storeys] == [("0", 0), ("1", 3.5), ("1 part 2", 3.5)]
    assert floor.drawn[2].bounds == pytest.approx((15, -4, 27, 9.85), abs=0.1)
    assert len(floor.building.flights) == 2


def test_a_building_has_at_most_ten_storeys(apart: BuildingDraft, tmp_path: Path) -> None:
    named = PlanDraft(file=str(tmp_path / "hall.json"))
    for _ in range(8):
        apart = open_file(named, apart, adds=True)
    assert (apart.storey.name, apart.storey.elevation_m) == ("ninth", 31.5)
    with pytest.raises(EditRefused, match="at most 10 storeys"):
        open_file(named, apart, adds=True)


@pytest.mark.long
@pytest.mark.parametrize("climbs", [False, True])
def test_a_saved_building_is_sound_and_opens_again(laid: BuildingDraft, tmp_path: Path, climbs: bool) -> None:
    bent = AddStairs(storeys=(0, 1), path=((4.0, 1.0), (8.0, 1.0), (8.0, 3.5)), width_m=1.0)
    name = NameStorey(name='the "loft"', elevation_m=3.0)
    base = PlaceSomebody(who="base", position=(21.5, 12.0))
    draft = edited(laid, bent, name, base, ChooseRobots(count=5, climbs=climbs, radio="2.4ghz"))
    for file, content in make_building_files(draft, "house").items():
        (tmp_path / file).write_bytes(content)
    ready = prepare(tmp_path / "house.toml", lambda _: None)
    building = ready.environment.building
    robots = ready.mission.robots
    assert building.in_frame(ready.scenario.base.position) == pytest.approx((2.0, 4.5))
    assert building.storey_of(ready.scenario.base.position) == 1
    assert building.flights[0].path == bent.path
    below = [robot.start for robot in robots if building.storey_of(robot.start) == 0]
    assert len(robots) == 5 and len(below) in ((0,) if climbs else (2, 3))
    assert all(0.9 < math.dist(start, (4, 1)) < 3.0 for start in below)
    plan = ready.environment.drawn[1].plan
    greys = np.asarray(Image.open(plan.file).convert("L"))
    assert plan.bounds == pytest.approx((0, 0, 12, 6))
    assert greys.shape == (60, 120) and greys[-10, 10] < 50 < greys[10, 10]

    ready.environment.save(tmp_path / "whole.json")
    again, whole = (open_file(PlanDraft(file=str(tmp_path / file))) for file in ("house.toml", "whole.json"))
    assert make_building_files(again, "house")["house.toml"] == (tmp_path / "house.toml").read_bytes()
    assert whole.stairs == again.stairs and view_building(edited(whole, ShowStorey(number=1)), with_team=False).picture


@pytest.mark.long
def test_the_search_may_move_a_base_station_until_the_user_takes_one(laid: BuildingDraft, tmp_path: Path) -> None:
    def saved(draft: BuildingDraft):
        for file, content in make_building_files(draft, "house").items():
            (tmp_path / file).write_bytes(content)
        return open_scenario(str(tmp_path / "house.toml"))

    upstairs = edited(laid, STAIRS, PlaceSomebody(who="base", position=(21.5, 12.0)))
    assert not may_try_others(saved(upstairs))
    assert may_try_others(saved(edited(laid, STAIRS)))
    assert may_try_others(saved(open_file(PlanDraft(file=str(tmp_path / "house.toml")))))

    below = edited(upstairs, ShowStorey(number=0))
    taken = saved(edited(below, TakeAnswer(count=3, base=(10.0, 4.0), start=(7.0, 4.5))))
    building = taken.ground.environment.building
    scenario = taken.scenario
    assert scenario.base.position == pytest.approx(building.place((10.0, 4.0), 1))
    assert scenario.agent.start == pytest.approx(building.place((7.0, 4.5), 1))
    assert scenario.robot_count == 3 and not may_try_others(taken)
    with pytest.raises(EditRefused):
        edited(below, TakeAnswer(count=3, base=(14.0, 4.0), start=(7.0, 4.5)))
