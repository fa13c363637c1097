"""The editor changes only what the user has set in their scenario, or has agreed to."""

from __future__ import annotations

import contextlib
import random
import re
import tomllib

import pytest

from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.editor import worker
from launcher.editor.draft import EditRefused, Stroke
from launcher.editor.messages import (
    AddLift,
    AddStairs,
    AddStroke,
    ChooseRobots,
    LayStorey,
    NameStorey,
    PlaceSomebody,
    RemoveLift,
    RemoveStairs,
    RemoveStorey,
    SaveDraft,
    SetNorth,
    ShowStorey,
)
from maps.user_text import decode
from tests.launcher.editor.sessions import SAVE, UNDO, Editor, append, hall, name
from tests.launcher.editor.written_scenarios import LAB, ScenarioWriter, draw_values


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "site").mkdir()
    for file in ("hall.json", "0.json", "1.json"):
        (tmp_path / "site" / file).write_bytes(hall())
    (tmp_path / "site" / "hall.toml").write_bytes(LAB.encode())
    return tmp_path / "site"


def flatten(table, prefix=""):
    flat = {}
    for key, value in table.items():
        flat |= flatten(value, f"{prefix}{key}.") if isinstance(value, dict) else {f"{prefix}{key}": value}
    return flat


def draw_edit(rng, *, has_storeys):
    """An edit, a pattern of the keys that its control stands for, and a key with the value that it has to get."""
    count = rng.randint(1, 3)
    robot = rng.choice(["jackal", "turtlebot4"])
    radio = rng.choice(["sight", "2.4ghz", "5ghz"])
    heeds = rng.random() < 0.5
    north_deg = rng.choice([None, 30.0])
    x = rng.choice([1.7, 10.25])
    person = r"(agent|agents\.anna)"
    radio_keys = r"radio\.(model|links|frequency_ghz|\+wall_db)"
    edits = [
        (ChooseRobots(count=count), r"robots\.count", None),
        (ChooseRobots(robot=robot), r"robots\.profile", ("robots.profile", robot)),
        (ChooseRobots(robot="generic"), r"robots\.(profile|\+speed_m_s|\+radius_m|\+body)", ("robots.profile", None)),
        (ChooseRobots(radio=radio), radio_keys, None if radio == "sight" else ("radio.links", "radio")),
        (ChooseRobots(heeds=heeds), rf"{person}\.heeds", None),
        (SetNorth(north_deg=north_deg), "north_deg", ("north_deg", north_deg)),
        (PlaceSomebody(who="base", position=(x, 3.0)), r"base\.position", None),
        (PlaceSomebody(who="start", position=(x, 4.0)), rf"{person}\.start", None),
        (name(f"Room {rng.random()}"), "", None),
    ]
    if has_storeys:
        edits += [
            (ChooseRobots(climbs=heeds), r"robots\.climbs", None),
            (NameStorey(name="top", elevation_m=3.0), r"storeys\..*", ("storeys.top.elevation_m", 3.0)),
            (AddStairs(storeys=(0, 1), path=((4.0, 5.0), (8.0, 5.0)), width_m=1.0), "stairs", None),
            (AddLift(corners=((11.0, 0.0), (12.0, 1.0))), "lifts", None),
            (RemoveStairs(number=0), "stairs", None),
            (RemoveLift(number=0), "lifts", None),
            (LayStorey(how="shift", own=(0.0, 0.0), to=(0.1, 0.0)), "", None),
            (RemoveStorey(), r"map|storeys\..*|stairs|lifts", ("map", "hall.json")),
        ]
    return rng.choice(edits)


def check_edit(before, after, own_keys, agreed):
    """Hold two contents against each other. ``agreed`` has the lines that the user has seen, and agreed to."""
    old_text, new_text = decode(before).content, decode(after).content
    renamed = old_text.replace("the # loft", "top") if "the # loft" not in new_text else old_text
    old, new = flatten(tomllib.loads(renamed)), flatten(tomllib.loads(new_text))

    for key in (key for key in old | new if old.get(key) != new.get(key)):
        table, dot, last = key.rpartition(".")
        is_own = re.fullmatch(own_keys, key) or (key not in old and re.fullmatch(own_keys, f"{table}{dot}+{last}"))
        is_row = isinstance(old.get(key), list) and re.search(r"^\s*[\[\d'\"]", agreed, re.MULTILINE)
        assert is_own or last in agreed or is_row, key
    for note in re.findall(r"# note \d+;", old_text):
        assert note in new_text or note in agreed

    codec = "utf-16" if before.startswith(b"\xff\xfe") else "utf-8"
    old_raw, new_raw = before.decode(codec), after.decode(codec)
    assert old_raw.startswith("\ufeff") == new_raw.startswith("\ufeff")
    assert new_raw.count("\r\n") == (new_raw.count("\n") if "\r\n" in old_raw else 0)
    assert new_raw.count("# note") == new_raw.count('Łódź\xa0"[x] = 1,')


@pytest.mark.long
@pytest.mark.parametrize("seed", range(24))
def test_no_key_or_comment_changes_unless_the_user_sets_it_or_agrees(folder, monkeypatch, seed):
    monkeypatch.setattr(worker, "view_scenario", lambda view, *_, **__: view)  # it only costs time here
    rng = random.Random(seed)
    has_storeys = seed % 4 == 0
    written = ScenarioWriter(rng).write(draw_values(rng, has_storeys=has_storeys))
    (folder / "hall.toml").write_bytes(written)
    editor = Editor(folder, "hall.toml").do(ShowStorey(number=1)) if has_storeys else Editor(folder, "hall.json")

    contents = [written]
    for _ in range(12):
        edit, own_keys, expected = draw_edit(rng, has_storeys=bool(editor.shown.draft.building))
        revision = editor._present()
        agreed = ""
        with contextlib.suppress(EditRefused):
            if question := editor.do(edit).work.lines_question:
                assert editor.content == contents[-1]
                word = rng.choice(["change", "change", "cancel", *["keep"] * question.may_keep])
                agreed = "\n".join(question.old + question.new) if word == "change" else ""
                editor.reply(word)
        if editor._present() is revision:
            continue

        check_edit(contents[-1], editor.content, own_keys, agreed)
        if expected:
            assert flatten(tomllib.loads(decode(editor.content).content)).get(expected[0]) == expected[1]
        contents.append(editor.content)

    assert len(set(contents)) > 1
    assert [editor.do(UNDO).content for _ in contents[1:]] == contents[-2::-1]


def test_a_control_sets_its_key_and_the_page_shows_the_file(folder):
    editor = Editor(folder, "hall.json").do(PlaceSomebody(who="base", position=(1.7, 3.0)), ChooseRobots(heeds=True))
    team = editor.do(SAVE).shown.draft.team
    assert "0.9 m/s" in dict(team.kinds)[team.robot] and "15.5 dB" in dict(team.radios)[team.radio]
    expected = LAB.replace("[1.5, 3]", "[1.7, 3]").replace("2.0]]\n", "2.0]]\nheeds = true\n")
    assert (folder / "hall.toml").read_bytes() == expected.encode()

    editor.do(UNDO, UNDO, SAVE)
    assert (folder / "hall.toml").read_bytes() == LAB.encode()


def test_a_value_that_contradicts_a_choice_is_asked_about_and_a_limit_stays(folder):
    editor = Editor(folder, "hall.json").do(ChooseRobots(robot="jackal"))
    assert editor.work.lines_question.old == ("radius_m = 0.2   # with the bumper",)
    editor.reply("change").do(ChooseRobots(radio="5ghz"))
    assert editor.work.lines_question.old == ("wall_db = 15.5   # measured",)
    expected = LAB.replace("radius_m = 0.2   # with the bumper", 'profile = "jackal"')
    assert editor.reply("keep").content.decode() == expected.replace("measured\n", "measured\nfrequency_ghz = 5.2\n")


def test_an_acceleration_above_the_profiles_is_asked_about(folder):
    wheels = 'body = "differential"\nacceleration_m_s2 = 2.5'
    (folder / "hall.toml").write_text(LAB.replace("radius_m = 0.2   # with the bumper", wheels))
    editor = Editor(folder, "hall.json").do(ChooseRobots(robot="jackal"))
    assert editor.work.lines_question.old == ("acceleration_m_s2 = 2.5",)


def test_lines_that_an_option_removes_are_asked_about_before_they_are_saved(folder):
    editor = Editor(folder, "hall.json", count=3)
    editor.question()
    assert editor.work.save_question.lines == ("starts = [[2, 1], [3, 1]]   # measured with the laser",)
    assert editor.replace().do(SAVE).work.saving.saved


@pytest.mark.parametrize(
    ("content", "fault"),
    [
        (LAB.replace("speed_m_s", "sped_m_s").encode(), "unknown key 'sped_m_s'"),
        (LAB.replace("[base]", "[base").encode(), "is not valid TOML"),
        (LAB.encode("cp1250"), "save it as UTF-8"),
    ],
    ids=["key", "syntax", "encoding"],
)
def test_a_scenario_that_cannot_be_read_is_named_and_stays(folder, content, fault):
    (folder / "hall.toml").write_bytes(content)
    editor = Editor(folder, "hall.json").do(name("Hall"))
    assert fault in editor.shown.draft.scenario.fault
    with pytest.raises(EditRefused, match=fault):
        editor.do(ChooseRobots(count=3))
    assert fault in editor.question()
    editor.replace()
    assert (folder / "hall.toml").read_bytes() == content and b"Hall" in (folder / "hall.json").read_bytes()

    (folder / "hall.toml").write_bytes(LAB.encode())
    assert not editor.look().shown.draft.scenario.fault


@pytest.mark.long
@pytest.mark.parametrize(
    "strokes",
    [
        [Stroke("block", (6.5, 4.5), (7.5, 5.5))],
        [Stroke("wall", (9.0, 0.0), (9.0, 6.0))],
        [Stroke("block", (1.5, 0.5), (2.5, 1.5))],
        [Stroke("block", (9.0, 0.0), (9.2, 2.8)), Stroke("block", (9.0, 3.1), (9.2, 6.0))],
    ],
    ids=["router", "goal", "start", "gap"],
)
def test_the_page_says_what_check_would_refuse(folder, strokes):
    editor = Editor(folder, "hall.json")
    assert {mark.label for mark in editor.shown.draft.scenario.marks} >= {"router shelf", "goal 1", "robot2"}
    fault = editor.do(*(AddStroke(stroke=stroke) for stroke in strokes)).shown.draft.scenario.fault
    assert fault in editor.question()
    editor.replace()
    with pytest.raises(ScenarioFault) as refusal:
        prepare(folder / "hall.toml", lambda _: None)
    assert str(refusal.value) == f"{folder}/{fault}"


def test_changes_from_outside_that_do_not_fit_those_of_the_page_are_replaced_only_on_request(folder):
    editor = Editor(folder, "hall.json").do(ChooseRobots(count=1)).reply("change")
    append(folder / "hall.toml", "[robots.robot2]\nspeed_m_s = 0.5\n")
    assert "robot2" in editor.look().work.saving.ignored
    assert "would be lost" in editor.question()
    editor.do(SaveDraft(name="copy"))
    assert "robot2" in (folder / "hall.toml").read_text("utf-8")
