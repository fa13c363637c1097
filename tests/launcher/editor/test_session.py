"""A user's requests, held against what the disk holds afterwards."""

from __future__ import annotations

import base64
import json
import tomllib

import pytest

from launcher.editor.draft import EditRefused, Stroke
from launcher.editor.draft_store import find_drafts
from launcher.editor.messages import (
    AddLift,
    AddStairs,
    AddStroke,
    ChooseReading,
    ChooseRobots,
    NameStorey,
    PlainRequest,
    RemoveStairs,
    RemoveStorey,
    SaveDraft,
    SetNorth,
    ShowStorey,
)
from launcher.editor.reading import _read
from planning.environment import Environment
from tests.launcher.editor.sessions import REDO, SAVE, UNDO, Editor, append, hall, name
from tests.planning.map_files.storeys.geojson_buildings import corridor, write

BY_HAND = '\n# in the corner\n[routers.r1]\nposition = [11, 5]\n\n[[faults]]\nkind = "kill"\nat_s = 5\nwho = "robot1"\n'


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "site").mkdir()
    return tmp_path / "site"


@pytest.fixture
def saved(folder):
    return Editor(folder).drop("hall.json", hall()).do(name("Hall"), ChooseRobots(count=2), SAVE)


def scenario(folder, stem="hall"):
    return tomllib.loads((folder / f"{stem}.toml").read_text())


def test_a_map_that_was_replaced_on_disk_brings_a_question_and_is_written_again(saved, folder):
    written = (folder / "hall.json").read_bytes()
    (folder / "hall.json").write_bytes(hall(20))
    assert saved.question().startswith("hall.json has been changed outside the editor.")
    assert saved.replace().work.saving.saved == ("hall.toml", "hall.json")
    assert (folder / "hall.json").read_bytes() == written


def test_a_scenario_that_gets_a_typo_is_named_and_cannot_be_replaced(saved, folder):
    sound = (folder / "hall.toml").read_text()
    append(folder / "hall.toml", "max_lnk_m = 20\n")
    assert "unknown key 'max_lnk_m'" in saved.look().do(ChooseRobots(count=3)).work.saving.ignored
    with pytest.raises(EditRefused, match="max_lnk_m"):
        saved.do(SaveDraft(name="hall", replaces=("hall.toml",)))

    (folder / "hall.toml").write_text(sound + "max_link_m = 20\n")
    assert not saved.look().do(SAVE).work.saving.ignored
    assert (folder / "hall.toml").read_text() == sound.replace("count = 2", "count = 3") + "max_link_m = 20\n"


@pytest.mark.parametrize("reopened", [False, True])
def test_what_the_disk_loses_is_in_the_draft(saved, folder, reopened):
    editor = Editor(folder, "hall.json") if reopened else saved
    (folder / "hall.json").unlink()
    assert editor.look().work.saving.changed == ("hall.json",)
    assert Editor(folder, stored=folder / "hall.draft").rooms == ["Hall"]


def test_a_floor_whose_files_another_floor_has_replaced_is_in_the_draft_after_undo(saved, folder):
    saved.drop("hall.json", hall(20)).question()
    saved.replace().do(UNDO)
    assert Editor(folder, stored=folder / "hall.draft").rooms == ["Hall"]


def test_two_editors_on_one_draft_keep_the_work_of_both(saved, folder):
    saved.do(name("Lobby"))
    first, second = (Editor(folder, stored=folder / "hall.draft") for _ in range(2))
    first.do(name("First"))
    second.do(name("Second"))
    assert {Editor(folder, stored=path).rooms[0] for path in find_drafts(folder)} == {"First", "Second"}

    first.do(SAVE)
    assert "hall.json has been changed" in second.question()
    assert [Editor(folder, stored=path).rooms for path in find_drafts(folder)] == [["Second"]]


def test_a_removed_file_is_written_again(saved, folder):
    (folder / "hall.json").unlink()
    saved.do(SAVE)
    assert Environment.load(folder / "hall.json").area == 72


def test_a_reopened_map_is_saved_unasked_and_its_scenario_keeps_what_was_added_by_hand(saved, folder):
    append(folder / "hall.toml", BY_HAND)
    edited = (folder / "hall.toml").read_text()
    again = Editor(folder, "hall.json").do(name("Lobby"), SAVE)
    assert [room.name for room in Environment.load(folder / "hall.json").rooms] == ["Lobby"]
    assert (folder / "hall.toml").read_text() == edited

    again.do(ChooseRobots(count=3), SAVE, SaveDraft(name="copy"))
    assert (folder / "hall.toml").read_text() == edited.replace("count = 2", "count = 3")
    assert scenario(folder, "copy") == scenario(folder) | {"map": "copy.json"}


def test_keys_that_are_added_while_the_editor_is_open_are_kept(saved, folder):
    append(folder / "hall.toml", BY_HAND)
    edited = (folder / "hall.toml").read_text()
    saved.do(name("Lobby"), SAVE, ChooseRobots(count=3))
    append(folder / "hall.toml", "# later\n")
    saved.do(SAVE)
    assert (folder / "hall.toml").read_text() == edited.replace("count = 2", "count = 3") + "# later\n"


def test_a_key_that_was_changed_on_disk_is_shown_and_outlasts_undo(saved, folder):
    saved.do(SetNorth(north_deg=90.0), SAVE)
    (folder / "hall.toml").write_text((folder / "hall.toml").read_text().replace("count = 2", "count = 5"))
    assert saved.look().shown.draft.team.count == 5
    assert saved.work.saving.saved

    saved.do(UNDO, SAVE)
    assert (scenario(folder)["robots"]["count"], scenario(folder).get("north_deg")) == (5, None)


def test_a_team_without_robots_stays_one(saved, folder):
    text = """map = "hall.json"
base = { position = [1, 1] }
agent = { start = [4, 3], simulated = false, device = true }
radio = { model = "path-loss", links = "radio", wall_db = 9 }
ranging = { kit = false }
network = { keys = "keys", address = "10.0.0.10", hosts = { agent = "10.0.0.20" } }
"""
    (folder / "hall.toml").write_text(text)
    again = Editor(folder, "hall.json").do(name("Lobby"), SAVE, PlainRequest(what="team"))
    assert again.shown.draft.team.count == 0
    assert (folder / "hall.toml").read_text() == text


def test_another_floor_does_not_replace_the_first_one_unasked(saved, folder):
    append(folder / "hall.toml", BY_HAND)
    assert saved.drop("hall.json", hall(20)).question() == "hall.toml, hall.json are there already."
    saved.replace()
    assert "routers" not in scenario(folder)
    with pytest.raises(EditRefused):
        saved.do(UNDO, SAVE)
    assert Environment.load(folder / "hall.json").area == 120


def test_another_level_of_a_file_is_another_floor(folder):
    levels = write(folder.parent, corridor("0"), corridor("1")).read_bytes()
    editor = Editor(folder).drop("hall.geojson", levels).do(ChooseReading(level="0", options=()), name("Below"), SAVE)
    assert "hall.json" in editor.do(ChooseReading(level="1", options=())).question()


def test_a_saved_correction_can_be_undone_although_the_opened_file_is_replaced(saved, folder):
    again = Editor(folder, "hall.json").do(AddStroke(stroke=Stroke("block", (10, 4), (11, 5))), SAVE)
    _read.cache_clear()
    assert again.do(UNDO).shown.draft.floor.area_m2 == 72
    assert again.work.saving.is_edited
    assert again.do(REDO).work.saving.saved


def test_an_unsaved_draft_is_recovered_with_its_dropped_plan_and_its_files(saved, folder):
    assert find_drafts(folder) == []
    append(folder / "hall.toml", BY_HAND)
    saved.do(name("Lobby"), SetNorth(north_deg=90.0))
    saved._scratch.rename(folder.parent / "gone")
    _read.cache_clear()

    again = Editor(folder, stored=folder / "hall.draft")
    assert (again.rooms, again.work.saving.is_edited) == (["Lobby"], True)
    again.do(SAVE)
    assert scenario(folder).keys() >= {"north_deg", "routers"}
    assert find_drafts(folder) == []


def test_a_plan_that_is_dropped_on_an_unsaved_draft_leaves_that_draft_stored(folder):
    editor = Editor(folder).drop("hall.json", hall()).do(name("First")).drop("hall.json", hall(20))
    assert f"sightline new {folder}/hall.draft --folder {folder}" in editor.told[0]
    editor.do(name("Second"))
    assert {Editor(folder, stored=path).rooms[0] for path in find_drafts(folder)} == {"First", "Second"}
    assert editor.do(UNDO, UNDO).rooms == ["First"]
    assert find_drafts(folder) == [folder / "hall.draft"]


def test_an_old_draft_whose_scenario_is_now_refused_opens_and_leaves_that_scenario_alone(saved, folder):
    saved.do(name("Lobby"), ChooseRobots(count=3))
    stored = json.loads((folder / "hall.draft" / "draft.json").read_text())
    del stored["version"]
    stored["known"]["scenario"]["content"] = base64.b64encode(b"refused = true").decode()
    (folder / "hall.draft" / "draft.json").write_text(json.dumps(stored))

    again = Editor(folder, stored=folder / "hall.draft")
    assert again.rooms == ["Lobby"] and "another name" in again.told[0]
    assert again.question() == "hall.toml is there already."
    again.do(SaveDraft(name="other"))
    assert scenario(folder, "other")["robots"]["count"] == 3


def test_a_damaged_draft_is_refused_in_a_sentence(folder):
    with pytest.raises(EditRefused, match="holds no draft"):
        Editor(folder, stored=folder)


def test_undo_and_redo_name_the_change_and_its_step(folder):
    editor = Editor(folder).drop("hall.json", hall()).do(SetNorth(north_deg=90.0), name("Hall"))
    assert editor.do(UNDO).told == ("Undone: the name “Hall”.", "rooms")
    assert editor.do(UNDO).told == ("Undone: north.", "places")
    assert editor.do(REDO).told == ("Redone: north.", "places")
    assert editor.do(REDO).rooms == ["Hall"]
    assert not editor.do(UNDO, name("Lobby")).shown.can_redo


def test_a_folder_that_cannot_be_written_is_told_and_the_draft_is_saved_later(folder):
    editor = Editor(folder).drop("hall.json", hall())
    folder.rmdir()
    folder.touch()  # permissions would not stop root
    assert "cannot be written" in editor.do(name("Hall")).work.saving.fault
    with pytest.raises(OSError):
        editor.do(SAVE)
    assert not editor.work.saving.saved

    folder.unlink()
    assert editor.do(SAVE).work.saving.saved


@pytest.mark.long
def test_a_building_keeps_what_was_added_by_hand(saved, folder):
    append(folder / "hall.toml", BY_HAND)
    stairs = AddStairs(storeys=(0, 1), path=((4.0, 1.0), (8.0, 1.0)), width_m=1.2)
    editor = Editor(folder, "hall.json").drop("upper.json", hall(), "add")
    assert editor.work.lines_question.old == ('map = "hall.json"',)
    editor.reply("change").do(stairs, ChooseRobots(radio="2.4ghz")).reply("change").do(SAVE)
    assert scenario(folder).keys() >= {"storeys", "stairs", "routers", "faults"}
    assert scenario(folder)["agent"]["barometer"]

    file = folder / "hall.toml"
    edited = file.read_text().replace("[11, 5]", '[11, 5, "first"]').replace("width_m = 1.2", "width_m = 1.2  # taped")
    file.write_text(edited)
    again = Editor(folder, "hall.toml").do(ShowStorey(number=1), name("Loft"), SAVE)
    assert file.read_text() == edited

    again.do(NameStorey(name="loft", elevation_m=3.0), AddLift(corners=((0.5, 4.5), (2.0, 5.9))), SAVE)
    assert scenario(folder)["routers"]["r1"]["position"] == [11, 5, "loft"]
    assert scenario(folder)["storeys"] == {
        "ground": {"map": "hall.ground.json", "elevation_m": 0},
        "loft": {"map": "hall.first.json", "elevation_m": 3},
    }
    assert "# taped" in file.read_text() and len(scenario(folder)["lifts"]) == 1

    assert again.do(ShowStorey(number=0)).work.saving.saved
    assert again.do(UNDO).shown.draft.building.shown == 1
    again.do(REDO, RemoveStairs(number=0))
    assert "width_m = 1.2  # taped" in again.work.lines_question.old
    again.reply("change").do(SAVE)
    assert "stairs" not in scenario(folder)

    again.do(RemoveStorey())
    assert "[routers.r1]" in again.work.lines_question.old
    again.reply("change").do(SAVE)
    assert scenario(folder).keys() & {"map", "storeys", "lifts", "routers", "faults"} == {"map", "faults"}
